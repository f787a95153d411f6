// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * The condition of the health indicator. Its own switch decides first. Otherwise it follows the
 * default of all indicators, unless a health group names it, because Boot would then not start.
 */
final class IfHealthIsOn implements Condition {
  private static final String ENABLED = "management.health.quorate.enabled";
  private static final String DEFAULTS = "management.health.defaults.enabled";

  record Group(@Nullable List<String> include, @Nullable List<String> exclude) {}

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    Environment environment = context.getEnvironment();
    return StarterSettings.isOn(environment, ENABLED, DEFAULTS)
        || (StarterSettings.isOn(environment, ENABLED) && isNamedByAGroup(environment));
  }

  private static boolean isNamedByAGroup(Environment environment) {
    Map<String, Group> groups = Binder.get(environment)
        .bind("management.endpoint.health.group", Bindable.mapOf(String.class, Group.class))
        .orElseGet(Map::of);
    return groups.values().stream()
        .flatMap(group -> Stream.of(group.include(), group.exclude()))
        .anyMatch(names ->
            names != null && names.stream().map(String::strip).anyMatch("quorate"::equals));
  }
}
