// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.fleet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.atomic.AtomicLong;

/** The accepted IPv4 connections of some ports, which it reads from Linux once a second. */
final class ConnectionCounter implements AutoCloseable {
  private static final String ESTABLISHED = "01";

  private final List<String> suffixes;
  private final AtomicLong peak = new AtomicLong();
  private final Timer timer = new Timer("connections", true);

  ConnectionCounter(List<Integer> ports) {
    suffixes =
        ports.stream().map(port -> String.format(Locale.ROOT, ":%04X", port)).toList();
    TimerTask sample = new TimerTask() {
      @Override
      public void run() {
        peak.accumulateAndGet(Collections.max(count()), Math::max);
      }
    };
    timer.schedule(sample, 0, 1000);
  }

  List<Long> count() {
    try {
      // The table can repeat a row if it changes while it is read.
      List<List<String>> open = Files.readAllLines(Path.of("/proc/net/tcp")).stream()
          .skip(1)
          .map(line -> List.of(line.strip().split(" ", 5)).subList(1, 4))
          .filter(row -> row.get(2).equals(ESTABLISHED))
          .distinct()
          .toList();
      return suffixes.stream()
          .map(port -> open.stream().filter(row -> row.get(0).endsWith(port)).count())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the most connections that one port has had since the last call. */
  long takePeak() {
    return Math.max(peak.getAndSet(0), Collections.max(count()));
  }

  @Override
  public void close() {
    timer.cancel();
  }
}
