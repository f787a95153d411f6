// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FairQueueTest {
  private static final long MILLI = 1_000_000;

  private final WorkerPool pool = new WorkerPool("test", PoolSize.fixed(1), () -> 0, null);
  private final FairQueue<QueuedWorker<?>> queue = new FairQueue<>();
  private long now;

  @Test
  @DisplayName("workers that use no time keep the order of their arrival")
  void arrival() {
    SplittableRandom random = new SplittableRandom(1);
    ArrayDeque<QueuedWorker<?>> expected = new ArrayDeque<>();
    for (int step = 0; step < 20_000; step++) {
      if (random.nextInt(100) < (step < 10_000 ? 60 : 35)) {
        expected.add(added());
      } else {
        assertThat(queue.poll(now)).isSameAs(expected.poll());
      }
      assertThat(queue.isEmpty()).isEqualTo(expected.isEmpty());
    }
  }

  @Test
  @DisplayName("a quiet worker goes ahead of a thousand busy ones")
  void quiet() {
    Stream.generate(this::added).limit(1_000).forEach(worker -> {});
    SplittableRandom random = new SplittableRandom(2);
    QueuedWorker<?> quiet = new QueuedWorker<>(pool, null);
    for (int request = 0; request < 100; request++) {
      for (int turn = 0; turn < (request == 0 ? 1_000 : 37); turn++) {
        run(queue.poll(now), 50 * MILLI + random.nextLong(MILLI));
      }
      queue.add(quiet.place, now);

      int ahead = 0;
      for (QueuedWorker<?> next = queue.poll(now); next != quiet; next = queue.poll(now)) {
        run(next, 50 * MILLI);
        ahead++;
      }

      assertThat(ahead).isLessThan(3);
      quiet.place.onTurnEnded(10_000);
    }
  }

  @Test
  @DisplayName("a quiet worker also goes ahead of busy ones whose turns are all equally long")
  void quietBesideEqualRanks() {
    Stream.generate(this::added).limit(100).forEach(worker -> {});
    QueuedWorker<?> quiet = new QueuedWorker<>(pool, null);
    for (int request = 0; request < 100; request++) {
      for (int turn = 0; turn < (request == 0 ? 100 : 7); turn++) {
        run(queue.poll(now), 200 * MILLI);
      }
      queue.add(quiet.place, now);

      assertThat(queue.poll(now)).isSameAs(quiet);
      quiet.place.onTurnEnded(10_000);
    }
  }

  @Test
  @DisplayName("a worker with short calls goes ahead of idle ones whose recent calls were slow")
  void quietBesideSlowOnes() {
    QueuedWorker<?> slow = added();
    run(queue.poll(now), 50 * MILLI);
    queue.poll(now).place.onTurnEnded(0);
    added();
    for (int turn = 0; turn < 5; turn++) {
      run(queue.poll(now), 50 * MILLI);
    }

    queue.add(slow.place, now);
    QueuedWorker<?> quiet = added();

    assertThat(queue.poll(now)).isSameAs(quiet);
    assertThat(queue.poll(now)).isSameAs(slow);
  }

  @Test
  @DisplayName("busy workers get equal times, whatever their turns last")
  void equalTimes() {
    Map<QueuedWorker<?>, Long> lengths = new HashMap<>();
    List.of(5, 20, 50).forEach(millis -> lengths.put(added(), millis * MILLI));
    Map<QueuedWorker<?>, Long> used = new HashMap<>();
    while (now < 30_000 * MILLI) {
      QueuedWorker<?> next = queue.poll(now);
      used.merge(next, lengths.get(next), Long::sum);
      run(next, lengths.get(next));
    }

    assertThat(used.values())
        .hasSize(3)
        .allSatisfy(time -> assertThat(time).isBetween(9_900 * MILLI, 10_100 * MILLI));
  }

  @Test
  @DisplayName("a call of an hour does not bar its worker for an hour")
  void longCall() {
    QueuedWorker<?> slow = added();
    added();
    run(queue.poll(now), 3_600_000 * MILLI);

    List<QueuedWorker<?>> turns = new ArrayList<>();
    for (int turn = 0; turn < 25; turn++) {
      turns.add(queue.poll(now));
      run(turns.get(turn), 5 * MILLI);
    }

    assertThat(turns).contains(slow);
  }

  @Test
  @DisplayName(
      "one slow call bars its worker for a few rounds at most, and then it goes ahead again")
  void oneSlowCall() {
    for (long call : List.of(MILLI / 10, 2 * MILLI, 5 * MILLI)) {
      SplittableRandom random = new SplittableRandom(call);
      QueuedWorker<?> quiet = added();
      Stream.generate(this::added).limit(1_000).forEach(worker -> {});
      run(queue.poll(now), 100 * MILLI);

      assertThat(awaitTurn(quiet, call, random)).isLessThan(4 * 1_000 * call + 300 * MILLI);

      for (int turn = 0; turn < 2_000; turn++) {
        run(queue.poll(now), call);
      }
      queue.add(quiet.place, now);
      assertThat(awaitTurn(quiet, call, random)).isLessThan(3 * call);
      while (!queue.isEmpty()) {
        queue.poll(now);
      }
    }
  }

  private long awaitTurn(QueuedWorker<?> worker, long call, SplittableRandom random) {
    long since = now;
    for (QueuedWorker<?> next = queue.poll(now); next != worker; next = queue.poll(now)) {
      run(next, random.nextLong(call / 2, call));
    }
    return now - since;
  }

  @Test
  @DisplayName("with any mix of calls, each worker waits at most four rounds and the allowance")
  void boundedWaits() {
    SplittableRandom random = new SplittableRandom(3);
    Map<QueuedWorker<?>, Long> lengths = new HashMap<>();
    for (int i = 0; i < 300; i++) {
      lengths.put(added(), random.nextLong(i % 30 == 0 ? 100 * MILLI : 3 * MILLI));
    }
    long round = lengths.values().stream().mapToLong(Long::longValue).sum();
    Map<QueuedWorker<?>, Long> queuedAt = new HashMap<>();
    long longest = 0;
    while (now < 50 * round) {
      QueuedWorker<?> next = queue.poll(now);
      longest = Math.max(longest, now - queuedAt.getOrDefault(next, 0L));
      run(next, lengths.get(next));
      queuedAt.put(next, now);
    }

    assertThat(longest).isLessThan(4 * round + 300 * MILLI);
    assertThat(Stream.generate(() -> queue.poll(now)).limit(300).distinct())
        .hasSize(300)
        .doesNotContainNull();
    assertThat(queue.isEmpty()).isTrue();
  }

  @Test
  @DisplayName("many workers with slow calls leave as many with short calls half of the time")
  void shortCallsKeepTheirShare() {
    Map<QueuedWorker<?>, Long> lengths = new HashMap<>();
    for (int i = 0; i < 100; i++) {
      lengths.put(added(), i % 2 == 0 ? 50 * MILLI : MILLI);
    }
    long ofShort = 0;
    while (now < 100_000 * MILLI) {
      QueuedWorker<?> next = queue.poll(now);
      ofShort += lengths.get(next) == MILLI ? MILLI : 0;
      run(next, lengths.get(next));
    }

    assertThat(100 * ofShort / now).isBetween(45L, 55L);
  }

  @Test
  @DisplayName("a wait counts only up to the last turn that has begun")
  void waits() {
    added();
    added();
    QueuedWorker<?> last = added();

    queue.poll(10);
    assertThat(queue.waitedNanos(last.place)).isEqualTo(10);
    queue.poll(30);
    assertThat(queue.poll(70)).isSameAs(last);
    assertThat(queue.waitedNanos(last.place)).isEqualTo(70);

    queue.add(last.place, 100);
    assertThat(queue.waitedNanos(last.place)).isEqualTo(70);
    queue.poll(105);
    assertThat(queue.waitedNanos(last.place)).isEqualTo(75);
  }

  private QueuedWorker<?> added() {
    QueuedWorker<?> worker = new QueuedWorker<>(pool, null);
    queue.add(worker.place, now);
    return worker;
  }

  private void run(QueuedWorker<?> worker, long nanos) {
    now += nanos;
    worker.place.onTurnEnded(nanos);
    queue.add(worker.place, now);
  }
}
