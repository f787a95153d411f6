// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format;

import com.fasterxml.jackson.annotation.JsonIdentityInfo;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.ser.std.JsonValueSerializer;
import com.fasterxml.jackson.databind.type.TypeFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Visits the objects that the JSON of a value contains. It follows the properties that Jackson
 * writes, and so does not look behind a serializer of the application.
 */
final class SerializedValueVisitor {
  /** Gets each object that is no string, enum constant or container without a comparator. */
  interface Visitor {
    /** Visits an object, whose place is a name such as {@code Batch.payments}. */
    void visit(Object value, JavaType declared, String place);
  }

  private record Property(AnnotatedMember member, JavaType type, String place) {}

  /** What Jackson writes of a class. An object with an identity may be part of a cycle. */
  private record Shape(List<Property> properties, boolean hasIdentities, boolean isBean) {}

  /**
   * Jackson refuses a cycle, but does not see one in the fields of a subclass that it cuts off. So
   * from this depth on, the walk enters each object only once.
   */
  private static final int SUSPICIOUS_DEPTH = 200;

  /** No JSON is that deep, even if each level has an {@code Optional}. */
  private static final int MAX_DEPTH = 2 * Mappers.MAX_DEPTH;

  private final ObjectMapper mapper;
  private final JavaType root;
  private final String rootName;
  private final Map<JavaType, Shape> shapes = new ConcurrentHashMap<>();

  SerializedValueVisitor(ObjectMapper mapper, JavaType root) {
    this.mapper = mapper;
    this.root = root;
    this.rootName = root.getRawClass().getSimpleName();
  }

  /** Visits a value that Jackson has written or read. */
  void forEach(@Nullable Object value, Visitor visitor) {
    new Walk(visitor).visit(value, root, rootName);
  }

  /**
   * Returns whether JSON has only the getters of this class of the JDK, and equals can judge a
   * copy.
   */
  boolean isWrittenByGetters(JavaType type) {
    return JdkValues.isOfJdk(type.getRawClass()) && shapeOf(type).isBean;
  }

  private final class Walk {
    private final Visitor visitor;

    /** Null until a cycle is possible. */
    private @Nullable Set<Object> visited;

    private int depth;

    Walk(Visitor visitor) {
      this.visitor = visitor;
    }

    void visit(@Nullable Object value, JavaType declared, String place) {
      if (value == null || value instanceof String || value instanceof Enum || depth > MAX_DEPTH) {
        return;
      }
      depth++;
      if (CollectionBehaviour.hasComparator(value)) {
        visitor.visit(value, declared, place);
      }
      if (value instanceof Map<?, ?> map) {
        for (Map.Entry<?, ?> entry : map.entrySet()) {
          visit(entry.getKey(), orUnknown(declared.getKeyType()), place);
          visit(entry.getValue(), orUnknown(declared.getContentType()), place);
        }
      } else if (value instanceof Map.Entry<?, ?> entry) {
        visit(entry.getKey(), declared.containedTypeOrUnknown(0), place);
        visit(entry.getValue(), declared.containedTypeOrUnknown(1), place);
      } else if (value instanceof Collection
          || value instanceof Object[]
          || value instanceof Optional
          || value instanceof AtomicReference) {
        for (Object element : Layout.elementsOf(value)) {
          visit(element, orUnknown(declared.getContentType()), place);
        }
      } else {
        visitor.visit(value, declared, place);
        if (!JdkValues.isOfJdk(value.getClass())) {
          visitProperties(value, declared);
        }
      }
      depth--;
    }

    private void visitProperties(Object value, JavaType declared) {
      Class<?> type = Subclasses.classWithData(value);
      Shape shape = shapeOf(declared.hasRawClass(type) ? declared : mapper.constructType(type));
      if ((shape.hasIdentities || depth > SUSPICIOUS_DEPTH) && visited == null) {
        visited = Collections.newSetFromMap(new IdentityHashMap<>());
      }
      if (visited == null || visited.add(value)) {
        for (Property property : shape.properties) {
          visit(property.member.getValue(value), property.type, property.place);
        }
      }
    }
  }

  private static JavaType orUnknown(@Nullable JavaType type) {
    return type == null ? TypeFactory.unknownType() : type;
  }

  private Shape shapeOf(JavaType type) {
    Shape shape = shapes.get(type);
    if (shape == null) {
      shape = inspect(type);
      shapes.put(type, shape);
    }
    return shape;
  }

  private Shape inspect(JavaType type) {
    JsonSerializer<?> writer;
    try {
      writer = mapper.getSerializerProviderInstance().findValueSerializer(type);
    } catch (JsonMappingException | RuntimeException e) {
      return new Shape(
          List.of(), false, false); // Jackson has written the object as its declared class.
    }
    if (JdkValues.isOfJdk(type.getRawClass())) {
      return new Shape(
          List.of(),
          false,
          writer instanceof BeanSerializerBase && JdkValues.hasEquals(type.getRawClass()));
    }
    List<AnnotatedMember> members = new ArrayList<>();
    if (writer instanceof BeanSerializerBase) {
      writer.properties().forEachRemaining(property -> members.add(property.getMember()));
    } else if (writer instanceof JsonValueSerializer) {
      members.add(mapper.getSerializationConfig().introspect(type).findJsonValueAccessor());
    }
    List<Property> properties = new ArrayList<>();
    boolean hasIdentities = writer.usesObjectId();
    for (AnnotatedMember member : members) {
      if (member != null && !member.getRawType().isPrimitive() && !hasOwnSerializer(member)) {
        member.fixAccess(true);
        String place = type.getRawClass().getSimpleName() + "." + member.getName();
        properties.add(new Property(member, member.getType(), place));
        hasIdentities |= member.hasAnnotation(JsonIdentityInfo.class);
      }
    }
    return new Shape(List.copyOf(properties), hasIdentities, false);
  }

  private boolean hasOwnSerializer(AnnotatedMember member) {
    AnnotationIntrospector annotations =
        mapper.getSerializationConfig().getAnnotationIntrospector();
    return annotations.findSerializer(member) != null
        || annotations.findContentSerializer(member) != null
        || annotations.findSerializationConverter(member) != null
        || annotations.findSerializationContentConverter(member) != null;
  }
}
