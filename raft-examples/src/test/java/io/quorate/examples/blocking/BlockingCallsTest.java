// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.blocking;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.OutcomeUnknownException;
import io.quorate.RaftNode;
import io.quorate.examples.blocking.Tally.Add;
import io.quorate.examples.blocking.Tally.Added;
import io.quorate.examples.blocking.Tally.AtLeast;
import io.quorate.examples.blocking.Tally.RunHook;
import io.quorate.examples.blocking.Tally.Sum;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.json.BlockingCaller;
import io.quorate.json.Caller;
import io.quorate.json.RefusedException;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Where a blocking caller may wait, and what an interrupt does. */
@Tag("slow")
class BlockingCallsTest {
  enum Route {
    NODE,
    CLIENT
  }

  private final CompletableFuture<Boolean> mayApply = new CompletableFuture<>();

  private TallyCluster cluster;
  private RaftNode<TypedCommand<Tally, ?>, Bytes> node;

  @BeforeEach
  void start(@TempDir Path data) throws IOException, InterruptedException {
    cluster = new TallyCluster(1, Steady.ALONE, data);
    node = cluster.nodes().getFirst();
    node.awaitReady();
  }

  @AfterEach
  void close() {
    mayApply.complete(true);
    cluster.close();
    Tally.hook = () -> {};
  }

  private Caller<Tally> caller(Route route) {
    return switch (route) {
      case NODE -> cluster.callerOn(node);
      case CLIENT -> cluster.remoteCaller();
    };
  }

  /** Returns a command that runs until the test completes {@link #mayApply}. */
  private CompletableFuture<Long> holdApply(Route route) {
    var isApplying = new CompletableFuture<Boolean>();
    Tally.hook = () -> {
      isApplying.complete(true);
      mayApply.join();
    };
    var held = caller(route).call(new RunHook());
    Await.until(node, isApplying::isDone);
    return held;
  }

  private static List<Throwable> failuresOfAllMethods(BlockingCaller<Tally> tally) {
    return List.of(
        catchThrowable(() -> tally.call(new Add(100))),
        catchThrowable(() -> tally.callOnce("key", new Add(100))),
        catchThrowable(() -> tally.query(new Sum())),
        catchThrowable(() -> tally.watchUntilPresent(new AtLeast(0), Await.LIMIT)));
  }

  private void assertRefusedAndNotSent(List<Throwable> failures, Route route) {
    assertThat(failures)
        .hasSize(4)
        .allSatisfy(failure -> assertThat(failure)
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContaining("might never end"));
    // A node and a client keep the order of their commands.
    assertThat(caller(route).blocking().call(new Add(1))).isOne();
  }

  @ParameterizedTest
  @EnumSource
  void aRefusalHasTheStackTraceOfItsCaller(Route route) {
    assertThatThrownBy(() -> caller(route).blocking().call(new Add(-1)))
        .isInstanceOf(RefusedException.class)
        .hasMessage("negative")
        .hasStackTraceContaining("BlockingCallsTest.aRefusalHasTheStackTraceOfItsCaller");
  }

  @ParameterizedTest
  @EnumSource
  void aCommandCannotWait(Route route) {
    List<Throwable> failures = new CopyOnWriteArrayList<>();
    BlockingCaller<Tally> tally = caller(route).blocking();
    Tally.hook = () -> failures.addAll(failuresOfAllMethods(tally));
    tally.call(new RunHook());
    assertRefusedAndNotSent(failures, route);
  }

  @ParameterizedTest
  @EnumSource
  void theCallbackOfANodeCannotWait(Route route) {
    assertCallbackCannotWait(Route.NODE, route);
  }

  @ParameterizedTest
  @EnumSource
  void theCallbackOfAClientCannotWait(Route route) {
    assertCallbackCannotWait(Route.CLIENT, route);
  }

  private void assertCallbackCannotWait(Route ofCallback, Route route) {
    var failures =
        holdApply(ofCallback).thenApply(_ -> failuresOfAllMethods(caller(route).blocking()));
    mayApply.complete(true);
    assertRefusedAndNotSent(failures.join(), route);
  }

  @Test
  void aLeaderServiceMayWait() {
    BlockingCaller<Tally> tally = caller(Route.NODE).blocking();
    List<Long> sums = new CopyOnWriteArrayList<>();
    var service = node.whileLeader(leadership -> {
      sums.add(tally.withLeadership(leadership).call(new Add(1)));
      return () -> sums.add(tally.call(new Add(2)));
    });
    Await.until(node, () -> sums.size() == 1);
    service.close();
    Await.until(node, () -> sums.size() == 2);
    assertThat(sums).containsExactly(1L, 3L);
  }

  @ParameterizedTest
  @EnumSource
  void theListenersOfFollowMayWait(Route route) {
    BlockingCaller<Tally> tally = caller(route).blocking();
    List<Long> sums = new CopyOnWriteArrayList<>();
    var following = caller(route)
        .follow(
            new Sum(),
            Added.class,
            _ -> sums.add(tally.call(new Add(5))),
            added -> sums.add(added.count() + tally.query(new Sum())));
    Await.until(node, () -> sums.size() == 2 || following.isDone());
    assertThat(following).isNotDone();
    assertThat(sums).containsExactly(5L, 10L);
    following.cancel(false);
  }

  /** Interrupts a call once it waits, and returns what it has thrown. */
  private static Throwable interrupted(ThrowingCallable call) throws Exception {
    FutureTask<Throwable> task = new FutureTask<>(() -> {
      Throwable failure = catchThrowable(call);
      assertThat(Thread.currentThread().isInterrupted()).isTrue();
      return failure;
    });
    Thread thread = Thread.startVirtualThread(task);
    Await.until(() -> task.isDone()
        || Stream.of(thread.getStackTrace())
            .anyMatch(frame -> frame.getClassName().endsWith(".Waits")));
    thread.interrupt();
    return task.get();
  }

  @ParameterizedTest
  @EnumSource
  void anInterruptedCommandHasAnUnknownOutcome(Route route) throws Exception {
    BlockingCaller<Tally> tally = caller(route).blocking();
    var _ = holdApply(route);
    assertThat(interrupted(() -> tally.callOnce("key", new Add(5))))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasStackTraceContaining("BlockingCaller.callOnce");
    mayApply.complete(true);
    assertThat(tally.callOnce("key", new Add(5))).isEqualTo(5);
    assertThat(tally.query(new Sum())).isEqualTo(5);
  }

  @ParameterizedTest
  @EnumSource
  void anInterruptCancelsAQueryAndAWatch(Route route) throws Exception {
    BlockingCaller<Tally> tally = caller(route).blocking();
    assertThat(interrupted(() -> tally.watchUntilPresent(new AtLeast(1), Duration.ofHours(1))))
        .isInstanceOf(CancellationException.class);
    var _ = holdApply(route);
    assertThat(interrupted(() -> tally.query(new Sum()))).isInstanceOf(CancellationException.class);
  }
}
