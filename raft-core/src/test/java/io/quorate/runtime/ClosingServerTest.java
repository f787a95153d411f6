// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.GroupId;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A server for many groups that closes nodes, or is closed, while its workers are busy. */
class ClosingServerTest {
  private static final GroupId GROUP = GroupId.FIRST;

  private final SteppedWorkers workers = new SteppedWorkers();
  private final FakeTransport transport = new FakeTransport(A);
  private final FaultyStorage storage = FaultyStorage.inMemory();
  private final ServerRuntime server;

  ClosingServerTest() throws IOException {
    server = ServerRuntime.start(
        new ServerResources(transport, storage, null),
        workers,
        RaftConfig.DEFAULT,
        null,
        new SplittableRandom(1),
        1L << 30);
  }

  private RaftNode<Long, Long> start(StateMachine<Long, Long> machine, CoreObserver observer)
      throws IOException {
    return NodeStarter.start(
        server,
        new NodeSettings<>(
            GROUP,
            machine,
            Codec.int64(),
            RaftConfig.DEFAULT,
            new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))),
            List.of()),
        NodeStarter.coreOptions(RaftConfig.DEFAULT),
        new SplittableRandom(1),
        observer);
  }

  @Test
  @DisplayName("a group cannot be deleted while its loop may still write")
  void busyLoop() throws IOException {
    List<RaftNode<?, ?>> toClose = new ArrayList<>();
    List<@Nullable Throwable> refusals = new ArrayList<>();
    RaftNode<Long, Long> node = start(Entry::command, new CoreObserver() {
      @Override
      public void flushed(long now, List<Effect> effects, RaftCore core) {
        if (!toClose.isEmpty() && effects.stream().anyMatch(Effect.Persist.class::isInstance)) {
          toClose.remove(0).close();
          workers.run("log-writer");
          refusals.add(catchThrowable(() -> server.delete(GROUP)));
        }
      }
    });
    toClose.add(node);
    node.campaign();
    workers.runAll();

    assertThat(refusals)
        .singleElement(THROWABLE)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("still closing");
    server.delete(GROUP);
    assertThat(server.groups()).isEmpty();
  }

  @Test
  @DisplayName("a node that starts while its server closes fails, and then the log is closed")
  void startDuringClose() {
    StateMachine<Long, Long> machine = new StateMachine<>() {
      @Override
      public Long apply(Entry<Long> entry) {
        return entry.command();
      }

      @Override
      public long lastApplied() {
        server.close();
        assertThat(storage.isClosed()).isFalse();
        return 0;
      }
    };

    assertThatThrownBy(() -> start(machine, CoreObserver.NONE)).hasMessageContaining("is closed");
    assertThat(storage.isClosed()).isTrue();
  }

  @Test
  @DisplayName("the last inputs of a closed node do not bring its group back into the transport")
  void lateUpdate() throws IOException {
    RaftNode<Long, Long> node = start(Entry::command, CoreObserver.NONE);
    workers.runAll();
    assertThat(transport.groups).containsExactly(GROUP);
    transport.tellCluster(GROUP, new ClusterNumber(1, 2));
    node.close();

    assertThat(transport.groups).isEmpty();
  }

  @Test
  @DisplayName("after a failed write, a closed node frees its group")
  void failedWrite() throws IOException {
    RaftNode<Long, Long> node = start(Entry::command, CoreObserver.NONE);
    storage.failWritesWith(new IOException("broken disk"));
    node.campaign();
    workers.runAll();
    assertThat(node.status().stopReason()).contains("broken disk");
    node.close();
    workers.runAll();

    server.delete(GROUP);
    assertThat(server.groups()).isEmpty();
    server.close();
    assertThat(storage.isClosed()).isTrue();
  }
}
