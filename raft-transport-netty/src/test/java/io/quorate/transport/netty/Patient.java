// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Ends of connections that have no time limits. They send no pings, and a pause of the machine or
 * of the test costs them no connection. A test of a limit sets that limit alone.
 */
final class Patient {
  static final Duration NEVER = Duration.ofHours(1);

  private Patient() {}

  static NettyTransportBuilder transport(String cluster, NodeId self) {
    return NettyTransport.builder(cluster, self).handshakeTimeout(NEVER).deadAfter(NEVER);
  }

  static Settings settings(String cluster) {
    return settings(cluster, settings -> {});
  }

  /** Returns the settings after this change. */
  static Settings settings(String cluster, Consumer<Settings.Builder> change) {
    Settings.Builder settings = new Settings.Builder(cluster);
    settings.handshakeTimeout = NEVER;
    settings.deadAfter = NEVER;
    change.accept(settings);
    return settings.build();
  }
}
