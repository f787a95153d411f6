// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Refuses a client whose {@link LeaderOnly} methods would run everywhere, because the starter is
 * off.
 */
@AutoConfiguration
@Conditional(DisabledClientCheck.IfDisabled.class)
final class DisabledClientCheck {
  DisabledClientCheck() {}

  static final class IfDisabled implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      return !StarterSettings.isOn(environment, StarterSettings.ENABLED)
          && ClientMode.isOn(environment);
    }
  }

  @Bean
  static BeanPostProcessor quorateDisabledClientCheck() {
    return new BeanPostProcessor() {
      @Override
      public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!LeaderOnlyPostProcessor.guarded(bean.getClass()).isEmpty()) {
          throw SetupException.contradiction(
              ClientMode.SERVERS,
              StarterSettings.ENABLED + "=false",
              "the @LeaderOnly methods of the bean " + name + " would run on every instance");
        }
        return bean;
      }
    };
  }
}
