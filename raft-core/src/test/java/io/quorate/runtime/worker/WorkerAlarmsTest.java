// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.request.PendingRequest;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WorkerAlarmsTest {
  private final WorkerPool threads = new WorkerPool("test", PoolSize.fixed(1), () -> 0, null);
  private final QueuedWorker<String> one = new QueuedWorker<>(threads, null);
  private final QueuedWorker<String> other = new QueuedWorker<>(threads, null);
  private final WorkerAlarms alarms = new WorkerAlarms();

  @Test
  @DisplayName("an earlier alarm replaces the later one, and two workers can have the same time")
  void oneForEachWorker() {
    alarms.set(one.alarm, PendingRequest.NO_DEADLINE);
    alarms.set(other.alarm, 5);
    alarms.set(one.alarm, 5);
    assertThat(one.alarm.accepts(6)).isFalse();

    assertThat(alarms.firstTime()).isEqualTo(5);
    assertThat(List.of(alarms.removeFirst(), alarms.removeFirst())).containsExactly(one, other);
    assertThat(alarms.isEmpty()).isTrue();
    assertThat(one.alarm.accepts(6)).isTrue();
  }

  @Test
  void manyAlarmsRingInOrderWhileTheyMoveAndEnd() {
    SplittableRandom random = new SplittableRandom(1);
    Map<Integer, QueuedWorker<?>> workers = new HashMap<>();
    Map<QueuedWorker<?>, Long> times = new HashMap<>();
    for (int step = 0; step < 20_000; step++) {
      int number = random.nextInt(100);
      QueuedWorker<?> worker =
          workers.computeIfAbsent(number, key -> new QueuedWorker<>(threads, null));
      int action = random.nextInt(5);
      if (action == 0) {
        alarms.removeForEver(worker.alarm);
        times.remove(workers.remove(number));
      } else if (action == 1 && !times.isEmpty()) {
        long first = Collections.min(times.values());
        assertThat(alarms.firstTime()).isEqualTo(first);
        assertThat(times.remove(alarms.removeFirst())).isEqualTo(first);
      } else {
        times.put(worker, step + random.nextLong(500));
        alarms.set(worker.alarm, times.get(worker));
      }
      assertThat(alarms.isEmpty()).isEqualTo(times.isEmpty());
    }
  }

  @Test
  @DisplayName("a worker that has ended has no alarm, and gets none")
  void endsWithWorker() {
    alarms.set(one.alarm, PendingRequest.NO_DEADLINE);
    alarms.removeForEver(one.alarm);

    assertThat(alarms.isEmpty()).isTrue();
    assertThat(one.alarm.accepts(1)).isFalse();
  }
}
