// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.impl.StringCollectionSerializer;
import com.fasterxml.jackson.databind.ser.std.CollectionSerializer;
import com.fasterxml.jackson.databind.ser.std.MapSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import java.io.IOException;
import java.io.StringWriter;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The order of the hash tables, which have none of their own: by the JSON of their keys. It is part
 * of the stored format, so it depends neither on {@code hashCode}, nor on {@code toString}, nor on
 * the JDK.
 *
 * <p>A writer sorts only if it has the attribute {@code HashOrder.class}.
 */
final class HashOrder extends BeanSerializerModifier {
  private static final long serialVersionUID = 1;

  private final transient Supplier<ObjectMapper> mapper;

  HashOrder(Supplier<ObjectMapper> mapper) {
    this.mapper = mapper;
  }

  /** Code that writes a value. */
  interface Writing {
    void write(Object value, JsonGenerator out) throws IOException;
  }

  /**
   * Returns a copy of a hash table that keeps this order.
   *
   * @param writing writes a table of the same type
   */
  static Object sorted(Object table, ObjectMapper mapper, Writing writing) throws IOException {
    Map<?, ?> map = table instanceof Map<?, ?> all ? all : null;
    List<Map.Entry<String, Object>> keys = new ArrayList<>();
    for (Object each : map == null ? (Collection<?>) table : map.entrySet()) {
      Object key = map == null ? each : ((Map.Entry<?, ?>) each).getKey();
      keys.add(new AbstractMap.SimpleEntry<>(jsonOf(key, map != null, mapper, writing), each));
    }
    keys.sort(Map.Entry.comparingByKey());
    if (map == null) {
      Set<Object> copy = new LinkedHashSet<>();
      keys.forEach(key -> copy.add(key.getValue()));
      return copy;
    }
    Map<Object, Object> copy = new LinkedHashMap<>();
    keys.forEach(key -> {
      var entry = (Map.Entry<?, ?>) key.getValue();
      copy.put(entry.getKey(), entry.getValue());
    });
    return copy;
  }

  private static String jsonOf(
      @Nullable Object key, boolean isOfMap, ObjectMapper mapper, Writing writing)
      throws IOException {
    if (key instanceof String text) {
      return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(text)) + '"';
    } else if (key instanceof Long || key instanceof Integer) {
      return isOfMap ? "\"" + key + '"' : key.toString();
    } else if (key == null) {
      return "null";
    }
    StringWriter text = new StringWriter();
    try (JsonGenerator out = mapper.createGenerator(text)) {
      // The digits of Double.toString differ between JDKs.
      out.enable(StreamWriteFeature.USE_FAST_DOUBLE_WRITER.mappedFeature());
      writing.write(isOfMap ? Collections.singletonMap(key, null) : Set.of(key), out);
    }
    return text.getBuffer().substring(1, text.getBuffer().length() - 1);
  }

  @Override
  public JsonSerializer<?> modifyMapSerializer(
      SerializationConfig config, MapType type, BeanDescription bean, JsonSerializer<?> writer) {
    return writer instanceof MapSerializer ? new Sorting(writer) : writer;
  }

  @Override
  public JsonSerializer<?> modifyCollectionSerializer(
      SerializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonSerializer<?> writer) {
    return writer instanceof CollectionSerializer || writer instanceof StringCollectionSerializer
        ? new Sorting(writer)
        : writer;
  }

  private final class Sorting extends JsonSerializer<Object> implements ContextualSerializer {

    private final JsonSerializer<Object> plain;

    @SuppressWarnings("unchecked") // It gets only the values of its type.
    Sorting(JsonSerializer<?> plain) {
      this.plain = (JsonSerializer<Object>) plain;
    }

    @Override
    public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property)
        throws JsonMappingException {
      return new Sorting(provider.handlePrimaryContextualization(plain, property));
    }

    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      plain.serialize(inOrder(value, provider), out, provider);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator out, SerializerProvider provider, TypeSerializer names)
        throws IOException {
      plain.serializeWithType(inOrder(value, provider), out, provider, names);
    }

    /** Sorts each table once, because a set of sets would otherwise cost twice for each level. */
    @SuppressWarnings("unchecked")
    private Object inOrder(Object value, SerializerProvider provider) throws IOException {
      Object attribute = provider.getAttribute(HashOrder.class);
      if (attribute == null
          || value instanceof List
          || (value instanceof Map<?, ?> map ? map.size() : ((Collection<?>) value).size()) < 2
          || !CollectionBehaviour.isHashTable(value)) {
        return value;
      }
      Map<Object, Object> done =
          attribute instanceof Map ? (Map<Object, Object>) attribute : new IdentityHashMap<>();
      provider.setAttribute(HashOrder.class, done);
      if (done.putIfAbsent(value, value) == null) {
        done.put(value, sorted(value, mapper.get(), (key, out) -> {
          // A provider of its own, because a provider writes an object with an identity only once.
          SerializerProvider scratch = mapper.get().getSerializerProviderInstance();
          scratch.setAttribute(HashOrder.class, done);
          plain.serialize(key, out, scratch);
        }));
      }
      return requireNonNull(done.get(value));
    }
  }
}
