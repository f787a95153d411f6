// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.transport.netty.NodeAddress;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.ConnectException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the faults of the torture test's network take effect.
 *
 * <p>Each direction between two servers has a proxy of its own. If it fails, servers fall back to
 * the addresses that others announce, so each proxy replaces the announced address with that of the
 * proxy for the opposite direction.
 */
@Tag("thorough")
class BrokenLinksTest {
  @Test
  @Timeout(180)
  @DisplayName("a failed server refuses connections, and cannot bypass its links after a restart")
  void noBypass(@TempDir Path directory) throws IOException, InterruptedException {
    Report report = new Report(new PrintStream(OutputStream.nullOutputStream()));
    try (Cluster cluster = new Cluster(directory, new Settings(2_000, 400, false, false), report)) {
      for (Server founder : cluster.members()) {
        founder.start();
      }
      Server server = cluster.server("n1");
      awaitWrite(server);

      server.failDisk();
      Await.until(() -> write(server).equals(ServerProcess.HAS_ENDED));
      Await.until(() -> !server.isRunning());
      for (TcpProxy link : server.incoming()) {
        Await.until(() -> refuses(link));
      }

      // Its new connections have a proof, so both ends believe the addresses that they are told.
      server.start();
      awaitWrite(server);
      requireNoWrite(server, server.incoming(), TcpProxy.State.CUT);
      requireNoWrite(server, server.outgoing(), TcpProxy.State.HELD);
    }
    assertThat(report.problems()).isEmpty();
  }

  @Test
  @Timeout(180)
  @DisplayName("a run fails if a server goes around a proxy")
  void noticesBypass(@TempDir Path directory) {
    Report report = new Report(new PrintStream(OutputStream.nullOutputStream()));
    assertThatThrownBy(() -> {
          try (Cluster cluster =
              new Cluster(directory, new Settings(2_000, 400, false, false), report)) {
            // The servers now learn each other's own addresses.
            cluster.network().links().forEach(link -> link.opening((source, target) -> {}));
            Server server = cluster.server("n1");
            server.start();
            cluster.server("n2").start();
            awaitWrite(server);
            // An announced address counts only with a proof. The second write follows the entry
            // with the secret, and the restart replaces the connections that have proved nothing.
            awaitWrite(server);
            server.restart(new Settings(2_000, 400, false, false));
            awaitWrite(server);
            server.incoming().forEach(link -> link.set(TcpProxy.State.CUT));
            awaitWrite(server);
          }
        })
        .hasMessageContaining("went around a proxy");
  }

  private static boolean refuses(TcpProxy link) throws IOException {
    NodeAddress proxy = NodeAddress.of(link.address());
    try {
      new Socket(proxy.host(), proxy.port()).close();
      return false;
    } catch (SocketException e) {
      return e instanceof ConnectException;
    }
  }

  private static void requireNoWrite(Server server, List<TcpProxy> links, TcpProxy.State fault) {
    links.forEach(link -> link.set(fault));
    assertThat(write(server)).doesNotStartWith("ok");
    links.forEach(link -> link.set(TcpProxy.State.OPEN));
    awaitWrite(server);
  }

  private static void awaitWrite(Server server) {
    String _ = Await.value(() -> write(server), answer -> answer.startsWith("ok"));
  }

  private static String write(Server server) {
    return server.ask("write key 1").join();
  }
}
