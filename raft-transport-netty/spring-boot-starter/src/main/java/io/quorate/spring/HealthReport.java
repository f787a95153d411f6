// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.Health;
import io.quorate.RaftServer;
import io.quorate.model.Finding;
import io.quorate.structures.ConnectionState;
import io.quorate.structures.Structures;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** The answer of the health indicator, for both lines of Boot. */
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

  /** Follows the connection until the structures close, so that no probe waits for the cluster. */
  static Supplier<HealthReport> ofClient(Structures structures, StarterSettings settings) {
    AtomicBoolean isConnected = new AtomicBoolean();
    var unused = structures.addConnectionListener(
        state -> isConnected.set(state == ConnectionState.CONNECTED));
    return () -> isConnected.get()
        ? new HealthReport("UP", Map.of("servers", settings.servers))
        : new HealthReport(
            "OUT_OF_SERVICE",
            Map.of(
                "servers",
                settings.servers,
                "waitsFor",
                "an answer of the servers, which need a quorum and " + StarterSettings.CLIENTS
                    + "=true"));
  }
}
