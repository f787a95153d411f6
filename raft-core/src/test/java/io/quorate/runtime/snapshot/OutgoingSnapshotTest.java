// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.SnapshotPolicy;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.backpressure.ChunkWindow;
import io.quorate.runtime.backpressure.SnapshotTraffic;
import io.quorate.spi.StoredSnapshot;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Transfers over a link with a round trip of 40 ms, in virtual time. As in every release, the
 * receiver takes only the chunk at its position, and answers each chunk with that position.
 */
class OutgoingSnapshotTest {
  private static final long MIB = 1 << 20;
  private static final long SIZE = 2048 * MIB;
  private static final long MILLI = 1_000_000;
  private static final long SECOND = 1000 * MILLI;
  private static final SnapshotMetadata METADATA =
      new SnapshotMetadata(new EntryId(5, 1), ClusterConfiguration.ofVoters(List.of(A, B)), 0);

  private final TreeMap<Long, Runnable> events = new TreeMap<>();
  private final ByteBudget budget = new ByteBudget(8 * MIB);
  private final SplittableRandom random = new SplittableRandom(1);
  private SnapshotPolicy policy = SnapshotPolicy.DEFAULT;
  private long oneWay = 20 * MILLI;
  private long bytesPerSecond = 150 * MIB;

  /** The link drops a chunk that would wait for longer. */
  private long maxWait = Long.MAX_VALUE;

  /** Chance of a loss, of a duplicate and of a delay, for each message. */
  private double faults;

  private long now;
  private long linkFreeAt;
  private long received;
  private long sent;
  private long mostInFlight;
  private long longestWait;

  /** Transfers the whole snapshot, and returns the speed in MiB/s. */
  private double transfer() {
    OutgoingSnapshot stream = new OutgoingSnapshot(
        new InstallSnapshot(LogId.FIRST, A, B, 1, 1, METADATA),
        new StoredSnapshot(METADATA, SIZE, 0),
        false,
        policy,
        new OutgoingSnapshot.Budget(budget, new SnapshotTraffic()),
        new OutgoingSnapshot.Start(0, 0));
    while (stream.offset() < SIZE) {
      for (var chunk = stream.next(now); chunk != null; chunk = stream.next(now)) {
        send(stream, chunk);
      }
      assertThat(stream.sendAt(now)).isBetween(now + 1, stream.progressAt() + 30 * SECOND);
      now = Math.min(stream.sendAt(now), events.isEmpty() ? Long.MAX_VALUE : events.firstKey());
      Runnable due = events.remove(now);
      if (due != null) {
        due.run();
      }
    }
    return (double) SIZE / MIB * SECOND / now;
  }

  private void send(OutgoingSnapshot stream, ChunkWindow.Chunk chunk) {
    sent += chunk.bytes();
    mostInFlight = Math.max(mostInFlight, chunk.end() - stream.offset());
    longestWait = Math.max(longestWait, linkFreeAt - now);
    if (linkFreeAt - now > maxWait) {
      return;
    }
    linkFreeAt = Math.max(now, linkFreeAt) + chunk.bytes() * SECOND / bytesPerSecond;
    travel(linkFreeAt, () -> {
      received += chunk.offset() == received ? chunk.bytes() : 0;
      long answer = received;
      travel(now, () -> stream.onReceived(answer, now, () -> false));
    });
  }

  private void travel(long from, Runnable arrival) {
    int copies = isFault() ? 0 : isFault() ? 2 : 1;
    for (int i = 0; i < copies; i++) {
      at(from + oneWay + (isFault() ? random.nextLong(100 * MILLI) : 0), arrival);
    }
  }

  private boolean isFault() {
    return random.nextDouble() < faults;
  }

  private void at(long time, Runnable event) {
    long free = time;
    while (events.putIfAbsent(free, event) != null) {
      free++;
    }
  }

  @Test
  @DisplayName("a transfer fills a long link, where one chunk at a time would reach 21 MiB/s")
  void fillsTheLink() {
    assertThat(transfer()).isGreaterThan(0.95 * 150);
    assertThat(sent).isEqualTo(SIZE);
    assertThat(mostInFlight).isEqualTo(8 * MIB);
  }

  @Test
  @DisplayName("a full chunk is not late only because the small first ones were faster")
  void longAndNarrowLink() {
    oneWay = 100 * MILLI;
    bytesPerSecond = 6 * MIB;
    // One chunk at a time reaches 2.7 MiB/s. The limit of the queue keeps the link from filling.
    assertThat(transfer()).isGreaterThan(4);
  }

