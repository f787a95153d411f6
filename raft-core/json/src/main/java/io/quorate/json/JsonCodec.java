// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.Codec;
import io.quorate.json.format.StoredJson;

/**
 * A codec for the records and classes of an application. It writes the fields of an object as JSON,
 * and the simple class name as {@code @type} where the declared type is sealed.
 *
 * <pre>{@code
 * record Sell(String item, int count) {}
 *
 * Codec<Sell> commands = JsonCodec.of(Sell.class);
 * RaftClient<Sell, Boolean> shop =
 *     RaftClient.builder("shop", commands, JsonCodec.of(Boolean.class))
 *         .servers("10.0.0.1:7100")
 *         .build();
 * }</pre>
 *
 * <p>Guide: {@code docs/use/json.md}.
 *
 * <h2>What is stored</h2>
 *
 * The annotations of Jackson 2 apply, except those that omit or format a value, such as
 * {@code @JsonIgnore}. A {@code transient} field is not stored. A class of your own needs a
 * {@code @JsonValue} to be the key of a map.
 *
 * <p>The log outlives releases, so the format depends neither on the application's mapper, nor on
 * {@code spring.jackson.*}, nor on the version of Spring Boot. A missing field is null or 0. An
 * unknown field is ignored if it is null, 0, false or empty, so in a new field these values must
 * mean "as before". Any other unknown field is an error, because a server that ignored it would
 * apply another command. See {@link OmitIfUnused}.
 *
 * <h2>Values that the codec refuses</h2>
 *
 * A value arrives with the content and the order that it was sent with, or {@code encode} throws an
 * {@link IllegalArgumentException} that names the field and the repair. To find out, the codec
 * reads the JSON back and compares, unless the value consists of records, lists, strings, numbers
 * and the like. A collection may arrive as another class of its declared type. Hash tables,
 * {@code Set.of} and {@code Map.of} have no order, so they are written in the order of the JSON of
 * their keys.
 *
 * <p>A refused command never enters the log. If the codec refuses a result, the command stays
 * applied. A caller on the server still gets the result, but a remote client and a retry with an
 * idempotency key get an {@code OutcomeUnknownException} whose {@code isHandled()} is true.
 *
 * <h2>Annotations that the codec ignores</h2>
 *
 * The codec ignores {@code @JsonIgnore}, {@code @JsonIgnoreProperties}, {@code @JsonIgnoreType},
 * {@code @JsonInclude}, {@code @JsonIncludeProperties} and {@code @JsonFormat}, because a class
 * often has them only for HTTP. It also ignores a {@code @JsonProperty} whose {@code access} is
 * {@code READ_ONLY} or {@code WRITE_ONLY}, including the name that it gives. Avoid Jackson's
 * unwrapped fields and any-setters, because such a class accepts every unknown field, and an old
 * release would then not notice a new one.
 *
 * <p>With Jackson 3, which Spring Boot 4 uses, the imports of some annotations move to
 * {@code tools.jackson}. After that move, the codec writes the Java names instead of those that
 * {@code @JsonNaming} and {@code @EnumNaming} convert, and reads both kinds of names. It ignores a
 * moved {@code @JsonSerialize} or {@code @JsonDeserialize}, and so does not use your serializer.
 */
public final class JsonCodec {
  private JsonCodec() {}

  /** Returns the codec for a type. */
  public static <T> Codec<T> of(Class<T> type) {
    return StoredJson.of(type).codec();
  }
}
