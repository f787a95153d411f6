// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.soak;

import io.quorate.examples.torture.Outcome;
import io.quorate.examples.torture.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** The threads that write the {@link Load}. */
final class Writers {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

  private final List<Machine> servers;
  private final Catalog catalog;
  private final Load load;
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicLong bytes = new AtomicLong();
  private volatile boolean isStopping;

  /** Creates the threads, which write through these servers. */
  Writers(
      List<Machine> servers, Catalog catalog, Load load, SplittableRandom random, Report report) {
    this.servers = servers;
    this.catalog = catalog;
    this.load = load;
    for (int i = 0; i < load.writers; i++) {
      int writer = i;
      SplittableRandom own = random.split();
      Thread thread = new Thread(() -> write(writer, own), "writer " + writer);
      thread.setDaemon(true);
      thread.setUncaughtExceptionHandler((_, e) -> report.problem("a writer failed: " + e));
      threads.add(thread);
    }
  }

  void start() {
    threads.forEach(Thread::start);
  }

  private void write(int writer, SplittableRandom random) {
    while (!isStopping) {
      long next = System.nanoTime() + INTERVAL_NANOS;
      Machine server = servers.get(random.nextInt(servers.size()));
      int size = random.nextInt(load.maxCommandBytes);
      Ledger ledger = load == Load.BUSY ? catalog.at(writer) : catalog.drawBusy(random);
      if (server.isReady()
          && Outcome.of(ledger.write(server, writer % Sequences.WRITERS, size)) == Outcome.OK) {
        bytes.addAndGet(size);
      }
      LockSupport.parkNanos(next - System.nanoTime());
    }
  }

  /** Returns the size of all acknowledged commands. */
  long bytes() {
    return bytes.get();
  }

  /** Waits for the answers to the last commands. */
  void stop() throws InterruptedException {
    isStopping = true;
    for (Thread thread : threads) {
      thread.join();
    }
  }
}
