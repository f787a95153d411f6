// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.track;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Indexed;
import io.quorate.NodeStoppedException;
import io.quorate.OverloadedException;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WatchesTest {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final SteppedNode node = new SteppedNode(A).leading();
  private final AtomicInteger looks = new AtomicInteger();

  private Optional<Integer> positionOf(String command) {
    looks.incrementAndGet();
    return Optional.of(node.applied.indexOf(command)).filter(position -> position >= 0);
  }

  private TrackedRequest<Optional<Integer>> watch(String command) {
    return track(command, node.node.readWhen(() -> positionOf(command), MINUTE));
  }

  private void apply(String command) {
    node.propose(command);
    node.workers.pass(MILLISECONDS.toNanos(1));
  }

  @Test
  @DisplayName("a condition runs once for each change, until it holds")
  void waitsForCondition() {
    TrackedRequest<Optional<Integer>> watch = watch("b");
    node.workers.pass(MINUTE.toNanos() / 2);
    apply("a");
    assertThat(watch.future()).isNotDone();
    apply("b");
    apply("c");
    assertThat(watch.result()).contains(1);
    assertThat(looks).hasValue(3);
  }

  @Test
  @DisplayName("the timeout gives an empty value, but only if the condition has run")
  void timeout() {
    TrackedRequest<Optional<Integer>> watch = watch("a");
    node.workers.pass(2 * MINUTE.toNanos());
    assertThat(watch.result()).isEmpty();

    SteppedNode alone = new SteppedNode(A, B, C);
    var blind = track("blind", alone.node.readWhen(() -> Optional.of(1), Duration.ofHours(1)));
    alone.workers.pass(2 * SteppedNode.CONFIG.requestTimeout().toNanos());
    assertThat(blind.failure()).isInstanceOf(ReadTimeoutException.class);
  }

  @Test
  @DisplayName("a condition that throws or returns null fails only its own watch")
  @SuppressWarnings("NullAway")
  void badConditions() {
    var throwing =
        track("throwing", node.node.readWhen(() -> positionOf("a").map(at -> 1 / at), MINUTE));
    var nothing = track("null", node.node.<String>readWhen(() -> null, MINUTE));
    var good = watch("a");
    node.workers.runAll();
    apply("a");
    assertThat(throwing.failure()).isInstanceOf(ArithmeticException.class);
    assertThat(nothing.failure()).hasMessage("the condition has returned null");
    assertThat(good.result()).contains(0);
  }

  @Test
  @DisplayName("a node that closes fails its watches")
  void closing() {
    TrackedRequest<Optional<Integer>> watch = watch("a");
    node.workers.runAll();
    node.node.close();
    node.workers.runAll();
    assertThat(watch.failure()).isInstanceOf(NodeStoppedException.class);
  }

  @Test
  @DisplayName("watches leave memory for commands, and a cancelled one frees its place")
  void memory() {
    SteppedNode small = new SteppedNode(
            SteppedNode.CONFIG.toBuilder()
                .maxCommandBytes(1024)
                .maxPendingBytes(32 * PendingWatch.WEIGHT)
                .build(),
            FaultyStorage.inMemory(),
            A)
        .leading();
    List<CompletableFuture<Optional<String>>> watches = new ArrayList<>();
    for (int i = 0; i < 17; i++) {
      watches.add(small.node.readWhen(Optional::empty, MINUTE));
      small.workers.runAll();
    }
    assertThat(track("last", watches.get(16)).failure()).isInstanceOf(OverloadedException.class);
    var command = small.propose("a");
    watches.get(0).cancel(false);
    var next = small.node.readWhen(Optional::empty, MINUTE);
    small.workers.runAll();
    assertThat(command.result().result()).isEqualTo("a done");
    assertThat(next).isNotDone();
  }

  @Test
  @DisplayName("maxPendingBytes has room for one watch in 512 bytes, as applications have sized it")
  void room() {
    SteppedNode small = new SteppedNode(
            SteppedNode.CONFIG.toBuilder()
                .maxCommandBytes(1024)
                .maxPendingBytes(100 * 512)
                .build(),
            FaultyStorage.inMemory(),
            A)
        .leading();
    List<CompletableFuture<Optional<String>>> watches = new ArrayList<>();
    for (int i = 0; i < 101; i++) {
      watches.add(small.node.readWhen(Optional::empty, MINUTE));
    }
    small.workers.runAll();

    assertThat(watches.subList(0, 100)).noneMatch(CompletableFuture::isDone);
    assertThat(watches.get(100)).isCompletedExceptionally();
  }

  @Test
  @DisplayName("slow conditions get a sixteenth of the time, and all of them get their turn")
  void share() {
    long cost = MICROSECONDS.toNanos(100);
    List<CompletableFuture<Optional<Integer>>> watches = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      watches.add(node.node.readWhen(
          () -> {
            node.workers.stall(cost);
            return positionOf("last");
          },
          MINUTE));
    }
    node.workers.runAll();
    looks.set(0);
    long begin = node.workers.nanoTime();
    for (int i = 0; i < 1000; i++) {
      apply("other");
    }
    assertThat(looks.get() * cost * 15).isBetween(1L, node.workers.nanoTime() - begin);
    apply("last");
    node.workers.pass(MILLISECONDS.toNanos(20));
    assertThat(watches).allMatch(watch -> watch.getNow(Optional.empty()).isPresent());
  }

  @Test
  @DisplayName("a read tells the index of its state")
  void indexed() {
    var command = node.propose("a");
    node.workers.runAll();
    var read = track("read", node.node.readIndexed(node.applied::size, ReadConsistency.LOCAL));
    node.workers.runAll();
    assertThat(read.result())
        .isEqualTo(new Indexed<>(1, command.result().index(), command.result().cursor()));
  }
}
