// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.examples.torture.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Writers that each increment a key of their own, one command after the other. So each result must
 * be the previous one plus 1. After a command with an unknown outcome, a writer takes a new key.
 */
final class Increments {
  /** A key, whose value must lie between the acknowledged and the sent commands. */
  private record Counter(String key, AtomicLong acknowledged, AtomicLong sent) {}

  private final List<Counter> counters = new CopyOnWriteArrayList<>();
  private final List<Thread> writers = new ArrayList<>();
  private final Report report;
  private volatile boolean isEnding;

  Increments(Report report) {
    this.report = report;
  }

  /** Starts a writer. Its function increments a key, and returns "ok VALUE" or a failure. */
  void start(String name, Function<String, CompletableFuture<String>> increment) {
    Thread writer = new Thread(() -> write(name, increment), name);
    writers.add(writer);
    writer.start();
  }

  private void write(String name, Function<String, CompletableFuture<String>> increment) {
    for (int number = 0; !isEnding; number++) {
      Counter counter = new Counter(name + "-" + number, new AtomicLong(), new AtomicLong());
      counters.add(counter);
      while (!isEnding) {
        long expected = counter.sent.incrementAndGet();
        String answer = increment.apply(counter.key).join();
        if (answer.startsWith("refused")) {
          counter.sent.decrementAndGet();
        } else if (answer.equals("ok " + expected)) {
          counter.acknowledged.incrementAndGet();
        } else {
          if (answer.startsWith("ok")) {
            report.problem("increment " + expected + " of " + counter.key + " returned " + answer);
          }
          break;
        }
        LockSupport.parkNanos(5_000_000); // Leaves CPU time to the servers that start.
      }
    }
  }

  /** Checks all keys with a linearizable read, which returns their values between spaces. */
  void verify(String server, Function<String, String> read) {
    List<Counter> all = List.copyOf(counters);
    long[] atLeast =
        all.stream().mapToLong(counter -> counter.acknowledged.get()).toArray();
    String[] values =
        read.apply(String.join(" ", all.stream().map(Counter::key).toList())).split(" ", -1);
    for (int i = 0; i < all.size(); i++) {
      assertThat(values[i].isEmpty() ? 0 : Long.parseLong(values[i]))
          .as("%s on %s", all.get(i).key, server)
          .isBetween(atLeast[i], all.get(i).sent.get());
    }
  }

  /** Returns the acknowledged commands of the writers whose names begin with this text. */
  long acknowledged(String prefix) {
    return counters.stream()
        .filter(counter -> counter.key.startsWith(prefix))
        .mapToLong(counter -> counter.acknowledged.get())
        .sum();
  }

  /** Lets the writers send no further command. */
  void end() {
    isEnding = true;
  }

  void join() throws InterruptedException {
    for (Thread writer : writers) {
      writer.join();
    }
  }
}
