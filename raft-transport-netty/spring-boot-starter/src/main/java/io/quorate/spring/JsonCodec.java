// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Codec;
import io.quorate.spring.json.StoredJson;
import org.springframework.core.ResolvableType;

/**
 * The starter's default codec, also for remote clients and tests. It writes the fields of an object
 * as JSON, and the simple class name as {@code @type} where the declared type is sealed. The
 * annotations of Jackson 2 apply, except those that omit or format a value, such as
 * {@code @JsonIgnore}. A {@code transient} field is not stored. A class of your own needs a
 * {@code @JsonValue} to be the key of a map.
 *
 * <p>The log outlives releases, so the format depends neither on the application's mapper, nor on
 * {@code spring.jackson.*}, nor on the version of Spring Boot. A missing field is null or 0. An
 * unknown field is ignored if it is null, 0, false or empty, so in a new field these values must
 * mean "as before". Any other unknown field is an error, because a server that ignored it would
 * apply another command. See {@link OmitIfUnused}, and {@code docs/use/json.md} for all rules.
 */
public final class JsonCodec {
  private JsonCodec() {}

  /** Returns the codec for a type. */
  public static <T> Codec<T> of(Class<T> type) {
    return of(ResolvableType.forClass(type));
  }

  /** The rehearsal calls this method by its name, in each release of the starter. */
  static <T> Codec<T> of(ResolvableType type) {
    return new StoredJson<T>(type).codec();
  }
}
