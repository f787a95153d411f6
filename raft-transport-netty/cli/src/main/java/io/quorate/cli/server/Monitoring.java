// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.server;

import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.Health;
import io.quorate.HealthEndpoint;
import io.quorate.RaftServer;
import io.quorate.cli.console.ArgumentConverters;
import io.quorate.micrometer.RaftMeters;
import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The probes and the metrics. They begin before the server, which may read its log for a while. */
final class Monitoring implements AutoCloseable {
  private final @Nullable HealthEndpoint endpoint;
  private volatile Supplier<Health> health =
      () -> new Health(true, false, "the server is starting", List.of());
  private volatile Supplier<String> metrics = () -> "";

  /** Listens on an address, or nowhere for null. */
  Monitoring(@Nullable String address) throws IOException {
    endpoint = address == null
        ? null
        : HealthEndpoint.start(
            () -> health.get(),
            ArgumentConverters.checked(
                "--http", () -> ServerSettings.resolve(NodeAddress.of(address))),
            () -> metrics.get());
  }

  void show(RaftServer server) {
    health = server::health;
    if (endpoint == null) {
      return;
    }
    try {
      // The descriptor cannot require these optional libraries; see the compiler's options in the
      // POM.
      for (String name : List.of(
          "io.quorate.micrometer.RaftMeters",
          "io.micrometer.core.instrument.MeterRegistry",
          "io.micrometer.prometheusmetrics.PrometheusConfig")) {
        getClass().getModule().addReads(Class.forName(name).getModule());
      }
      metrics = Prometheus.metricsOf(server);
    } catch (ClassNotFoundException _) {
      metrics = () -> {
        throw new IllegalStateException(
            "add raft-micrometer and micrometer-registry-prometheus to this program");
      };
    }
  }

  /** A class of its own, so that the server starts without Micrometer. */
  private static final class Prometheus {
    static Supplier<String> metricsOf(RaftServer server) {
      var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
      new RaftMeters(server).bindTo(registry);
      // A runtime that jlink has built may lack this module.
      if (ModuleLayer.boot().findModule("java.management").isPresent()) {
        addJvm(registry);
      }
      return registry::scrape;
    }

    private static void addJvm(PrometheusMeterRegistry registry) {
      new JvmMemoryMetrics().bindTo(registry);
      new JvmGcMetrics().bindTo(registry);
      new JvmThreadMetrics().bindTo(registry);
      new ProcessorMetrics().bindTo(registry);
      new FileDescriptorMetrics().bindTo(registry);
      new UptimeMetrics().bindTo(registry);
    }
  }

  @Override
  public void close() {
    if (endpoint != null) {
      endpoint.close();
    }
  }
}
