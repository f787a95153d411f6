// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.RaftServer;
import io.quorate.micrometer.RaftMeters;
import io.quorate.structures.Structures;
import java.util.Optional;
import java.util.function.Supplier;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;

/** The health indicator and the meters. */
final class ActuatorConfiguration {
  private static final String INDICATOR = "quorateHealthIndicator";

  private ActuatorConfiguration() {}

  private static Supplier<HealthReport> reports(
      Optional<RaftServer> server,
      ObjectProvider<Structures> structures,
      StarterSettings settings) {
    if (settings.isClient()) {
      return HealthReport.ofClient(structures.getObject(), settings);
    }
    RaftServer own = server.orElseThrow(ClientMode::mismatch);
    return () -> HealthReport.ofServer(own, settings);
  }

  @ConditionalOnClass(HealthIndicator.class)
  @Conditional(IfHealthIsOn.class)
  static final class Indicator {
    @Bean(INDICATOR)
    @Lazy(false)
    @ConditionalOnMissingBean(name = INDICATOR)
    HealthIndicator indicator(
        Optional<RaftServer> server,
        ObjectProvider<Structures> structures,
        StarterSettings settings) {
      Supplier<HealthReport> reports = reports(server, structures, settings);
      return () -> {
        HealthReport report = reports.get();
        return Health.status(report.status()).withDetails(report.details()).build();
      };
    }
  }

  @ConditionalOnClass(MeterRegistry.class)
  @Conditional(ClientMode.Off.class)
  static final class Meters {
    @Bean
    @ConditionalOnMissingBean
    RaftMeters raftMeters(RaftServer server) {
      return new RaftMeters(server);
    }
  }
}
