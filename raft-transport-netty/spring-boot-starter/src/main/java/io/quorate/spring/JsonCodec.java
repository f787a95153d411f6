// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Codec;
import io.quorate.spring.json.StoredJson;
import org.springframework.core.ResolvableType;

/**
 * The starter's default codec, also for remote clients and tests. It has the bytes and the rules of
 * {@link io.quorate.json.JsonCodec}, and logs its warnings under the name of this class.
 *
 * <p>Guide: {@code docs/use/json.md}.
 */
public final class JsonCodec {
  private JsonCodec() {}

  /** Returns the codec for a type, like {@link io.quorate.json.JsonCodec#of}. */
  public static <T> Codec<T> of(Class<T> type) {
    return of(ResolvableType.forClass(type));
  }

  /** The rehearsal calls this method by its name, in each release of the starter. */
  static <T> Codec<T> of(ResolvableType type) {
    return new StoredJson<T>(type).codec();
  }

  /**
   * Returns a codec with the same bytes, whose {@code encode} refuses the values about which
   * {@link #of(Class)} warns.
   *
   * <p>To use it in the starter, define it as a bean of the type {@code Codec<Command>}.
   */
  public static <T> Codec<T> strict(Class<T> type) {
    return new StoredJson<T>(ResolvableType.forClass(type)).strictCodec();
  }
}
