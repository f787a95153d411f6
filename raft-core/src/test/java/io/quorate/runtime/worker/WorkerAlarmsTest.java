// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.request.PendingRequest;
import java.util.List;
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
  @DisplayName("a worker that has ended has no alarm, and gets none")
  void endsWithWorker() {
    alarms.set(one.alarm, PendingRequest.NO_DEADLINE);
    alarms.removeForEver(one.alarm);

    assertThat(alarms.isEmpty()).isTrue();
    assertThat(one.alarm.accepts(1)).isFalse();
  }
}
