// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.Codec;
import io.quorate.json.JsonCodec;
import io.quorate.json.format.StoredJson;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;

/** The {@link JsonCodec} for a type of Spring. The rehearsal calls this class by its name. */
final class DefaultCodec {
  private DefaultCodec() {}

  /** Returns the codec for a type, whose type arguments count too. */
  static <T> Codec<T> of(ResolvableType type) {
    return DefaultCodec.<T>formatOf(type).codec();
  }

  static <T> StoredJson<T> formatOf(ResolvableType type) {
    return new StoredJson<>(types -> javaType(types, type));
  }

  private static JavaType javaType(TypeFactory types, ResolvableType type) {
    if (type.isArray()) {
      return types.constructArrayType(javaType(types, type.getComponentType()));
    }
    JavaType[] arguments = Stream.of(type.getGenerics())
        .map(argument -> javaType(types, argument))
        .toArray(JavaType[]::new);
    return arguments.length == 0
        ? types.constructType(type.toClass())
        : types.constructParametricType(type.toClass(), arguments);
  }
}
