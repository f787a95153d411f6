// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.host.Load;
import io.quorate.examples.bench.ChildJvm;
import io.quorate.examples.bench.LoadResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.HdrHistogram.Histogram;

/** The processes that share the load of a cluster. */
public final class Generators {
  private static final Duration BEFORE_PAUSE = Duration.ofMillis(200);

  private final List<ChildJvm> processes;
  private final List<Long> serverPids;

  Generators(List<ChildJvm> processes, List<Long> serverPids) {
    this.processes = processes;
    this.serverPids = serverPids;
  }

  /**
   * The sum over all generators.
   *
   * @param latencies latencies after the lead-in, in nanoseconds
   * @param rate successful requests in each second after the lead-in
   * @param succeeded number of successful requests, including those of the lead-in
   */
  public record Outcome(Histogram latencies, double rate, long succeeded, long failed) {}

  /** Runs the load for both times, and waits until all requests have ended. */
  public Outcome run(Load load, Duration leadIn, Duration duration) throws IOException {
    if (load.pausedServer().isEmpty()) {
      return runShares(load, leadIn, duration);
    }
    processes.forEach(process -> process.ask("prepare " + load.toLine()));
    runShares(load, Duration.ZERO, BEFORE_PAUSE);
    // No lead-in follows, because the requests that discover the pause are the slow ones.
    Pause pause = new Pause(List.of(serverPids.get(load.pausedServer().getAsInt())));
    try (pause) {
      return runShares(load, Duration.ZERO, duration);
    }
  }

  private Outcome runShares(Load load, Duration leadIn, Duration duration) {
    List<ChildJvm> busy = processes.subList(0, Math.min(processes.size(), load.amount()));
    for (int i = 0; i < busy.size(); i++) {
      busy.get(i)
          .send("run " + leadIn + " " + duration + " "
              + load.share(i, busy.size()).toLine());
    }
    Histogram latencies = new Histogram(3);
    double rate = 0;
    long succeeded = 0;
    long failed = 0;
    for (ChildJvm process : busy) {
      String[] words = process.readLine().split(" ", 2);
      LoadResult result = LoadResult.parse(words[1]);
      latencies.add(result.latencies());
      rate += result.latencies().getTotalCount() / result.seconds();
      succeeded += Long.parseLong(words[0]);
      failed += result.failed();
      if (result.failed() > 0) {
        System.err.println(result.failed() + " requests failed, first: " + result.firstFailure());
      }
    }
    return new Outcome(latencies, rate, succeeded, failed);
  }
}
