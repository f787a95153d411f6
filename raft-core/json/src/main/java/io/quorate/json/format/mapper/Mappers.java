// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamWriteConstraints;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import java.util.LinkedHashSet;
import java.util.Set;

/** The settings of Jackson that make up the stored format. */
public final class Mappers {
  /** Number of levels to which objects and arrays may nest. */
  public static final int MAX_DEPTH = 1000;

  private Mappers() {}

  public static JsonMapper.Builder builder() {
    JacksonNameAliases names = new JacksonNameAliases();
    return JsonMapper.builder(factory())
        .annotationIntrospector(AnnotationIntrospector.pair(names, new SealedTypes()))
        .addModules(new Jdk8Module(), new JavaTimeModule(), new ParameterNamesModule())
        // The order of a HashSet can differ between two servers.
        .addModule(new SimpleModule().addAbstractTypeMapping(Set.class, LinkedHashSet.class))
        .addModule(new SimpleModule("keys").setSerializerModifier(new MapKeys()))
        .addModule(new SimpleModule("names").setDeserializerModifier(names.collector()))
        .addModule(new SimpleModule("singletons").setDeserializerModifier(new Singletons()))
        .addModule(new SimpleModule("jdk").setDeserializerModifier(new SealedJdkTypes()))
        .addModule(DefaultValueFields.module())
        .addModule(TrackedInstances.module())
        .addHandler(new DefaultValueFields())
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
        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
  }

  private static JsonFactory factory() {
    return JsonFactory.builder()
        // Whatever was written must be readable, and the library limits the size.
        .streamReadConstraints(StreamReadConstraints.builder()
            .maxStringLength(Integer.MAX_VALUE)
            .maxNameLength(Integer.MAX_VALUE)
            .maxNumberLength(Integer.MAX_VALUE)
            .maxDocumentLength(-1)
            .maxTokenCount(-1)
            .maxNestingDepth(MAX_DEPTH)
            .build())
        .streamWriteConstraints(
            StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
        // The table of names would keep the keys of maps, and refuse those whose hashes collide.
        .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
        .disable(JsonWriteFeature.COMBINE_UNICODE_SURROGATES_IN_UTF8)
        .build();
  }
}
