// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static io.quorate.structures.state.Command.NO_FENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.testing.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The state machine wakes the watches whose answers change, and leaves the others alone. */
class WatchKeysTest {
  private static final LockName LOCK = new LockName(false, "a");
  private static final MapKey KEY = new MapKey("m", "k");

  private final TestCluster<Command, Result, StructuresMachine> cluster =
      TestCluster.start(1, 1, () -> new StructuresMachine(null), Formats.COMMANDS);
  private final AtomicInteger looks = new AtomicInteger();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aHandOverRunsNoConditionOfOtherKeys() {
    for (int i = 0; i < 100; i++) {
      var _ = watch(new Question.Lookup(new MapKey("m", "other" + i)));
      var _ = watch(new Question.Holder(new LockName(false, "other" + i)));
      var _ = watch(new Question.ClaimState(new ClaimId(1_000_000, i)));
    }
    var _ = watch(new Question.Changes("m", "other", 0));
    looks.set(0);
    cluster.propose(acquire(1));
    cluster.propose(acquire(2));
    cluster.propose(new Command.Release(new ClaimId(1, 1)));
    cluster.propose(write(KEY, Bytes.utf8("v"), 0));
    cluster.advance(Duration.ofSeconds(1));
    assertThat(looks).hasValue(0);
  }

  @Test
  void eachChangeWakesItsWatches() {
    Question holder = new Question.Holder(LOCK);
    Question second = new Question.ClaimState(new ClaimId(1, 2));
    Question third = new Question.ClaimState(new ClaimId(1, 3));
    requireWoken(acquire(1), holder);
    requireWoken(acquire(2), second);
    requireWoken(acquire(3), third);
    requireWoken(new Command.Cancel(1, List.of(3L)), third);
    requireWoken(new Command.Release(new ClaimId(1, 1)), holder, second);
    requireWoken(new Command.Release(new ClaimId(1, 2)), holder, second);

    MapKey neighbour = IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> new MapKey("m", "n" + i))
        .filter(key -> Maps.slotOf(key) == Maps.slotOf(KEY))
        .findFirst()
        .orElseThrow();
    requireWoken(write(KEY, Bytes.utf8("v"), 0), new Question.Lookup(KEY));
    requireWoken(write(KEY, null, 0), new Question.Lookup(KEY), new Question.Lookup(neighbour));
    cluster.propose(write(KEY, Bytes.utf8("v"), 2000));
    cluster.await(watch(new Question.Lookup(KEY)));
  }

  @Test
  void aWriteWakesEachPrefixOfItsKey() {
    requireWoken(
        write(new MapKey("m", "a/b"), Bytes.utf8("v"), 0),
        Stream.of("", "a", "a/", "a/b")
            .map(prefix -> new Question.Changes("m", prefix, 0))
            .toArray(Question[]::new));
  }

  @Test
  void aQuietPrefixMovesItsCursorBeforeTheJournalForgetsIt() {
    var quiet = watch(new Question.Changes("m", "quiet", 0));
    cluster.propose(write(KEY, Bytes.utf8("v"), 0));
    assertThat(quiet).isNotDone();
    Command elsewhere = write(new MapKey("busy", "x".repeat(1024)), Bytes.EMPTY, 0);
    for (int i = 0; i < ChangeJournal.MAX_BYTES / 4 / 1024; i++) {
      var _ = cluster.node(cluster.leader()).propose(elsewhere);
    }
    assertThat(cluster.await(quiet).orElseThrow().isYes()).isTrue();
  }

  private void requireWoken(Command command, Question... questions) {
    List<CompletableFuture<?>> watches = new ArrayList<>();
    for (Question question : questions) {
      watches.add(watch(question));
    }
    cluster.propose(command);
    watches.forEach(cluster::await);
  }

  private CompletableFuture<Optional<Result>> watch(Question question) {
    Question.Watch watch = new Question.Watch(
        question, cluster.read(state -> state.answer(question).number()));
    StructuresMachine machine = cluster.stateMachine(cluster.leader());
    int before = looks.get();
    var change = cluster
        .node(cluster.leader())
        .readWhen(
            () -> {
              looks.incrementAndGet();
              return machine.answerIfChanged(watch);
            },
            Duration.ofHours(1));
    cluster.runUntil(() -> looks.get() > before);
    return change;
  }

  private static Command acquire(long number) {
    return new Command.Acquire(new ClaimId(1, number), LOCK, 3_600_000, true, "");
  }

  private static Command write(MapKey key, Bytes value, long ttlMillis) {
    return new Command.Write(key, Condition.ALWAYS, value, ttlMillis, false, NO_FENCE);
  }
}
