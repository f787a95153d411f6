// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.util.List;
import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/**
 * The hook of Spring's test framework that allows development mode, unless another source forbids
 * it. It is a record, because the framework shares a context only among equal customizers.
 */
record DevelopmentInTests() implements ContextCustomizerFactory, ContextCustomizer {
  @Override
  public ContextCustomizer createContextCustomizer(
      Class<?> test, List<ContextConfigurationAttributes> attributes) {
    return this;
  }

  @Override
  public void customizeContext(
      ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
    context
        .getEnvironment()
        .getPropertySources()
        .addLast(new MapPropertySource("quorateTest", Map.of(StarterSettings.DEVELOPMENT, true)));
  }
}
