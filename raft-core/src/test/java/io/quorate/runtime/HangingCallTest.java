// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.GroupId;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Nodes that are closed while a call of their state machine hangs. The test goes on inside the
 * call, so the call cannot end.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HangingCallTest {
  private final MemoryDisk disk = new MemoryDisk();
  private final SteppedServer server = new SteppedServer(MemoryLogStorage.open(disk), 1 << 20);
  private final List<@Nullable Throwable> outcomes = new ArrayList<>();

  HangingCallTest() throws IOException {}

  private static StateMachine<String, String> running(Runnable duringApply) {
    return entry -> {
      duringApply.run();
      return "";
    };
  }

  private void propose(RaftNode<String, String> node) {
    var _ = node.propose("x");
    server.workers.runAll();
  }

  @Test
  @DisplayName(
      "a server waits ten seconds for all calls together, and keeps its log until they end")
  void oneDeadline() throws IOException {
    List<Duration> waited = new ArrayList<>();
    RaftNode<String, String> inner = server.lead(1, running(() -> {
      long begun = server.workers.nanoTime();
      server.runtime.close();
      server.runtime.close();
      waited.add(Duration.ofNanos(server.workers.nanoTime() - begun));
      outcomes.add(catchThrowable(() -> MemoryLogStorage.open(disk)));
    }));
    RaftNode<String, String> middle = server.lead(2, running(() -> propose(inner)));
    propose(server.lead(3, running(() -> propose(middle))));

    assertThat(waited).containsExactly(Duration.ofSeconds(10));
    assertThat(outcomes).singleElement().isInstanceOf(IOException.class);
    MemoryLogStorage.open(disk).close();
  }

  @Test
  @DisplayName("a second close() of a leader waits no longer than the first one")
  void secondClose() throws IOException {
    List<RaftNode<?, ?>> nodes = new ArrayList<>();
    List<Long> returnedAt = new ArrayList<>();
    long later = Duration.ofSeconds(5).toNanos();
    Workers.Worker<String> otherThread = server.workers.worker("application");
    otherThread.start(
        tasks -> {
          if (!tasks.isEmpty()) {
            return later;
          }
          nodes.get(0).close();
          returnedAt.add(server.workers.nanoTime());
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> outcomes.add(failure));
    otherThread.post("close later");
    RaftNode<String, String> node = server.lead(1, running(() -> nodes.get(0).close()));
    nodes.add(node);
    propose(node);

    assertThat(outcomes).isEmpty();
    assertThat(returnedAt).containsExactly(Duration.ofSeconds(10).toNanos());
  }

  @Test
  @DisplayName("a group cannot start again until the call ends")
  void noRestart() throws IOException {
    List<RaftNode<?, ?>> nodes = new ArrayList<>();
    RaftNode<String, String> node = server.lead(1, running(() -> {
      nodes.get(0).close();
      outcomes.add(catchThrowable(() -> server.start(1, Entry::command, new StartMode.Restart())));
    }));
    nodes.add(node);
    propose(node);

    assertThat(outcomes)
        .singleElement(THROWABLE)
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("a call of its state machine has not returned");
    assertThat(server.start(1, Entry::command, new StartMode.Restart()).status().lastIndex())
        .isEqualTo(node.status().lastIndex());
  }

  @Test
  @DisplayName("a call that does not hang still gives a committed command its result")
  void quickCall() throws IOException {
    RaftNode<String, String> node = server.lead(1, Entry::command);
    CompletableFuture<?> command = node.propose("x");
    while (server.workers.run("loop 1") || server.workers.run("log-writer")) {}
    server.runtime.delete(new GroupId(1));

    assertThat(command).isCompleted();
  }

  @Test
  @DisplayName("the data of a group can be deleted although its call hangs")
  void delete() throws IOException {
    propose(server.lead(1, running(() -> {
      outcomes.add(catchThrowable(() -> server.runtime.delete(new GroupId(1))));
    })));

    assertThat(outcomes).singleElement().isNull();
    assertThat(server.runtime.groups()).isEmpty();
  }
}
