// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.Entry;
import io.quorate.OverloadedException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.core.api.Effect;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.runtime.SteppedServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The groups of a server share one budget. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ServerMemoryTest {
  private static final long MEMORY = 1 << 20;
  private static final long QUARTER = MEMORY / 4;
  private static final String COMMAND = "x".repeat(8 << 10);

  private final SteppedServer server = new SteppedServer(MEMORY);

  ServerMemoryTest() throws IOException {}

  /** Proposes commands until the node refuses one, and returns the refusal. */
  private static Throwable flood(RaftNode<String, String> node) {
    for (long sent = 0; sent < MEMORY; sent += COMMAND.length()) {
      CompletableFuture<?> next = node.propose(COMMAND);
      if (next.isDone()) {
        return catchThrowable(next::get);
      }
    }
    throw new AssertionError("the node refuses nothing");
  }

  /** Lets b lead a group of which it has just learned, and send an entry that is not committed. */
  private void receive(long group, long index) {
    server.transport.deliver(append(
        group, index - 1, 0, new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8(COMMAND))));
  }

  private static AppendEntries append(long group, long previous, long commit, LogEntry... entries) {
    return new AppendEntries(
        new LogId(new GroupId(group), Fork.NONE),
        B,
        A,
        1,
        1,
        previous == 0 ? EntryId.NONE : new EntryId(previous, 1),
        List.of(entries),
        commit,
        0);
  }

  /** Commits the entries of a group, and returns whether it has to read them from the disk. */
  private boolean isLoaded(long group, long entries) {
    server.effects.clear();
    server.transport.deliver(append(group, entries, entries));
    server.workers.runAll();
    return server.effects.stream().anyMatch(Effect.LoadEntries.class::isInstance);
  }

  /** Starts a follower that stores four entries. */
  private RaftNode<String, String> follow(long group) throws IOException {
    RaftNode<String, String> node = server.start(group, Entry::command, A, B, C);
    for (long index = 1; index <= 4; index++) {
      receive(group, index);
      server.workers.runAll();
    }
    return node;
  }

  @Test
  @DisplayName("a busy group keeps its newest entries in memory, and an idle one none")
  void idleGroup() throws IOException {
    RaftNode<String, String> idle = follow(1);
    server.workers.pass(2 * NodeMemory.IDLE_NANOS);
    follow(2);

    assertThat(isLoaded(2, 4)).isFalse();
    assertThat(isLoaded(1, 4)).isTrue();
    assertThat(idle.status().lastApplied()).isEqualTo(4);
  }

  @Test
  @DisplayName("a group that must load committed entries has its share for the second read")
  void loadingGroup() throws IOException {
    RaftNode<String, String> idle = follow(1);
    server.workers.pass(2 * NodeMemory.IDLE_NANOS);

    assertThat(isLoaded(1, 4)).isTrue();

    assertThat(server.effects).filteredOn(Effect.LoadEntries.class::isInstance).hasSize(2);
    assertThat(idle.status().lastApplied()).isEqualTo(4);
  }

  @Test
  @DisplayName("the caches shrink when more groups are busy, and grow when the others have ended")
  void manyBusyGroups() throws IOException {
    for (long group = 1; group <= 8; group++) {
      follow(group);
    }
    assertThat(isLoaded(1, 4)).isTrue();

    for (long group = 1; group <= 8; group++) {
      server.runtime.delete(new GroupId(group));
    }
    follow(9);
    assertThat(isLoaded(9, 4)).isFalse();
  }

  @Test
  @DisplayName("the requests of all groups have one limit, and groups without a leader leave room")
  void requests() throws IOException {
    RaftNode<String, String> healthy = server.lead(0, Entry::command);
    for (long group = 1; group <= 3; group++) {
      assertThat(flood(server.start(group, Entry::command, A, B, C)))
          .hasCauseInstanceOf(OverloadedException.class)
          .hasMessageContaining("RaftServer.Builder.memoryBytes");
    }
    assertThat(server.runtime.metrics().pendingBytes()).isBetween(QUARTER / 2, QUARTER);

    CompletableFuture<?> command = healthy.propose(COMMAND);
    server.workers.runAll();
    assertThat(command).isCompleted();
  }

  @Test
  @DisplayName("while the log is behind, no group accepts entries or commands")
  void hangingDisk() throws IOException {
    RaftNode<String, String> leader = server.lead(0, Entry::command);
    List<RaftNode<String, String>> followers = new ArrayList<>();
    for (long group = 1; group <= 8; group++) {
      followers.add(server.start(group, Entry::command, A, B, C));
    }
    for (long group = 1; group <= 8; group++) {
      for (long index = 1; index <= 16; index++) {
        receive(group, index);
        server.workers.run("loop " + group);
      }
    }
    long stored =
        followers.stream().mapToLong(node -> node.status().lastIndex()).sum();
    assertThat(stored).isEqualTo(QUARTER / COMMAND.length());
    assertThat(leader.propose("x")).isCompletedExceptionally();

    server.workers.runAll();
    CompletableFuture<?> command = leader.propose("x");
    server.workers.runAll();
    assertThat(command).isCompleted();
  }

  @Test
  @DisplayName("a group that has ended frees its bytes once, even if its requests end later")
  void endedGroup() {
    SharedBudget shared = new SharedBudget(800);
    ByteBudget ended = new ByteBudget(10_000, shared);
    ByteBudget other = new ByteBudget(10_000, shared);
    assertThat(ended.take(600)).isTrue();
    assertThat(other.take(100)).isTrue();
    assertThat(other.take(100)).isFalse();

    ended.leave();
    ended.leave();
    ended.giveBack(200);
    assertThat(ended.taken()).isEqualTo(400);
    assertThat(other.take(500)).isTrue();
    assertThat(other.take(1)).isFalse();
  }

  @Test
  @DisplayName("each group keeps an equal part of the last eighth")
  void ownPart() {
    SharedBudget shared = new SharedBudget(800);
    ByteBudget greedy = new ByteBudget(10_000, shared);
    ByteBudget modest = new ByteBudget(10_000, shared);
    assertThat(greedy.take(5000)).isTrue();

    assertThat(modest.take(25)).isTrue();
    assertThat(modest.take(25)).isTrue();
    assertThat(modest.take(1)).isFalse();
  }

  @Test
  @DisplayName("the builder refuses a budget that is too small")
  void tooSmall() {
    assertThatThrownBy(() -> RaftServer.builder().memoryBytes(1000))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("memoryBytes is 1000, must be at least 1048576");
  }
}
