// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.RaftNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The classes that a follower first needs when its leader has ended. Loading them at that moment
 * would add a fifth to the pause, so a transport loads them when it starts.
 *
 * <p>The resource names them relative to the package of {@link RaftNode}, which shading may move.
 * To renew it, run the benchmark's failovers with {@code -Xlog:class+load}.
 */
final class FailoverClasses {
  private static final AtomicBoolean LOADED = new AtomicBoolean();

  private FailoverClasses() {}

  static void load() {
    if (LOADED.getAndSet(true)) {
      return;
    }
    try (InputStream list = FailoverClasses.class.getResourceAsStream("failover-classes.txt")) {
      String names = list == null ? "" : new String(list.readAllBytes(), UTF_8);
      for (String name : names.lines().toList()) {
        Class.forName(RaftNode.class.getPackageName() + "." + name);
      }
    } catch (IOException | ClassNotFoundException _) {
      // A repackaged jar may lack the list or have other names. Its failover is only slower.
    }
  }
}
