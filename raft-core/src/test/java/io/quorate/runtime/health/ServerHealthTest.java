// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.message.Message;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.network.ServerContacts;
import io.quorate.runtime.storage.DiskMonitor;
import io.quorate.spi.Transport;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ServerHealthTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  /** The transport of a server that cannot reach b. */
  private static final class CutTransport implements Transport {
    @Override
    public NodeId self() {
      return A;
    }

    @Override
    public void start(Receiver receiver) {}

    @Override
    public void send(List<Message> messages) {}

    @Override
    public List<Finding> findings() {
      return List.of(new Finding(UNREACHABLE, B, "a cannot reach b.", "Check the network."));
    }

    @Override
    public boolean isCutOff(NodeId server) {
      return server.equals(B);
    }

    @Override
    public void close() {}
  }

  private final SteppedWorkers workers = new SteppedWorkers();
  private final ServerHealth server = new ServerHealth(
      new CutTransport(),
      List::of,
      new DiskMonitor(FaultyStorage.inMemory(), Optional::empty, workers, input -> {}),
      new SyncMeter("a", workers),
      workers,
      new ServerContacts());

  @Test
  @DisplayName("a finding is logged once while it lasts, and again after a long absence")
  void logsOnce() {
    List<String> lines = new ArrayList<>();
    SafeLogger.redirect(lines::add, () -> {
      for (long minutes : new long[] {0, 4, 4, 4, 6}) {
        workers.stall(TimeUnit.MINUTES.toNanos(minutes));
        server.with(List.of());
      }
    });
    assertThat(lines)
        .hasSize(2)
        .containsOnly("WARN a reports unreachable: a cannot reach b. Check the network.");
  }

  @Test
  @DisplayName("a leader that cannot reach a running member reports only that")
  void reportsCauseOnce() {
    Health ofNode = new Health(true, true, "", List.of(noAnswer(B), noAnswer(C)));

    assertThat(server.with(List.of(ofNode)).findings())
        .extracting(Finding::problem)
        .containsExactly("a cannot reach b.", "c has not answered.");
  }

  private static Finding noAnswer(NodeId server) {
    return new Finding("no-answer", server, server + " has not answered.", "Start it.");
  }
}
