// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The wait for readiness, on real threads. */
@Timeout(60)
class AwaitReadyTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final Duration BRIEF = Duration.ofMillis(30);

  private final ServersInMemory servers = new ServersInMemory(List.of(A, B));
  private final RaftServer server = servers.get(A);
  private final RaftNode<Long, Long> node = start(A);

  AwaitReadyTest() throws Exception {}

  @AfterEach
  void close() throws Exception {
    servers.close();
  }

  @Test
  @DisplayName("times out with the reason while a voter is missing, and returns once it runs")
  void waits() throws Exception {
    assertThatThrownBy(() -> node.awaitReady(BRIEF))
        .isInstanceOf(TimeoutException.class)
        .hasMessageContaining("a waits for a leader");
    assertThatThrownBy(() -> server.awaitReady(BRIEF))
        .isInstanceOf(TimeoutException.class)
        .hasMessageContaining("a waits for a leader");
    assertThatIllegalArgumentException().isThrownBy(() -> node.awaitReady(Duration.ZERO));

    start(B).awaitReady();
    server.awaitReady(Duration.ofSeconds(Long.MAX_VALUE));
    assertThat(node.status().commitIndex()).isPositive();
  }

  @Test
  @DisplayName("ends when another thread closes the server")
  void closed() throws Exception {
    FutureTask<Void> waiting = new FutureTask<>(() -> {
      node.awaitReady();
      return null;
    });
    Thread thread = new Thread(waiting);
    thread.start();
    Await.until(node, () -> thread.getState() == Thread.State.TIMED_WAITING);

    server.close();
    assertThatThrownBy(waiting::get).hasCauseInstanceOf(NodeStoppedException.class);
    assertThatThrownBy(server::awaitReady).isInstanceOf(NodeStoppedException.class);
  }

  @Test
  @DisplayName("ends with the cause when a failure has stopped a node")
  void failed() throws Exception {
    StateMachine<Long, Long> broken = entry -> {
      throw new InternalError("broken on purpose");
    };
    var other = server.node(2, broken, Codec.int64()).bootstrap(List.of(A)).start();
    other.awaitReady();
    assertThatThrownBy(other.propose(1L)::join).hasCauseInstanceOf(RaftException.class);
    Await.until(other, () -> other.status().stopReason() != null);

    assertThatThrownBy(other::awaitReady).isInstanceOf(NodeStoppedException.class);
    assertThatThrownBy(server::awaitReady)
        .isInstanceOf(NodeStoppedException.class)
        .hasMessageContaining("broken on purpose");
  }

  @Test
  @DisplayName("ends when the thread is interrupted")
  void interrupted() {
    Thread.currentThread().interrupt();
    assertThatThrownBy(node::awaitReady).isInstanceOf(InterruptedException.class);
  }

  private RaftNode<Long, Long> start(NodeId id) throws Exception {
    return servers
        .get(id)
        .node(1, new ServersInMemory.Sum(), Codec.int64())
        .bootstrap(List.of(A, B))
        .start();
  }
}
