// SPDX-License-Identifier: Apache-2.0
package io.quorate.json.format.mapper;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import io.quorate.json.OmitIfUnused;
import io.quorate.json.Since;
import java.lang.annotation.Annotation;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hides the annotations that omit or shorten a value. A class often has them for HTTP, and the
 * value would be lost in the log and in snapshots. Only {@link OmitIfUnused} and
 * {@link SinceFields} omit a field.
 */
public class StoredFields extends JacksonAnnotationIntrospector {
  private static final long serialVersionUID = 1;

  private static final Set<Class<?>> LOSSY = Set.of(
      JsonFormat.class,
      JsonIgnore.class,
      JsonIgnoreProperties.class,
      JsonIgnoreType.class,
      JsonInclude.class,
      JsonIncludeProperties.class);

  /** Returns whether an annotation is one of Jackson that the codec obeys. */
  public static boolean applies(Annotation annotation) {
    Class<?> type = annotation.annotationType();
    return !LOSSY.contains(type)
        && (type.isAnnotationPresent(JacksonAnnotation.class)
            || type.isAnnotationPresent(JacksonAnnotationsInside.class));
  }

  @Override
  public JsonInclude.Value findPropertyInclusion(Annotated element) {
    return DefaultValueFields.isMarked(element) && !element.hasAnnotation(Since.class)
        ? DefaultValueFields.OMISSION
        : super.findPropertyInclusion(element);
  }

  @Override
  protected <A extends Annotation> @Nullable A _findAnnotation(Annotated element, Class<A> type) {
    A found = super._findAnnotation(element, type);
    boolean isOneWay = found instanceof JsonProperty property
        && (property.access() == JsonProperty.Access.READ_ONLY
            || property.access() == JsonProperty.Access.WRITE_ONLY);
    return isOneWay || LOSSY.contains(type) ? null : found;
  }
}
