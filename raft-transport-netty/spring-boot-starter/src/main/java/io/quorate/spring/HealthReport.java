// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Health;
import io.quorate.RaftServer;
import io.quorate.model.Finding;
import io.quorate.structures.AtomicCounter;
import io.quorate.structures.ConnectionState;
import io.quorate.structures.Structures;
import io.quorate.text.Failures;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** The answer of the health indicator. */
record HealthReport(String status, Map<String, Object> details) {
  static HealthReport ofServer(RaftServer server, StarterSettings settings) {
    Health health = server.health();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("id", server.id().value());
    if (settings.runsForDevelopment()) {
      details.put("development", Servers.DEVELOPMENT_RISK);
    }
    if (!health.ready()) {
      details.put("waitsFor", health.waitsFor());
    }
    details.put("findings", health.findings().stream().map(Finding::toString).toList());
    return new HealthReport(statusOf(health), details);
  }

  private static String statusOf(Health health) {
    if (!health.live()) {
      return "DOWN";
    }
    return health.ready() ? "UP" : "OUT_OF_SERVICE";
  }

  /**
   * Follows the connection until the structures close, so that no probe waits for the cluster.
   * While it is down, one read at a time finds the reason, such as another cluster's identity.
   */
  static Supplier<HealthReport> ofClient(Structures structures, StarterSettings settings) {
    AtomicBoolean isConnected = new AtomicBoolean();
    AtomicBoolean isAsking = new AtomicBoolean();
    AtomicReference<String> reason = new AtomicReference<>("");
    AtomicCounter any = structures.counter("-");
    var _ = structures.addConnectionListener(state -> {
      reason.set("");
      isConnected.set(state == ConnectionState.CONNECTED);
    });
    return () -> {
      if (isConnected.get()) {
        return new HealthReport("UP", Map.of("servers", settings.servers));
      }
      if (!isAsking.getAndSet(true)) {
        var _ = any.getAsync().whenComplete((value, failure) -> {
          reason.set(failure == null ? "" : ". " + Failures.describe(failure));
          isAsking.set(false);
        });
      }
      String waitsFor = "an answer of the servers, which need a quorum and "
          + StarterSettings.CLIENTS + "=true" + reason.get();
      return new HealthReport(
          "OUT_OF_SERVICE", Map.of("servers", settings.servers, "waitsFor", waitsFor));
    };
  }
}
