// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import static io.quorate.runtime.context.ProposalLinger.LINGER_NANOS;
import static io.quorate.runtime.context.ProposalLinger.MAX_AWAITED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.worker.ThreadWorkers;
import io.quorate.runtime.worker.Workers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The batches in which the loop gets commands. An hour ahead of the clock, no alarm rings. */
class ProposalLingerTest {
  private static final LoopTask TASK = new LoopTask() {};

  private final Workers workers = new ThreadWorkers("test");
  private final long now = workers.nanoTime() + Duration.ofHours(1).toNanos();
  private final Workers.Worker<LoopTask> loop = workers.quickWorker("loop");
  private final ProposalLinger linger = new ProposalLinger(loop);
  private final List<Integer> batches = new ArrayList<>();

  ProposalLingerTest() {
    loop.start(
        tasks -> {
          batches.add(tasks.size());
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
  }

  private void post(int commands, long time) {
    for (int i = 0; i < commands; i++) {
      workers.carry(() -> assertThat(linger.post(TASK, time)).isTrue());
    }
  }

  @AfterEach
  void close() {
    loop.close(Duration.ofSeconds(30));
  }

  @Test
  void theLastCallerWakesTheLoopForAll() {
    linger.expect(3, now);
    post(4, now);

    assertThat(batches).containsExactly(3, 1);
  }

  @Test
  void callersOfTwoBatchesInARowWaitForEachOther() {
    linger.expect(3, now);
    post(1, now);
    linger.expect(2, now);
    post(4, now);

    assertThat(batches).containsExactly(5);
  }

  @Test
  void callersThatDidNotReturnInTimeAreForgotten() {
    linger.expect(3, now);
    long later = now + 2 * LINGER_NANOS;
    linger.expect(2, later);
    post(2, later);

    assertThat(batches).containsExactly(2);
  }

  @Test
  void aSingleCallerNeverWaits() {
    linger.expect(1, now);

    assertThat(linger.postIfAwaiting(TASK, now)).isFalse();
    post(1, now);
    assertThat(batches).containsExactly(1);
  }

  @Test
  void aLateCallerDoesNotWait() {
    linger.expect(3, now);
    post(1, now + LINGER_NANOS + 3 * ProposalLinger.NANOS_PER_CALLER);

    assertThat(batches).containsExactly(1);
  }

  @Test
  void manyCommandsDoNotWaitForTheRest() {
    linger.expect(1000, now);
    post(MAX_AWAITED, now);

    assertThat(batches).containsExactly(MAX_AWAITED);
  }

  @Test
  void aReportWaitsOnlyWhileACallerIsMissing() {
    linger.expect(2, now);
    assertThat(linger.postIfAwaiting(TASK, now)).isTrue();
    post(2, now);

    assertThat(linger.postIfAwaiting(TASK, now)).isFalse();
    assertThat(batches).containsExactly(3);
  }

  @Test
  void aCommandGoesOnAloneIfTheOthersDoNotReturn() throws Exception {
    Workers.Worker<LoopTask> alone = workers.quickWorker("loop");
    CompletableFuture<Integer> handled = new CompletableFuture<>();
    alone.start(
        tasks -> {
          handled.complete(tasks.size());
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
    ProposalLinger others = new ProposalLinger(alone);
    long time = workers.nanoTime();
    others.expect(2, time);
    others.post(TASK, time);

    assertThat(handled.get(30, TimeUnit.SECONDS)).isEqualTo(1);
    alone.close(Duration.ofSeconds(30));
  }
}
