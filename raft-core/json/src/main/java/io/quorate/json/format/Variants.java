// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.databind.AbstractTypeResolver;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.StdDelegatingSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import com.fasterxml.jackson.databind.util.StdConverter;
import io.quorate.json.Since;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The modules of Jackson for JSON that is never stored; see {@link StoredJson#with}. */
@SuppressWarnings("serial")
public final class Variants {
  private Variants() {}

  /** Writes no field that a later version has added. */
  public static SimpleModule withoutFieldsAfter(int version) {
    return new SimpleModule("earlier").setSerializerModifier(new BeanSerializerModifier() {
      @Override
      public List<BeanPropertyWriter> changeProperties(
          SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> fields) {
        fields.removeIf(field -> VersionMarks.isAfter(field.getAnnotation(Since.class), version));
        return fields;
      }
    });
  }

  /** Writes each hash table in the opposite order, and reads it into one that keeps that order. */
  public static SimpleModule reordering() {
    return new SimpleModule("reordering") {
      @Override
      public void setupModule(SetupContext context) {
        context.addBeanSerializerModifier(new Reversing());
        context.addAbstractTypeResolver(new AbstractTypeResolver() {
          @Override
          public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
            return type.hasRawClass(HashMap.class) || type.hasRawClass(HashSet.class)
                ? config.constructSpecializedType(
                    type, type.isMapLikeType() ? LinkedHashMap.class : LinkedHashSet.class)
                : null;
          }
        });
      }
    };
  }

  private static final class Reversing extends BeanSerializerModifier {
    @Override
    public JsonSerializer<?> modifyMapSerializer(
        SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> writer) {
      return new StdDelegatingSerializer(new Reversal(), type, writer);
    }

    @Override
    public JsonSerializer<?> modifyCollectionSerializer(
        SerializationConfig config,
        CollectionType type,
        BeanDescription bean,
        JsonSerializer<?> writer) {
      return new StdDelegatingSerializer(new Reversal(), type, writer);
    }
  }

  private static final class Reversal extends StdConverter<Object, Object> {
    @Override
    public Object convert(Object value) {
      Object inner = CollectionUnwrapper.isWrapper(value.getClass())
          ? CollectionUnwrapper.unwrap(value).collection()
          : value;
      if (!JdkValues.isOfJdk(inner.getClass())
          || CollectionBehaviour.isView(inner)
          || CollectionBehaviour.of(inner).order() != CollectionBehaviour.Order.ANY) {
        return value;
      }
      List<Object> keys =
          new ArrayList<>(value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) value);
      Collections.reverse(keys);
      Map<Object, @Nullable Object> reversed = new LinkedHashMap<>();
      keys.forEach(key -> reversed.put(key, value instanceof Map<?, ?> map ? map.get(key) : null));
      return value instanceof Map ? reversed : keys;
    }
  }
}
