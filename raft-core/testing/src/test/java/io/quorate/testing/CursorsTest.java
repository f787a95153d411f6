// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.ReadConsistency.LINEARIZABLE;
import static io.quorate.ReadConsistency.after;
import static io.quorate.ReadConsistency.atLeast;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CompactedException;
import io.quorate.Entry;
import io.quorate.HistoryReplacedException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cursors and bare indexes in reads and in the change feed, when indexes are used again. */
class CursorsTest {
  private static final Duration SHORT = Duration.ofMillis(200);

  private static final class Sum implements StateMachine<Long, Long> {
    long value;

    @Override
    public Long apply(Entry<Long> entry) {
      return value += entry.command();
    }

    @Override
    public Capture snapshot() {
      long copy = value;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      value = new DataInputStream(in).readLong();
    }
  }

  private final TestCluster<Long, Long, Sum> cluster = start(1);
  private final NodeId leader = cluster.leader();
  private final List<NodeId> followers =
      cluster.servers().stream().filter(id -> !id.equals(leader)).toList();
  private final NodeId follower = followers.getFirst();

  private static TestCluster<Long, Long, Sum> start(long seed) {
    var policy = SnapshotPolicy.builder().trailingEntries(0).build();
    var config = RaftConfig.builder().snapshots(policy).build();
    return TestCluster.start(3, seed, config, Sum::new, Codec.int64());
  }

