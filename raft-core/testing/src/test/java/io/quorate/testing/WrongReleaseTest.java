// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers that start with a release that cannot apply the commands in the log. */
@Tag("slow")
class WrongReleaseTest {
  /** The servers start with the wrong release. */
  private boolean isWrong;

  private final class Counter implements StateMachine<Long, Long> {
    private final boolean canApply = !isWrong;
    private long value;

    @Override
    public Long apply(Entry<Long> entry) {
      if (!canApply) {
        throw new IllegalArgumentException("unknown command");
      }
      return value += entry.command();
    }
  }

  @Test
  @DisplayName("C11: acknowledged commands survive a start of all servers with a wrong release")
  void allServers() {
    try (TestCluster<Long, Long, Counter> cluster =
        TestCluster.start(3, 5, Counter::new, Codec.int64())) {
      cluster.propose(5L);
      cluster.advance(Duration.ofSeconds(1));
      restart(cluster, true);
      assertThat(cluster.servers())
          .anySatisfy(id -> assertThat(cluster.node(id).status().stopReason())
              .contains(
                  "failed at index 2", "unknown command", "start this server with a release"));
      restart(cluster, false);
      assertThat(cluster.propose(1L).result()).isEqualTo(6);
    }
  }

  private void restart(TestCluster<?, ?, ?> cluster, boolean wrong) {
    List<NodeId> servers = cluster.servers();
    servers.forEach(cluster::crash);
    isWrong = wrong;
    servers.forEach(cluster::restart);
    cluster.advance(Duration.ofMinutes(1));
  }
}
