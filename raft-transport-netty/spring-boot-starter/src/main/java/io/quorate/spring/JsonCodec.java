// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import io.quorate.Codec;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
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
 * unknown field is an error, because a server that ignored it would apply another command.
 */
public final class JsonCodec {
  private JsonCodec() {}

  /** Returns the codec for a type. */
  public static <T> Codec<T> of(Class<T> type) {
    return of(ResolvableType.forClass(type));
  }

  static <T> Codec<T> of(ResolvableType type) {
    JsonMapper mapper = mapper();
    JavaType root = javaType(mapper, type);
    ObjectWriter writer = mapper.writerFor(root);
    ObjectReader reader = mapper.readerFor(root);
    return Codec.<T>serializing(writer::writeValueAsBytes, reader::readValue);
  }

  /** Returns a writer of the same JSON as that of the codec. */
  static ObjectWriter writer(ResolvableType type) {
    JsonMapper mapper = mapper();
    return mapper.writerFor(javaType(mapper, type));
  }

  private static JavaType javaType(JsonMapper mapper, ResolvableType type) {
    if (type.isArray()) {
      return mapper.getTypeFactory().constructArrayType(javaType(mapper, type.getComponentType()));
    }
    JavaType[] arguments = Stream.of(type.getGenerics())
        .map(argument -> javaType(mapper, argument))
        .toArray(JavaType[]::new);
    return arguments.length == 0
        ? mapper.constructType(type.toClass())
        : mapper.getTypeFactory().constructParametricType(type.toClass(), arguments);
  }

  private static JsonMapper mapper() {
    // Whatever was written must be readable, and the library limits the size.
    StreamReadConstraints unlimited = StreamReadConstraints.builder()
        .maxStringLength(Integer.MAX_VALUE)
        .maxNameLength(Integer.MAX_VALUE)
        .build();
    return JsonMapper.builder(JsonFactory.builder()
            .streamReadConstraints(unlimited)
            // The table of names refuses keys of a map whose hashes collide.
            .disable(JsonFactory.Feature.FAIL_ON_SYMBOL_HASH_OVERFLOW)
            .build())
        .annotationIntrospector(new SealedTypes())
        .addModules(new Jdk8Module(), new JavaTimeModule(), new ParameterNamesModule())
        // The order of a HashSet can differ between two servers.
        .addModule(new SimpleModule().addAbstractTypeMapping(Set.class, LinkedHashSet.class))
        .addModule(new SimpleModule("keys").setSerializerModifier(new MapKeys()))
        // A method such as isEmpty() is no part of the data.
        .visibility(PropertyAccessor.ALL, Visibility.NONE)
        .visibility(PropertyAccessor.FIELD, Visibility.ANY)
        .visibility(PropertyAccessor.CREATOR, Visibility.ANY)
        .disable(
            SerializationFeature.FAIL_ON_EMPTY_BEANS,
            SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
            SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
        .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
        .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
        .build();
  }
}