  CursorsTest() {
    cluster.propose(0L);
    cluster.settle();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private RaftNode<Long, Long> node() {
    return cluster.node(follower);
  }

  private CompletableFuture<Long> readAfter(String cursor) {
    return node().read(() -> cluster.stateMachine(follower).value, after(cursor));
  }

  private List<Long> commandsAfter(String cursor) {
    return node().changes(cursor).join().entries().stream().map(Entry::command).toList();
  }

  private static void assertReplaced(CompletableFuture<?> request) {
    assertThatThrownBy(request::join).hasCauseInstanceOf(HistoryReplacedException.class);
  }

  private void assertLost(Applied<Long> write) {
    assertReplaced(node().changes(write.cursor()));
    assertReplaced(readAfter(write.cursor()));
    assertReplaced(node().read(() -> 0, after(write)));
  }

  /** Continues with the follower alone, which is down. */
  private void force() {
    cluster.servers().stream().filter(id -> !id.equals(follower)).forEach(cluster::crash);
    cluster.forceConfiguration(follower, List.of(follower));
    cluster.restart(follower);
  }

  private void compactAndRestart() {
    long last = node().snapshot().join().lastIncluded().index();
    cluster.runUntil(() -> node().status().firstIndex() > last);
    cluster.propose(0L);
    cluster.crash(follower);
    cluster.restart(follower);
    cluster.settle();
  }

  @Test
  void writesReadsAndTheFeedHaveTheSameCursorOnAllServers() {
    String cursor = cluster.propose(1L).cursor();
    cluster.settle();
    assertThat(node().changes(Changes.START).join().cursor()).isEqualTo(cursor);
    assertThat(node().readIndexed(() -> 0, LINEARIZABLE).join().cursor()).isEqualTo(cursor);
    long next = node().status().lastApplied() + 1;
    assertThat(node().changes(next, SHORT).join().cursor()).isEqualTo(cursor);

    cluster.propose(2L);
    assertThat(commandsAfter(cursor)).containsExactly(2L);
  }

  @Test
  void aForcedConfigurationKeepsOnlyTheCursorsBeforeIt() {
    Applied<Long> kept = cluster.propose(1L);
    cluster.settle();
    cluster.crash(follower);
    List<Applied<Long>> lost =
        List.of(2L, 3L, 4L, 5L, 6L, 7L).stream().map(cluster::propose).toList();
    force();
    lost.forEach(this::assertLost);

    for (int i = 0; i < 10; i++) {
      cluster.propose(10L);
    }
    lost.forEach(this::assertLost);
    assertThat(commandsAfter(kept.cursor())).hasSize(10);
    Applied<Long> later = cluster.propose(10L);

    // A server remembers the last 64 terms of its compacted entries.
    for (int elections : List.of(0, 65)) {
      for (int i = 0; i < elections; i++) {
        cluster.crash(follower);
        cluster.restart(follower);
        cluster.propose(0L);
      }
      cluster.propose(0L);
      compactAndRestart();
      lost.forEach(this::assertLost);
      assertThat(readAfter(kept.cursor()).join()).isEqualTo(111);
      assertThat(readAfter(later.cursor()).join()).isEqualTo(111);
      assertThatThrownBy(node().changes(kept.cursor())::join)
          .hasCauseExactlyInstanceOf(CompactedException.class);
    }
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void aLostWriteMayHaveTheIndexAndTheTermOfTheForcedEntry(
      boolean isCompacted, boolean isForcedAgain) {
    // The old leader survives with an entry that its successor has replaced.
    cluster.node(leader).transferLeadership(follower).join();
    Applied<Long> kept = cluster.propose(1L);
    cluster.settle();
    long term = node().status().term();
    cluster.isolate(follower);
    var _ = node().propose(2L);
    cluster.advance(SHORT);
    long last = node().status().lastIndex();
    cluster.crash(follower);
    Applied<Long> lost = cluster.propose(3L);
    assertThat(List.of(lost.index(), lost.term())).containsExactly(last + 1, term + 1);

    force();
    cluster.propose(4L);
    if (isForcedAgain) {
      NodeId added = cluster.join();
      cluster.change(change -> change.addVoter(added));
      cluster.crash(added);
      cluster.crash(follower);
      cluster.forceConfiguration(follower, List.of(follower));
      cluster.restart(follower);
      cluster.propose(0L);
    }
    if (isCompacted) {
      compactAndRestart();
    }
    assertLost(lost);
    assertThat(readAfter(kept.cursor()).join()).isEqualTo(7);
  }

  @Test
  void anotherClusterRefusesACursorAlthoughItHasItsIndexAndTerm() {
    Applied<Long> own = cluster.propose(1L);
    try (var other = start(2)) {
      Applied<Long> foreign = other.propose(1L);
      while (foreign.index() < own.index()) {
        foreign = other.propose(1L);
      }
      assertThat(List.of(foreign.index(), foreign.term())).containsExactly(own.index(), own.term());
      assertLost(foreign);
      assertLost(other.propose(1L));
    }
  }

  @Test
  void aFollowerChecksACursorAsSoonAsItHasTheEntry() {
    cluster.isolate(follower);
    Applied<Long> write = cluster.propose(1L);
    var feed = node().changes(new Applied<>(0, write.index(), 9, write.history()).cursor());
    cluster.advance(SHORT);
    cluster.heal();
    assertReplaced(feed);
  }

  @Test
  void aBareIndexFailsOnlyMoreThanOneEntryBeyondTheLog() {
    long last = cluster.propose(1L).index();
    for (NodeId server : cluster.servers()) {
      assertReplaced(cluster.node(server).changes(last + 2));
      assertReplaced(cluster.node(server).read(() -> 0, atLeast(last + 2)));
    }
    var feed = node().changes(last + 1);
    var read = node().read(() -> cluster.stateMachine(follower).value, atLeast(last + 1));
    cluster.advance(SHORT);
    cluster.propose(2L);
    assertThat(feed.join().entries()).map(Entry::command).containsExactly(2L);
    assertThat(read.join()).isEqualTo(3);
  }

  @Test
  void aLaggingFollowerWaits() {
    cluster.settle();
    cluster.isolate(follower);
    List<Applied<Long>> writes =
        List.of(1L, 2L, 3L, 4L).stream().map(cluster::propose).toList();
    Applied<Long> third = writes.get(2);
    var byIndex = node().changes(third.index() + 1);
    var byCursor = node().changes(third.cursor());
    var reads = List.of(
        readAfter(third.cursor()),
        node().read(() -> cluster.stateMachine(follower).value, atLeast(third.index())));
    cluster.advance(SHORT);
    assertThat(List.of(byIndex, byCursor, reads.get(0), reads.get(1)))
        .noneMatch(CompletableFuture::isDone);

    cluster.heal();
    assertThat(byIndex.join()).isEqualTo(byCursor.join());
    assertThat(byCursor.join().entries()).map(Entry::command).containsExactly(4L);
    assertThat(reads).allMatch(read -> read.join() >= 6);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "12", "0:-1:", "0:1:a/0/1", "0:99999999999999999999:", "0:1:\n"})
  void otherTextsAreNoCursors(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> after(text));
    assertThatIllegalArgumentException().isThrownBy(() -> node().changes(text).join());
  }
}
