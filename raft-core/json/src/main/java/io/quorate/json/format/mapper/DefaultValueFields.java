// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.AnnotationMap;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import io.quorate.json.OmitIfUnused;
import io.quorate.json.Since;
import io.quorate.json.format.JdkValues;
import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a field that is null, 0, false or empty. The reader ignores it if the class lacks
 * it, and the writer omits it if it has {@link OmitIfUnused}.
 */
public final class DefaultValueFields extends DeserializationProblemHandler {
  static final JsonInclude.Value OMISSION = JsonInclude.Value.empty().withValueFilter(Filter.class);

  private static final Set<Object> EMPTY = Set.of(
      false,
      '\0',
      Optional.empty(),
      OptionalInt.empty(),
      OptionalLong.empty(),
      OptionalDouble.empty());

  /** The starter's annotation is known by its name, because this module lacks the class. */
  private static final Set<String> MARKS =
      Set.of(OmitIfUnused.class.getName(), Since.class.getName(), "io.quorate.spring.OmitIfUnused");

  /** Returns whether a field has either {@code OmitIfUnused}, or {@link Since}. */
  public static boolean isMarked(Field field) {
    return Stream.of(field.getDeclaredAnnotations()).anyMatch(DefaultValueFields::isMark);
  }

  /** Returns whether a member has the mark, which Jackson also gives to the accessor of a field. */
  public static boolean isMarked(Annotated element) {
    AnnotationMap all =
        element instanceof AnnotatedMember member ? member.getAllAnnotations() : null;
    return all != null
        && StreamSupport.stream(all.annotations().spliterator(), false)
            .anyMatch(DefaultValueFields::isMark);
  }

  private static boolean isMark(Annotation annotation) {
    return MARKS.contains(annotation.annotationType().getName());
  }

  /** Returns false to let Jackson refuse the field. */
  @Override
  public boolean handleUnknownProperty(
      DeserializationContext context,
      JsonParser in,
      JsonDeserializer<?> reader,
      Object bean,
      String name)
      throws IOException {
    return switch (in.currentToken()) {
      case VALUE_NULL, VALUE_FALSE -> true;
      case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> in.getDecimalValue().signum() == 0;
      // The second text is a char that is 0.
      case VALUE_STRING -> in.getText().isEmpty() || in.getText().equals("\0");
      case START_ARRAY -> in.nextToken() == JsonToken.END_ARRAY;
      case START_OBJECT -> in.nextToken() == JsonToken.END_OBJECT;
      default -> false;
    };
  }

  public static boolean isUnused(@Nullable Object value) {
    if (value == null) {
      return true;
    } else if (value instanceof BigDecimal number) {
      return number.signum() == 0 && number.scale() == 0; // 0.00 would lose its scale.
    } else if (value instanceof Number number) {
      return Double.doubleToRawLongBits(number.doubleValue()) == 0;
    } else if (value instanceof CharSequence text) {
      return text.isEmpty();
    } else if (value instanceof Collection<?> collection) {
      return collection.isEmpty();
    } else if (value instanceof Map<?, ?> map) {
      return map.isEmpty();
    } else if (value instanceof AtomicBoolean flag) {
      return !flag.get();
    } else if (value instanceof AtomicReference<?> reference) {
      return reference.get() == null;
    } else if (value.getClass().isArray()) {
      return Array.getLength(value) == 0;
    }
    return JdkValues.isOfJdk(value.getClass()) && EMPTY.stream().anyMatch(value::equals);
  }

  static SimpleModule module() {
    return new SimpleModule("unused").setSerializerModifier(new Initializers());
  }

  /** Jackson omits each value that this filter is equal to. */
  private static final class Filter {
    @Override
    public boolean equals(@Nullable Object value) {
      return isUnused(value);
    }

    @Override
    public int hashCode() {
      return 0;
    }
  }

  /** Refuses {@code @OmitIfUnused int tries = 3}, whose value 0 would be read as 3. */
  private static final class Initializers extends BeanSerializerModifier {
    private static final long serialVersionUID = 1;

    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> fields) {
      for (BeanPropertyWriter field : fields) {
        String wrong = wrongInitializer(bean, field.getMember());
        if (wrong != null) {
          throw new IllegalArgumentException(wrong);
        }
      }
      return fields;
    }
  }

  /** Returns why a marked field must not start as it does, or null. */
  public static @Nullable String wrongInitializer(BeanDescription bean, AnnotatedMember field) {
    Object first = initialValue(bean, field);
    String mark = field.hasAnnotation(Since.class) ? "@Since" : "@OmitIfUnused";
    return isUnused(first)
        ? null
        : field.getFullName() + " has " + mark + ", so it must start as null, 0, false or empty";
  }

  /** Returns what the initializer gives a marked field, or null. */
  public static @Nullable Object initialValue(BeanDescription bean, AnnotatedMember field) {
    if (!isMarked(field)
        || bean.findDefaultConstructor() == null
        || bean.isRecordType()
        || Modifier.isAbstract(bean.getBeanClass().getModifiers())) {
      return null;
    }
    field.fixAccess(true);
    return field.getValue(bean.instantiateBean(true));
  }

  /** Returns whether a value is an empty {@code Optional}, or one of its primitive forms. */
  public static boolean isEmptyOptional(Object value) {
    return !(value instanceof Boolean || value instanceof Character)
        && EMPTY.stream().anyMatch(value::equals);
  }
}
