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
import io.quorate.runtime.storage.DiskWatch;
import io.quorate.spi.Transport;
import java.util.List;
import java.util.Optional;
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

  @Test
  @DisplayName("a leader that cannot reach a running member reports only that")
  void reportsCauseOnce() {
    SteppedWorkers workers = new SteppedWorkers();
    DiskWatch disk = new DiskWatch(FaultyStorage.inMemory(), Optional::empty, workers, input -> {});
    ServerHealth server = new ServerHealth(new CutTransport(), disk, new SyncMeter("a", workers));
    Health ofNode = new Health(true, true, "", List.of(noAnswer(B), noAnswer(C)));

    assertThat(server.with(List.of(ofNode)).findings())
        .extracting(Finding::problem)
        .containsExactly("a cannot reach b.", "c has not answered.");
  }

  private static Finding noAnswer(NodeId server) {
    return new Finding("no-answer", server, server + " has not answered.", "Start it.");
  }
}
