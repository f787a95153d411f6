// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import io.quorate.json.format.Layout;
import io.quorate.json.format.Reflection;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a Kotlin {@code object} as its only instance, because {@code when} compares identities.
 * Such a class has a constant {@code INSTANCE}, a private constructor without parameters, and no
 * other constructor or field of an instance. It may inherit final fields.
 */
public final class Singletons extends BeanDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public JsonDeserializer<?> modifyDeserializer(
      DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> reader) {
    Object instance = instanceOf(bean.getBeanClass());
    return instance == null ? reader : new Reader(reader, instance);
  }

  static @Nullable Object instanceOf(Class<?> type) {
    Field constant = Reflection.hierarchy(type)
        .flatMap(each -> Stream.of(each.getDeclaredFields()))
        .filter(field -> field.getName().equals("INSTANCE") && field.getType() == type)
        .findFirst()
        .orElse(null);
    boolean isSingleton = constant != null
        && Modifier.isStatic(constant.getModifiers())
        && Modifier.isFinal(constant.getModifiers())
        && Stream.of(type.getDeclaredConstructors())
            .allMatch(c -> Modifier.isPrivate(c.getModifiers()) && c.getParameterCount() == 0)
        && Layout.storedFields(type).stream()
            .allMatch(f -> f.getDeclaringClass() != type && Modifier.isFinal(f.getModifiers()));
    return constant != null && isSingleton && Reflection.open(constant)
        ? Reflection.read(constant, null)
        : null;
  }

  private static final class Reader extends DelegatingDeserializer {
    private static final long serialVersionUID = 1;

    private final transient Object instance;

    Reader(JsonDeserializer<?> ofCopy, Object instance) {
      super(ofCopy);
      this.instance = instance;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> ofCopy) {
      return new Reader(ofCopy, instance);
    }

    @Override
    public Object deserialize(JsonParser in, DeserializationContext context) throws IOException {
      super.deserialize(in, context); // It refuses unknown fields.
      return instance;
    }
  }
}
