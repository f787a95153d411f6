// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench;

import io.quorate.examples.bench.servers.Workload;
import java.io.PrintWriter;
import java.util.Locale;
import picocli.CommandLine.Help.Ansi;

/** Prints the progress of a run. On a terminal, each report replaces the last one. */
final class ProgressLine {
  private static final String REWRITE =
      "\r\u001B[K"; // moves to the start of the line and clears the line

  private final PrintWriter out;
  private final Workload workload;
  private final boolean terminal = Ansi.AUTO.enabled();
  private int seconds;
  private long lastReport = System.nanoTime();
  private long lastSucceeded;

  ProgressLine(PrintWriter out, Workload workload) {
    this.out = out;
    this.workload = workload;
  }

  /**
   * Reports another second of the run.
   *
   * @param succeeded number of commands that have succeeded since the start
   */
  void report(long succeeded) {
    long now = System.nanoTime();
    double rate = (succeeded - lastSucceeded) * 1e9 / (now - lastReport);
    seconds++;
    long warmup = workload.warmup().toSeconds();
    String phase = seconds <= warmup
        ? "warm-up " + seconds + "/" + warmup + " s"
        : "measuring " + (seconds - warmup) + "/" + workload.duration().toSeconds() + " s";
    String text =
        String.format(Locale.ROOT, "%-18s %,10.0f ops/s  %,d done", phase, rate, succeeded);
    out.print(terminal ? REWRITE + text : text + System.lineSeparator());
    out.flush();
    lastReport = now;
    lastSucceeded = succeeded;
  }

  /** Clears the line on a terminal. */
  void end() {
    if (terminal) {
      out.print(REWRITE);
      out.flush();
    }
  }
}
