// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.Health;
import io.quorate.RaftServer;
import io.quorate.micrometer.RaftMeters;
import io.quorate.model.Finding;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/**
 * The health indicator and the meters. Boot 4 has moved the classes for health, so each line of
 * Boot has its own indicator.
 */
final class ActuatorConfiguration {
  private static final String INDICATOR = "quorateHealthIndicator";

  private ActuatorConfiguration() {}

  private static String status(Health health) {
    if (!health.live()) {
      return "DOWN";
    }
    return health.ready() ? "UP" : "OUT_OF_SERVICE";
  }

  private static Map<String, Object> details(
      RaftServer server, Health health, StarterSettings settings) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("id", server.id().value());
    if (settings.runsForDevelopment()) {
      details.put("development", Servers.DEVELOPMENT_RISK);
    }
    if (!health.ready()) {
      details.put("waitsFor", health.waitsFor());
    }
    details.put("findings", health.findings().stream().map(Finding::toString).toList());
    return details;
  }

  @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
  @Conditional(IfHealthIsOn.class)
  static final class Boot3Health {
    @Bean(INDICATOR)
    @ConditionalOnMissingBean(name = INDICATOR)
    org.springframework.boot.actuate.health.HealthIndicator indicator(
        RaftServer server, StarterSettings settings) {
      return () -> {
        Health health = server.health();
        return org.springframework.boot.actuate.health.Health.status(status(health))
            .withDetails(details(server, health, settings))
            .build();
      };
    }
  }

  @ConditionalOnClass(HealthIndicator.class)
  @Conditional(IfHealthIsOn.class)
  static final class Boot4Health {
    @Bean(INDICATOR)
    @ConditionalOnMissingBean(name = INDICATOR)
    HealthIndicator indicator(RaftServer server, StarterSettings settings) {
      return () -> {
        Health health = server.health();
        return org.springframework.boot.health.contributor.Health.status(status(health))
            .withDetails(details(server, health, settings))
            .build();
      };
    }
  }

  @ConditionalOnClass(MeterRegistry.class)
  static final class Meters {
    @Bean
    @ConditionalOnMissingBean
    RaftMeters raftMeters(RaftServer server) {
      return new RaftMeters(server);
    }
  }
}
