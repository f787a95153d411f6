// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.pace;

import static io.quorate.runtime.pace.PacedOutput.STEP_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Writes to a disk whose syncs take virtual time, beside a log that writes all the while. */
class PacedOutputTest {
  private static final long MILLI = Duration.ofMillis(1).toNanos();
  private static final byte[] STEP = new byte[STEP_BYTES];

  private final Workers clock = new Clock();
  private final SyncMeter log = new SyncMeter("a", clock);
  private final BackgroundPace server = new BackgroundPace(clock, log, () -> Long.MAX_VALUE);
  private final NodePace pace = new NodePace(server);
  private final Disk disk = new Disk();
  private final List<Long> pauseMillis = new ArrayList<>();
  private long now;
  private long syncMillis = 5;
  private int logBytesPerMilli = 1000;

  private void pass(long millis) {
    now += millis * MILLI;
    if (logBytesPerMilli > 0) {
      Bytes payload = Bytes.wrap(new byte[(int) millis * logBytesPerMilli]);
      LogEntry entry = new LogEntry(1, 1, EntryKind.COMMAND, payload);
      log.begin();
      log.end(List.of(new LogWrite(GroupId.FIRST, null, null, 0, List.of(entry))));
    }
  }

  private void write(OutputStream out, int steps) throws IOException {
    pass(0);
    out.write(new byte[steps * STEP_BYTES]);
  }

  @Test
  @DisplayName("a group that closes gives its share of the retained log to the others")
  void retainedLog() {
    BackgroundPace spacious = new BackgroundPace(clock, log, () -> 1L << 40);
    NodePace first = new NodePace(spacious);
    NodePace second = new NodePace(spacious);
    assertThat(first.retainLog(1L << 30)).isTrue();
    assertThat(second.retainLog(1)).isFalse();

    first.close();

    assertThat(second.retainLog(1L << 30)).isTrue();
  }

  @Test
  @DisplayName("beside a busy log, each step is synced, and takes a quarter of the time")
  void yieldsToTheLog() throws IOException {
    write(pace.capture(disk), 4);

    assertThat(disk.synced).hasSize(4).containsOnly(STEP_BYTES);
    assertThat(pauseMillis).containsExactly(15L, 15L, 15L);
  }

  @Test
  @DisplayName("an idle log causes no sync and no pause, and neither does the writer's flush")
  void fullSpeed() throws IOException {
    pass(0);
    logBytesPerMilli = 0;
    pass(100);
    OutputStream out = pace.capture(disk);
    write(out, 4);
    out.flush();

    assertThat(disk.synced).isEmpty();
    assertThat(pauseMillis).isEmpty();
  }

  @Test
  @DisplayName("the groups of a server share the quarter")
  void holdsForTheServer() throws IOException {
    List<OutputStream> groups = List.of(pace.capture(disk), new NodePace(server).capture(disk));
    pass(0);
    for (OutputStream group : groups) {
      group.write(STEP);
    }
    groups.get(1).write(1);

    assertThat(now).isGreaterThanOrEqualTo(4 * 2 * syncMillis * MILLI);
  }

  @Test
  @DisplayName("the time that a state machine needs belongs to the step")
  void countsTheStateMachine() throws IOException {
    OutputStream out = pace.capture(disk);
    pass(10);
    write(out, 2);

    assertThat(pauseMillis).containsExactly(45L);
  }

  @Test
  @DisplayName("pauses let the log grow by at most about half the size of the snapshot")
  void outrunsTheLog() throws IOException {
    logBytesPerMilli = 40_000;
    write(pace.capture(disk), 16);

    assertThat(pauseMillis).isNotEmpty();
    assertThat(log.writtenBytes()).isLessThan(16L * STEP_BYTES / 2 + STEP_BYTES);
  }

  @Test
  @DisplayName("a step that hangs causes only one short pause")
  void limitsPauses() throws IOException {
    logBytesPerMilli = 1;
    OutputStream out = pace.capture(disk);
    syncMillis = 10_000;
    write(out, 1);
    syncMillis = 5;
    write(out, 2);

    assertThat(pauseMillis).containsExactly(BackgroundPace.MAX_PAUSE_NANOS / MILLI, 15L);
  }

  /** Receives ten steps, and returns the delays of the answers. */
  private List<Long> receive(int chunkBytes, long networkMillis) throws IOException {
    PacedChunks chunks = pace.remote(disk);
    List<Long> delays = new ArrayList<>();
    for (int sent = 0; sent < 10 * STEP_BYTES; sent += chunkBytes) {
      pass(networkMillis);
      long delay = chunks.write(Bytes.wrap(new byte[chunkBytes])) / MILLI;
      delays.add(delay);
      pass(delay);
    }
    assertThat(disk.synced).hasSize(10);
    assertThat(pauseMillis).isEmpty();
    return delays;
  }

  @Test
  @DisplayName("a transfer takes at most twice as long, and the network is part of its pause (S10)")
  void limitsPausesOfTransfers() throws IOException {
    assertThat(receive(2 * STEP_BYTES, 3)).containsOnly(2 * syncMillis - 3);
  }

  @Test
  @DisplayName("a transfer over a slow link does not pause (S10)")
  void slowLink() throws IOException {
    assertThat(receive(STEP_BYTES / 2, 20)).containsOnly(0L);
  }

  @Test
  @DisplayName("on a slow disk, an answer waits much less than the sender does")
  void slowDisk() throws IOException {
    logBytesPerMilli = 1;
    syncMillis = 500;

    assertThat(receive(STEP_BYTES, 0)).containsOnly(100L);
  }

  @Test
  @DisplayName("an awaited snapshot has no small steps, and books no time that others would wait")
  void awaited() throws IOException {
    pace.setCaptureAwaited(true);
    write(pace.capture(disk), 4);
    assertThat(disk.synced).isEmpty();

    write(pace.backup(new Disk()), 2);
    assertThat(pauseMillis).containsExactly(15L);
  }

  @Test
  @DisplayName("closing the node ends the pauses")
  void endsAtClose() throws IOException {
    OutputStream out = pace.capture(disk);
    write(out, 1);
    pace.close();
    write(out, 3);

    assertThat(pauseMillis).isEmpty();
  }

  private final class Disk extends OutputStream {
    /** Number of bytes in each sync. */
    final List<Integer> synced = new ArrayList<>();

    private int unsynced;

    @Override
    public void write(int oneByte) {
      unsynced++;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
      unsynced += length;
    }

    @Override
    public void flush() {
      synced.add(unsynced);
      unsynced = 0;
      pass(syncMillis);
    }
  }

  private final class Clock implements Workers {
    private long pausedUntil = -1;

    @Override
    public long nanoTime() {
      return now;
    }

    @Override
    public long clockMillis() {
      return now / MILLI;
    }

    @Override
    public void await(CompletableFuture<?> future, long nanos) {
      if (!future.isDone()) {
        long before = now == pausedUntil ? pauseMillis.removeLast() : 0;
        pauseMillis.add(before + nanos / MILLI);
        pausedUntil = now + nanos;
        pass(nanos / MILLI);
      }
    }

    @Override
    public <T> Worker<T> worker(String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void runAside(Runnable task) {
      throw new UnsupportedOperationException();
    }
  }
}
