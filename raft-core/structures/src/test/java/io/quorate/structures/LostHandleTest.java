// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static io.quorate.structures.VirtualProcess.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.UnavailableException;
import io.quorate.fixtures.Await;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Question;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How a process learns that its handles are lost, in virtual time. */
class LostHandleTest {
  private final VirtualProcess process = new VirtualProcess();

  @Test
  void oneReadInAQuarterOfALeaseRevealsARestore() throws Exception {
    LockHandle kept = take("kept");
    byte[] backup = process.snapshot();
    LockHandle plain = take("plain");
    CompletableFuture<Void> lost = lock("renewed").withAutoRenewal().acquire().whenLost();
    process.reads = 0;
    process.advance(LEASE);
    assertThat(process.reads).isEqualTo(4);

    process.restore(backup);
    process.advance(LEASE.dividedBy(4));
    assertThat(lost).isDone();
    assertThat(plain.isHeld()).isFalse();
    assertThat(kept.isHeld()).isTrue();

    kept.close();
    process.reads = 0;
    process.advance(LEASE);
    assertThat(process.reads).isZero();
  }

  @Test
  void anOutageEndsNoHandleAndARefusedQuestionIsAskedSingly() {
    LockHandle kept = take("kept");
    LockHandle released = take("released");
    process.readFailure = question -> new UnavailableException("no leader");
    process.advance(LEASE.multipliedBy(3));
    process.readFailure = question -> {
      throw new OutOfMemoryError();
    };
    process.advance(LEASE);
    assertThat(released.isHeld()).isTrue();

    process.readFailure = question -> question instanceof Question.EndedTokens
        ? new IllegalArgumentException("the question is too large")
        : null;
    process.apply(new Command.ReleaseHandle("released", released.getFence(), 0));
    process.advance(LEASE.dividedBy(4));
    assertThat(released.isHeld()).isFalse();
    assertThat(kept.isHeld()).isTrue();
  }

  @Test
  void aReleaseGivesTheAnswerOfTheCluster() {
    LockHandle early = take("early");
    LockHandle late = take("late");
    process.pause(Duration.ofMinutes(55));
    assertThat(early.whenLost()).isDone();
    assertThat(early.release()).isTrue();
    process.advance(Duration.ofMinutes(6));
    assertThat(late.release()).isFalse();
  }

  @Test
  void aCancelledFutureLeavesTheHeapAndAffectsNoOtherCaller() {
    FencedLock lock = process.structures.lock("thread");
    assertThat(lock.tryLock()).isTrue();
    AtomicInteger told = new AtomicInteger();
    for (Supplier<CompletableFuture<Void>> whenLost :
        List.<Supplier<CompletableFuture<Void>>>of(lock::whenLost, take("a")::whenLost)) {
      Set<Object> polled = Collections.newSetFromMap(new IdentityHashMap<>());
      var cancelled = new WeakReference<>(whenLost.get());
      cancelled.get().cancel(false);
      for (int i = 0; i < 10_000; i++) {
        polled.add(whenLost.get());
      }
      assertThat(polled).hasSize(10_000);
      var _ = whenLost.get().thenRun(told::incrementAndGet);
      whenLost.get().cancel(false);
      Await.until(() -> {
        System.gc();
        return cancelled.get() == null;
      });
    }
    process.pause(Duration.ofHours(1));
    process.advance(Duration.ZERO);
    assertThat(told).hasValue(2);
  }

  @Test
  @SuppressWarnings("DistinctVarargsChecker") // Each call returns another future.
  void aPolledFutureLeavesTheHeapAndEveryStageStillRuns() throws Exception {
    LockHandle handle = take("a");
    poll(handle);
    var polled = new WeakReference<>(handle.whenLost());
    assertThatThrownBy(() -> polled.get().get(1, TimeUnit.NANOSECONDS))
        .isInstanceOf(TimeoutException.class);
    List<CompletableFuture<?>> told = new ArrayList<>();
    told.add(handle.whenLost());
    told.add(CompletableFuture.allOf(handle.whenLost(), handle.whenLost()));
    List<CompletableFuture<Void>> old =
        new ArrayList<>(Stream.generate(handle::whenLost).limit(3).toList());
    poll(handle);
    told.add(old.remove(0).thenRun(() -> {}));
    told.add(old.remove(0).minimalCompletionStage().toCompletableFuture());
    told.add(CompletableFuture.completedFuture(0).thenCompose(_ -> old.remove(0)));
    poll(handle);
    Await.until(() -> {
      System.gc();
      return polled.get() == null;
    });

    process.advance(Duration.ofHours(1));
    assertThat(told).allMatch(CompletableFuture::isDone);
  }

  @Test
  void aFutureWithoutAStageDoesNotWaitForTheStagesOfOthers() throws Exception {
    LockHandle handle = take("a");
    ProcessLease lease = process.structures.processLease();
    List<Boolean> wasDone = new ArrayList<>();
    for (Supplier<CompletableFuture<Void>> whenLost :
        List.<Supplier<CompletableFuture<Void>>>of(handle::whenLost, lease::whenLost)) {
      CompletableFuture<Void> awaited = whenLost.get();
      var _ = whenLost.get().thenRun(() -> wasDone.add(awaited.isDone()));
    }
    process.pause(Duration.ofHours(1));
    process.advance(Duration.ZERO);
    assertThat(wasDone).containsExactly(true, true);
  }

  private static void poll(LockHandle handle) {
    for (int i = 0; i < 1000; i++) {
      assertThat(handle.whenLost().isDone()).isFalse();
    }
  }

  private LeasedLock lock(String name) {
    return process.structures.leasedLock(name).withLease(Duration.ofHours(1));
  }

  private LockHandle take(String name) {
    return lock(name).tryAcquire().orElseThrow();
  }
}