  @Test
  @DisplayName("a slow link has one chunk in flight")
  void slowLink() {
    bytesPerSecond = 2 * MIB;
    transfer();
    assertThat(mostInFlight).isEqualTo(MIB);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 25, 50})
  @DisplayName("the window builds no long queue, in which heartbeats could wait too")
  void shortQueue(int mebibytesPerSecond) {
    bytesPerSecond = mebibytesPerSecond * MIB;
    assertThat(transfer()).isGreaterThan(0.8 * mebibytesPerSecond);
    assertThat(longestWait).isLessThan(200 * MILLI);
  }

  @Test
  @DisplayName("no chunk is sent twice if the link becomes slow under a full window")
  void slowsDown() {
    at(SECOND, () -> bytesPerSecond = MIB / 5);
    at(100 * SECOND, () -> bytesPerSecond = 150 * MIB);
    transfer();
    assertThat(sent).isEqualTo(SIZE);
    assertThat(now).isLessThan(115 * SECOND);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 100})
  @DisplayName("a transfer reaches its rate limit, and does not exceed it")
  void rateLimit(int limit) {
    policy = SnapshotPolicy.builder().maxBytesPerSecond(limit * MIB).build();
    assertThat(transfer()).isBetween(0.95 * limit, 1.0 * limit);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  @DisplayName("a transfer takes only the memory that others leave, but always one chunk")
  void sharedBudget(int free) {
    assertThat(budget.take((8 - free) * MIB)).isTrue();
    transfer();
    assertThat(mostInFlight).isEqualTo(Math.max(1, free) * MIB);
    assertThat(budget.take(free * MIB)).isTrue();
    assertThat(budget.take(1)).isFalse();
  }

  @Test
  @DisplayName("a window that overruns a buffer becomes smaller, without waiting for a question")
  void smallBuffer() {
    bytesPerSecond = 50 * MIB;
    maxWait = 60 * MILLI;
    assertThat(transfer()).isGreaterThan(0.96 * 50);
    assertThat(sent).isBetween(SIZE + MIB, SIZE + 8 * MIB);
  }

  @Test
  @DisplayName("S7: a transfer resumes where the receiver is, also after its crash")
  void resumes() {
    received = SIZE / 2 + 1;
    at(SECOND, () -> received -= 3 * MIB + 1);
    transfer();
    assertThat(sent).isLessThan(SIZE / 2 + 16 * MIB);
  }

  @ParameterizedTest
  @ValueSource(doubles = {0.001, 0.01, 0.1})
  @DisplayName("lost, duplicated and reordered messages cost three windows, and then a chunk each")
  void faultyLink(double chance) {
    faults = chance;
    transfer();
    assertThat(sent - SIZE).isLessThan(3 * 8 * MIB + (long) (2 * chance * SIZE));
  }

  @ParameterizedTest(name = "{0} transfers, {1} of them without answers")
  @CsvSource({"1, 0", "16, 0", "16, 8", "500, 0"})
  @DisplayName("transfers share the limit of their server, use all of it, and all make progress")
  void sharedLimit(int count, int dead) {
    SnapshotTraffic traffic = new SnapshotTraffic();
    traffic.limit(200_000);
    List<OutgoingSnapshot> streams = Stream.generate(() -> new OutgoingSnapshot(
            new InstallSnapshot(LogId.FIRST, A, B, 1, 1, METADATA),
            new StoredSnapshot(METADATA, SIZE, 0),
            false,
            policy,
            new OutgoingSnapshot.Budget(budget, traffic),
            new OutgoingSnapshot.Start(0, 0)))
        .limit(count)
        .toList();
    for (; now < 20 * SECOND; now += 5 * MILLI) {
      for (int i = 0; i < count; i++) {
        OutgoingSnapshot stream = streams.get(i);
        ChunkWindow.Chunk chunk = stream.next(now);
        sent += chunk == null ? 0 : chunk.bytes();
        if (chunk != null && i >= dead) {
          longestWait = Math.max(longestWait, now - stream.progressAt());
          stream.onReceived(chunk.end(), now, () -> false);
        }
      }
    }
    assertThat(sent / 20).isBetween(195_000L, 206_000L);
    assertThat(longestWait).isLessThan(SECOND);
    streams.forEach(OutgoingSnapshot::close);
    assertThat(traffic.share()).isEqualTo(200_000);
  }
}
