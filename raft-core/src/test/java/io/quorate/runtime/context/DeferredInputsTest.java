// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Input;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A report waits for its time, unless it becomes urgent before. */
class DeferredInputsTest {
  private static final Input REPORT = new Input.Persisted(1);

  private final SteppedWorkers workers = new SteppedWorkers();
  private final Workers.Worker<LoopTask> loop = workers.worker("loop");
  private final DeferredInputs reports = new DeferredInputs(loop);
  private final List<Input> taken = new ArrayList<>();

  @BeforeEach
  void start() {
    workers.beLazy();
    loop.start(this::take, (failure, tasks) -> {});
    reports.allowUntil(100);
  }

  private long take(List<LoopTask> tasks) {
    for (LoopTask task : tasks) {
      if (task instanceof DeferredInputs.Report report) {
        taken.add(report.take());
      }
    }
    return Long.MAX_VALUE;
  }

  @Test
  void aReportWaitsUntilItsTime() {
    assertThat(reports.putOff(REPORT)).isTrue();
    workers.pass(99);
    assertThat(taken).isEmpty();
    workers.pass(1);
    assertThat(taken).containsExactly(REPORT);

    reports.forbid();
    assertThat(workers.run("loop")).as("a needless batch").isFalse();
  }

  @Test
  void aQueuedReportBecomesUrgent() {
    assertThat(reports.putOff(REPORT)).isTrue();
    reports.forbid();
    workers.runAll();

    assertThat(taken).containsExactly(REPORT);
    assertThat(reports.putOff(REPORT)).isFalse();
  }
}
