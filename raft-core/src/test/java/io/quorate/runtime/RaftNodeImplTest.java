// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.NodeStoppedException;
import io.quorate.NotLeaderException;
import io.quorate.OutcomeUnknownException;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.ReadTimeoutException;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Refused;
import io.quorate.message.types.FollowerReport;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ReadIndex;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.runtime.remote.ServedNode;
import io.quorate.runtime.start.StartMode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a whole node step by step. Checks which outcomes its users get, and when they get them. */
@Tag("slow")
class RaftNodeImplTest {
  private static final String[] WORKERS = {"loop", "log-writer", "apply", "events", "log-reader"};

  private static LogEntry entry(long index, long term) {
    return new LogEntry(index, term, EntryKind.COMMAND, Bytes.utf8("x" + index));
  }

  @Test
  @DisplayName("a proposal ends with its result after it is committed and applied")
  void proposes() {
    SteppedNode node = new SteppedNode(A).leading();
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    node.workers.runAll();

    assertThat(proposal.result())
        .extracting(Applied::result, Applied::index, Applied::term)
        .containsExactly("x done", 3L, 1L);
    assertThat(node.read().name()).isEqualTo("a read");
    assertThat(node.applied).containsExactly("x");
  }

  @Test
  @DisplayName("a node ignores a message for another node")
  void messageForAnother() {
    SteppedNode node = new SteppedNode(A).leading();
    node.transport.deliver(new ReadIndex(LogId.FIRST, B, C, 9, 1, 0));
    node.workers.runAll();
    TrackedRequest<Integer> read = node.read();
    node.workers.runAll();

    assertThat(read.result()).isZero();
  }

  @Test
  @DisplayName("a read sees every command that had ended before the read began")
  void reads() {
    SteppedNode node = new SteppedNode(A, B, C).leading();
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    while (!proposal.future().isDone()) {
      node.workers.runAll();
      node.acknowledge();
    }
    node.workers.runAll();
    node.transport.takeSent();
    TrackedRequest<Integer> read = node.read();
    node.workers.runAll();
    assertThat(read.future()).as("read before a majority confirms it").isNotDone();
    node.acknowledge();
    node.workers.runAll();

    assertThat(read.result()).isEqualTo(1);
  }

