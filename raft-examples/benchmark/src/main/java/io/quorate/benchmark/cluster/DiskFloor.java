// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.host.Scenario;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;

/**
 * The latency of the disk without any library. One thread for each server overwrites a small file
 * and calls fdatasync, as fast as it can.
 */
public final class DiskFloor {
  private static final int BYTES = 6 << 10;
  private static final Duration STALL = Duration.ofMillis(10);

  private DiskFloor() {}

  /** Measures the disk of this directory, and describes the result. */
  public static String measure(Path directory, Duration duration)
      throws IOException, InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(Scenario.SERVERS);
    try {
      Callable<LongStream> writer = () -> sync(directory, duration);
      LongStream.Builder all = LongStream.builder();
      for (Future<LongStream> times :
          threads.invokeAll(Collections.nCopies(Scenario.SERVERS, writer))) {
        times.get().forEach(all);
      }
      return describe(all.build());
    } catch (ExecutionException e) {
      throw new IOException("cannot measure the disk of " + directory + ": " + e.getCause(), e);
    } finally {
      threads.shutdown();
    }
  }

  /** Returns the nanoseconds of each write with its sync. */
  private static LongStream sync(Path directory, Duration duration) throws IOException {
    Path path = Files.createTempFile(directory, "floor", "");
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE)) {
      ByteBuffer bytes = ByteBuffer.allocateDirect(BYTES);
      overwrite(file, bytes); // The first write also allocates the blocks.
      LongStream.Builder times = LongStream.builder();
      long end = System.nanoTime() + duration.toNanos();
      do {
        long begin = System.nanoTime();
        overwrite(file, bytes);
        times.add(System.nanoTime() - begin);
      } while (System.nanoTime() - end < 0);
      return times.build();
    }
  }

  private static void overwrite(FileChannel file, ByteBuffer bytes) throws IOException {
    bytes.clear();
    while (bytes.hasRemaining()) {
      file.write(bytes, bytes.position());
    }
    file.force(false);
  }

  /** Gives stalls as a share of the time, because few syncs but many commands meet a stall. */
  static String describe(LongStream nanos) {
    long[] sorted = nanos.sorted().toArray();
    double total = (double) Arrays.stream(sorted).sum();
    long stalled = Arrays.stream(sorted).filter(time -> time >= STALL.toNanos()).sum();
    return String.format(
        Locale.ROOT,
        "%,.0f syncs/s by %d threads, p50 %.2f ms, p99 %.2f ms, max %.1f ms, %.1f %% of the time in syncs of %d ms or more",
        1e9 * Scenario.SERVERS * sorted.length / total,
        Scenario.SERVERS,
        sorted[sorted.length / 2] / 1e6,
        sorted[(int) (0.99 * sorted.length)] / 1e6,
        sorted[sorted.length - 1] / 1e6,
        100.0 * stalled / total,
        STALL.toMillis());
  }
}
