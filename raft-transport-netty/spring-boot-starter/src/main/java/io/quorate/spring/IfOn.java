// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.util.Objects.requireNonNull;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Defines beans unless a switch is off. Spring's own condition would take {@code off} for true,
 * although its binder takes it for false.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@Conditional(IfOn.Check.class)
@interface IfOn {
  /** Returns the name of the property. */
  String value();

  /** Reads the properties. */
  final class Check implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return StarterSettings.isOn(
          requireNonNull(context.getEnvironment()),
          metadata.getAnnotations().get(IfOn.class).getString("value"));
    }
  }
}