  @Test
  @DisplayName("a leader refuses an impossible membership change and continues")
  void impossibleChange() {
    SteppedNode node = new SteppedNode(A).leading();

    assertThatThrownBy(() -> node.node.change(change -> change.address(A, "x".repeat(256))))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> node.node.change(change -> change.priority(A, -1)))
        .isInstanceOf(IllegalArgumentException.class);
    node.workers.runAll();
    assertThat(node.node.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("all requests end at their deadline, and the outcome of a proposal is then unknown")
  void deadlines() {
    RaftConfig hasty = CONFIG.toBuilder().requestTimeout(Duration.ofMillis(500)).build();
    SteppedNode node = new SteppedNode(hasty, FaultyStorage.inMemory(), A, B, C).leading();
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    TrackedRequest<Integer> read = node.read();
    node.workers.pass(Duration.ofMillis(500).toNanos() - 1);
    assertThat(read.future()).isNotDone();
    assertThat(proposal.future()).isNotDone();
    node.workers.pass(Duration.ofMillis(50).toNanos());

    assertThat(read.failure()).isInstanceOf(ReadTimeoutException.class);
    assertThat(proposal.failure()).isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  @DisplayName(
      "a deposed leader proposes a command again if the next one has replaced it (C10, R21)")
  void deposed() {
    SteppedNode node = new SteppedNode(A, B, C).leading();
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    node.workers.runAll();
    long term = node.node.status().term();
    node.append(
        B, term + 1, EntryId.NONE, 2, entry(1, term + 1), entry(2, term + 1), entry(3, term + 1));
    node.workers.runAll();

    assertThat(node.node.status().role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(node.applied).containsExactly("x1", "x2");
    assertThat(node.transport.takeSent())
        .filteredOn(Propose.class::isInstance)
        .singleElement()
        .returns(B, Message::to);
    assertThat(proposal.future()).isNotDone();
  }

  @Test
  @DisplayName("a query that throws fails its read and nothing else")
  void throwingQuery() {
    SteppedNode node = new SteppedNode(A).leading();
    TrackedRequest<Object> read = SteppedNode.track("a read", node.node.read(() -> {
      throw new IllegalStateException("cannot");
    }));
    TrackedRequest<Integer> next = node.read();
    node.workers.runAll();

    assertThat(read.failure()).isInstanceOf(IllegalStateException.class);
    assertThat(next.result()).isZero();
  }

  @Test
  @DisplayName("if too many bytes wait, a proposal is refused immediately and never applied (A6)")
  void overloaded() {
    RaftConfig small =
        CONFIG.toBuilder().maxPendingBytes(300).maxCommandBytes(100).build();
    SteppedNode node = new SteppedNode(small, FaultyStorage.inMemory(), A).leading();
    TrackedRequest<Applied<String>> first = node.propose("x1");
    TrackedRequest<Applied<String>> second = node.propose("x2");
    TrackedRequest<Applied<String>> third = node.propose("x3");

    assertThat(third.failure()).isInstanceOf(OverloadedException.class);
    node.workers.runAll();
    assertThat(first.future()).isCompleted();
    assertThat(second.future()).isCompleted();
    TrackedRequest<Applied<String>> fourth = node.propose("x4");
    node.workers.runAll();
    assertThat(fourth.future()).isCompleted();
    assertThat(node.applied).containsExactly("x1", "x2", "x4");
  }

  @Test
  @DisplayName("a request can have an endless timeout")
  void endlessTimeout() {
    SteppedNode node = new SteppedNode(A).leading();
    CompletableFuture<Applied<String>> waiting =
        node.node.propose("x", Duration.ofSeconds(Long.MAX_VALUE));
    node.workers.runAll();

    assertThat(waiting).isCompleted();
  }

  @Test
  @DisplayName("a follower accepts an entry above the limit, or its log could not continue (R16)")
  void largeEntry() {
    RaftConfig small = CONFIG.toBuilder()
        .maxBatchBytes(100)
        .maxInflightBytes(100)
        .maxCommandBytes(10_000)
        .build();
    SteppedNode node = new SteppedNode(small, FaultyStorage.inMemory(), A, B, C);
    node.append(
        B, 1, EntryId.NONE, 0, new LogEntry(1, 1, EntryKind.COMMAND, Bytes.wrap(new byte[9_000])));
    node.workers.runAll();

    assertThat(node.takeAcknowledged()).containsExactly(1L);
  }

  @Test
  @DisplayName("a node stops if it cannot read its log (F9)")
  void unreadableLog() {
    FaultyStorage storage = FaultyStorage.holding(
        ClusterConfiguration.ofVoters(List.of(A, B, C)),
        new HardState(1, null, 2),
        List.of(entry(1, 1), entry(2, 1)));
    storage.failReadsWith(new IOException("bad sector"));
    SteppedNode node = new SteppedNode(CONFIG, storage, new StartMode.Restart(), null);
    node.workers.runAll();

    assertThat(node.node.status().stopReason()).contains("bad sector");
  }

  @Test
  @DisplayName("a deposed leader ignores entries that it had loaded for a follower (R30)")
  void loadAfterTruncation() {
    FaultyStorage storage = FaultyStorage.holding(
        ClusterConfiguration.ofVoters(List.of(A, B, C)),
        new HardState(1, null, 0),
        List.of(entry(1, 1), entry(2, 1), entry(3, 1)));
    SteppedNode node = new SteppedNode(CONFIG, storage, new StartMode.Restart(), null).leading();
    long term = node.node.status().term();
    node.transport.deliver(new AppendEntriesResponse(
        LogId.FIRST,
        B,
        A,
        term,
        1,
        0,
        new Refused(new EntryId(3, 1), EntryId.NONE),
        0,
        FollowerReport.NONE));
    node.workers.run("loop");
    // The reader is slow. In the meantime, another leader has overwritten the entries to read.
    node.append(C, term + 1, EntryId.NONE, 0, entry(1, term + 1));
    node.workers.run("loop");
    node.workers.run("log-writer");
    node.workers.run("log-reader");
    node.workers.runAll();

    assertThat(node.node.status().stopReason()).isNull();
    assertThat(node.node.status().role()).isEqualTo(RaftRole.FOLLOWER);
  }

  @Test
  @DisplayName("a failed loop stops the node and ends all earlier and later requests")
  void failedLoop() {
    SteppedNode node = new SteppedNode(A, B, C).leading();
    node.acknowledge();
    node.workers.runAll();
    TrackedRequest<Integer> earlier = node.read();
    node.workers.runAll();
    node.failLoopWith(new OutOfMemoryError("Java heap space"));
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    node.workers.runAll();
    TrackedRequest<Applied<String>> later = node.propose("y");
    node.workers.runAll();

    assertThat(node.node.status().role()).isEqualTo(RaftRole.STOPPED);
    assertThat(node.node.status().stopReason()).contains("Java heap space");
    assertThat(proposal.failure())
        .as("failure of a proposal that the core had taken")
        .isInstanceOf(OutcomeUnknownException.class);
    assertThat(earlier.failure()).isInstanceOf(NodeStoppedException.class);
    assertThat(later.failure()).isInstanceOf(NodeStoppedException.class);
  }

  @Test
  @DisplayName("all requests end even if memory is exhausted again during the stop")
  void failedLoopWithoutMemory() {
    for (int posts = 0; posts < 12; posts++) {
      SteppedNode node = new SteppedNode(A, B, C).leading();
      node.acknowledge();
      node.workers.runAll();
      List<TrackedRequest<?>> requests = new ArrayList<>();
      for (int i = 0; i < 5; i++) {
        requests.add(node.read());
        requests.add(node.propose("x" + i));
      }
      node.workers.run("loop");
      node.failLoopWith(new OutOfMemoryError("Java heap space"));
      requests.add(node.propose("y"));
      node.workers.exhaustMemoryAfter(posts);
      node.workers.runAll();

      assertThat(requests)
          .as("after %d posts", posts)
          .allMatch(request -> request.future().isDone());
      assertThat(node.failures).as("after %d posts", posts).hasSize(1);
    }
  }

  @Test
  @DisplayName("a callback with an unreadable exception harms no other callback")
  void unprintableCallback() {
    SteppedNode node = new SteppedNode(A).leading();
    CompletableFuture<Applied<String>> proposal = node.node.propose("x");
    CompletableFuture<Void> first = proposal.thenRun(() -> {});
    CompletableFuture<?> _ = proposal.thenRun(() -> {
      throw new IllegalStateException() {
        private static final long serialVersionUID = 1;

        @Override
        public String getMessage() {
          throw new IllegalStateException("no message");
        }
      };
    });
    node.workers.runAll();

    // Callbacks are called in reverse order.
    assertThat(first).isCompleted();
    assertThat(node.node.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("if the transport throws, a node continues as if messages were lost")
  void throwingTransport() {
    SteppedNode node = new SteppedNode(A, B, C).leading();
    node.acknowledge();
    node.workers.runAll();
    node.transport.failWith(new OutOfMemoryError("direct buffers"));
    TrackedRequest<Applied<String>> proposal = node.propose("x");
    node.workers.runAll();
    node.acknowledge();
    node.workers.runAll();

    assertThat(proposal.result().result()).isEqualTo("x done");
    assertThat(node.node.status().role()).isEqualTo(RaftRole.LEADER);
  }

  @ParameterizedTest
  @DisplayName("if a node closes at any moment, each request gets one true outcome (A5)")
  @ValueSource(ints = {1, 3})
  void closedAtAnyMoment(int voters) {
    for (int seed = 0; seed < 150; seed++) {
      SteppedNode node = voters == 1 ? new SteppedNode(A) : new SteppedNode(A, B, C);
      node.leading();
      SplittableRandom random = new SplittableRandom(seed);
      List<TrackedRequest<?>> requests = new ArrayList<>();
      int steps = random.nextInt(40);
      for (int i = 0; i < steps; i++) {
        switch (random.nextInt(8)) {
          case 0, 1 -> requests.add(node.propose("p" + i));
          case 2 -> requests.add(node.read());
          case 3 -> node.acknowledge();
          case 4 -> node.workers.pass(random.nextInt(300) * 1_000_000L);
          default -> node.workers.run(WORKERS[random.nextInt(WORKERS.length)]);
        }
      }
      node.node.close();
      requests.add(node.propose("after the end"));
      requests.add(node.read());
      node.node.close();

      for (TrackedRequest<?> request : requests) {
        String context = "seed " + seed + ": " + request.name();
        assertThat(request.outcomes()).as(context).hasValue(1);
        if (request.isNeverApplied()) {
          assertThat(node.applied).as(context).doesNotContain(request.name());
          assertThat(node.storage.batches().stream()
                  .flatMap(List::stream)
                  .flatMap(write -> write.entries().stream()))
              .as(context)
              .noneMatch(entry -> entry.payload().toUtf8().equals(request.name()));
          assertThat(request.failure())
              .isInstanceOfAny(
                  NodeStoppedException.class, NotLeaderException.class, ReadTimeoutException.class);
        }
        if (request.failure() == null && !request.name().equals("a read")) {
          assertThat(node.applied).as(context).contains(request.name());
        }
      }
      assertThat(node.transport.isClosed()).isTrue();
      assertThat(node.storage.isClosed()).isTrue();
    }
  }

  @Test
  @DisplayName("a first start with data fails, and so does a restart without data")
  void startMode() {
    FaultyStorage used = FaultyStorage.holding(
        ClusterConfiguration.ofVoters(List.of(A)), new HardState(1, A, 0), List.of());
    assertThatThrownBy(() -> new SteppedNode(CONFIG, used, A))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> new SteppedNode(CONFIG, used, new StartMode.Join(), null))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(
            () -> new SteppedNode(CONFIG, FaultyStorage.inMemory(), new StartMode.Restart(), null))
        .isInstanceOf(IllegalStateException.class);
    assertThatThrownBy(() -> new SteppedNode(CONFIG, FaultyStorage.inMemory(), B, C))
        .isInstanceOf(IllegalArgumentException.class);
    assertThat(used.isClosed()).isTrue();
  }

  @Test
  @DisplayName("a server that stops while it forces a configuration does not know the outcome")
  void stopsWhileItForces() {
    SteppedNode node = new SteppedNode(A, B, C, NodeId.of("d"), NodeId.of("e"));
    ServedNode<String, String> server = node.served();
    node.workers.pass(6 * CONFIG.electionTimeout().toNanos()); // No other server answers.
    EntryId last = server.core().forkPoint().last();
    CompletableFuture<ClusterConfiguration> forced =
        server.admission().forceConfiguration(last, List.of(A, B), List.of(B));
    node.workers.runAll();
    assertThat(node.node.status().configuration().voters()).containsExactlyInAnyOrder(A, B);

    node.node.close();
    assertThat(forced)
        .isCompletedExceptionally()
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withCauseInstanceOf(OutcomeUnknownException.class)
        .withMessageContaining("[a, b] may be the only members now");
  }

  @Test
  @DisplayName("the status of a closed leader says that it has stopped (A4)")
  void closedLeader() {
    SteppedNode node = new SteppedNode(A).leading();
    node.node.close();
    assertThat(node.node.status().role()).isEqualTo(RaftRole.STOPPED);
    assertThat(node.node.status().stopReason()).isEqualTo("closed");
  }
}
