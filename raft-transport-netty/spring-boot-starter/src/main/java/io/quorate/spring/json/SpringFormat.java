// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.json;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.quorate.json.format.Frontend;
import io.quorate.json.format.StoredJson;
import io.quorate.spring.JsonCodec;
import io.quorate.spring.JsonStateMachine;
import java.lang.reflect.AccessibleObject;
import java.util.stream.Stream;
import org.springframework.core.ResolvableType;

/** The format of {@code raft-json} with Spring's types, and the starter's loggers and access. */
final class SpringFormat {
  /** The opener is code of this module, to which applications open their packages. */
  private static final Frontend STARTER = new Frontend(
      JsonCodec.class,
      JsonStateMachine.class,
      AccessibleObject::trySetAccessible,
      /* refusesClosedClasses= */ false);

  private SpringFormat() {}

  /** Returns the stored form of a type, whose type arguments count too. */
  static <T> StoredJson<T> of(ResolvableType type) {
    return new StoredJson<>(types -> javaType(types, type), STARTER);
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
