// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.counter;

import io.quorate.transport.netty.RaftClient;
import java.util.Collection;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import picocli.CommandLine.Help.Ansi;

/** Adds random numbers at a steady pace. On a terminal, the last line shows the progress. */
final class SteadyLoad implements AutoCloseable {
  private static final String CLEAR_LINE = Ansi.AUTO.enabled() ? "\r\u001B[K" : "";

  private final RaftClient<Long, Long> client;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Collection<CompletableFuture<?>> additions = new ConcurrentLinkedQueue<>();
  private final AtomicLong sum = new AtomicLong();

  @SuppressWarnings("FutureReturnValueIgnored") // The tasks end with the timer.
  SteadyLoad(RaftClient<Long, Long> client, int perSecond) {
    this.client = client;
    timer.scheduleAtFixedRate(this::add, 0, 1_000_000_000 / perSecond, TimeUnit.NANOSECONDS);
    if (!CLEAR_LINE.isEmpty()) {
      timer.scheduleAtFixedRate(this::showProgress, 0, 200, TimeUnit.MILLISECONDS);
    }
  }

  private CompletableFuture<?> add() {
    long number = ThreadLocalRandom.current().nextLong(100);
    sum.addAndGet(number);
    CompletableFuture<?> addition = client.propose(number);
    additions.add(addition);
    return addition;
  }

  private void showProgress() {
    long acknowledged = additions.stream().filter(CompletableFuture::isDone).count();
    System.out.print(CLEAR_LINE + acknowledged + " numbers acknowledged");
  }

  /** Prints a line above the progress. */
  @SuppressWarnings("AnnotateFormatMethod") // The examples do not depend on Error Prone.
  void say(String format, Object... values) {
    System.out.println(CLEAR_LINE + String.format(Locale.ROOT, format, values));
  }

  /** Returns how long the cluster needs to acknowledge a number that is sent now. */
  long millisUntilNext() {
    long began = System.nanoTime();
    add().join();
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
  }

  /** Stops, and waits for all numbers. Returns their sum, or throws if a number has failed. */
  long end() {
    close();
    while (!timer.isTerminated()) {
      Thread.onSpinWait();
    }
    additions.forEach(CompletableFuture::join);
    say("all %d numbers are acknowledged, and their sum is %d", additions.size(), sum.get());
    return sum.get();
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
