// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.request.CallbackExecutor;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Services that are slow or that fail. {@link SteppedWorkers} run each call at once. */
class LeaderServiceRunnerTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final CallbackExecutor callbacks =
      new CallbackExecutor(List.of(), workers.worker("events"));
  private final List<String> events = new ArrayList<>();

  private LeaderServiceRunner runner(LeaderServiceRunner.Start start) {
    return new LeaderServiceRunner(start, workers, callbacks, () -> {});
  }

  private AutoCloseable service(long term) {
    events.add("start " + term);
    return () -> events.add("close " + term);
  }

  @Test
  @DisplayName("a service closes before the service of the next term starts")
  void oneAfterTheOther() {
    LeaderServiceRunner runner = runner(this::service);
    runner.runIn(3);
    runner.runIn(5);
    runner.runIn(0);

    assertThat(events).containsExactly("start 3", "close 3", "start 5", "close 5");
  }

  @Test
  @DisplayName("if the leadership ends while a service starts, the service is closed at once")
  void lostMeanwhile() {
    List<LeaderServiceRunner> self = new ArrayList<>();
    LeaderServiceRunner runner = runner(term -> {
      if (term == 3) {
        self.get(0).runIn(0);
        self.get(0).runIn(4);
        self.get(0).runIn(5);
      }
      return service(term);
    });
    self.add(runner);
    runner.runIn(3);

    assertThat(events).containsExactly("start 3", "close 3", "start 5");
  }

  @Test
  @DisplayName("a service that fails to start or to close gets its chance in the next term")
  void failures() {
    LeaderServiceRunner runner = runner(term -> {
      service(term);
      if (term == 1) {
        throw new StackOverflowError();
      }
      return term == 2
          ? null
          : () -> {
            throw new IllegalStateException("cannot close");
          };
    });
    for (int term = 1; term <= 4; term++) {
      runner.runIn(term);
    }

    assertThat(events).containsExactly("start 1", "start 2", "start 3", "start 4");
  }

  @Test
  @DisplayName("a failed start is repeated with pauses that grow to 2 s, until it succeeds")
  void retries() {
    LeaderServiceRunner runner = runner(term -> {
      AutoCloseable service = service(term);
      if (events.size() < 8) {
        throw new IllegalStateException("away");
      }
      return service;
    });
    runner.runIn(3);
    List<Long> pauses = new ArrayList<>();
    while (runner.whyFailing() != null) {
      assertThat(runner.whyFailing()).contains("away");
      long due = runner.retryIfDue(workers.nanoTime());
      pauses.add((due - workers.nanoTime()) / 1_000_000);
      runner.retryIfDue(due);
    }

    assertThat(pauses).containsExactly(100L, 200L, 400L, 800L, 1600L, 2000L, 2000L);
    assertThat(runner.retryIfDue(workers.nanoTime())).isEqualTo(Long.MAX_VALUE);
    assertThat(events).hasSize(8).containsOnly("start 3");
  }

  @Test
  @DisplayName("the end of the leadership, or of the registration, ends the repetitions")
  void retriesEnd() {
    LeaderServiceRunner runner = runner(term -> {
      service(term);
      throw new IllegalStateException("away");
    });
    runner.runIn(3);
    long due = runner.retryIfDue(workers.nanoTime());
    runner.runIn(0);
    runner.retryIfDue(due);
    assertThat(runner.whyFailing()).isNull();
    runner.runIn(4);
    runner.close();
    runner.retryIfDue(due);

    assertThat(runner.whyFailing()).isNull();
    assertThat(runner.ended()).isDone();
    assertThat(events).containsExactly("start 3", "start 4");
  }

  @Test
  @DisplayName("a closed registration closes its service and never starts it again")
  void closed() {
    LeaderServiceRunner runner = runner(this::service);
    runner.runIn(3);
    assertThat(runner.ended()).isNotDone();
    runner.close();
    runner.runIn(4);

    assertThat(events).containsExactly("start 3", "close 3");
    assertThat(runner.ended()).isDone();
  }

  @Test
  @DisplayName("a registration that is closed while its service starts ends when that is closed")
  void closedMeanwhile() {
    List<LeaderServiceRunner> self = new ArrayList<>();
    LeaderServiceRunner runner = runner(term -> {
      self.get(0).close();
      assertThat(self.get(0).ended()).isNotDone();
      return service(term);
    });
    self.add(runner);
    runner.runIn(3);

    assertThat(events).containsExactly("start 3", "close 3");
    assertThat(runner.ended()).isDone();
  }
}
