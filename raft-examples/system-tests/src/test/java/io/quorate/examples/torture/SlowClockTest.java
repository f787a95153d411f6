// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sets the wall clock of one of three processes back, and cuts the leader off. */
@Tag("thorough")
class SlowClockTest {
  private final Report report = new Report(new PrintStream(OutputStream.nullOutputStream()));
  private final Contenders contenders = new Contenders("invoices", new CountDownLatch(1), report);

  @Test
  @Timeout(180)
  @DisplayName("beside a slow clock, the lock of a missing leader is passed on, to one holder")
  void oneHolder(@TempDir Path directory) throws IOException, InterruptedException {
    try (Cluster cluster = new Cluster(directory, new Settings(2_000, 400, false, false), report)) {
      List<Server> others = new ArrayList<>(cluster.members());
      for (Server founder : others) {
        founder.start();
      }
      Server leader = cluster.server(
          Await.value(() -> cluster.leader(Group.STRUCTURES), status -> status.isPresent())
              .orElseThrow()
              .server());
      others.remove(leader);
      Server holder = others.get(0);
      Server slow = others.get(1);
      lock(leader);
      slow.moveClock(-600_000);

      leader.links().forEach(link -> link.set(TcpProxy.State.CUT));
      long token = lock(holder);
      leader.links().forEach(link -> link.set(TcpProxy.State.OPEN));

      // Each attempt waits for a tenth of the lease.
      for (int i = 0; i < 10; i++) {
        contenders.tryLock(slow::askStructures);
        contenders.isHeld(holder::askStructures, token);
      }
    }
    assertThat(report.problems()).isEmpty();
  }

  private long lock(Server server) {
    return Await.value(() -> contenders.tryLock(server::askStructures), token -> token != 0);
  }
}
