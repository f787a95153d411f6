// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.results.Metric;
import io.quorate.examples.bench.engine.ChildJvm;
import io.quorate.examples.bench.engine.LoadResult;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The processes that share the load of a cluster. */
public final class Generators {
  private static final Duration BEFORE_PAUSE = Duration.ofMillis(200);

  private final List<ChildJvm<Host>> processes;
  private final List<Long> serverPids;

  Generators(List<ChildJvm<Host>> processes, List<Long> serverPids) {
    this.processes = processes;
    this.serverPids = serverPids;
  }

  ChildJvm<Host> first() {
    return processes.get(0);
  }

  /** Runs the load for both times, and waits until all requests have ended. */
  public LoadResult run(Load load, Duration leadIn, Duration duration) throws IOException {
    if (load.pausedServer().isEmpty()) {
      return runShares(load, leadIn, duration);
    }
    prepare(load);
    runShares(load, Duration.ZERO, BEFORE_PAUSE);
    // No lead-in follows, because the requests that discover the pause are the slow ones.
    Pause pause = new Pause(List.of(serverPids.get(load.pausedServer().getAsInt())));
    try (pause) {
      return runShares(load, Duration.ZERO, duration);
    }
  }

  private void prepare(Load load) {
    processes.forEach(process -> process.call(host -> {
      host.prepare(load);
      return true;
    }));
  }

  /** Runs an {@linkplain Load#isEvent event} in the first process, and returns its figures. */
  Map<Metric, Double> runEvent(Load load) {
    if (load.kind() == Load.Kind.CLEANER) {
      prepare(load);
    }
    return processes.get(0).call(host -> host.runEvent(load));
  }

  private LoadResult runShares(Load load, Duration leadIn, Duration duration) {
    List<ChildJvm<Host>> busy = processes.subList(0, Math.min(processes.size(), load.amount()));
    List<Supplier<LoadResult>> shares = new ArrayList<>();
    for (int i = 0; i < busy.size(); i++) {
      Load share = load.share(i, busy.size());
      shares.add(busy.get(i).send(host -> host.run(share, leadIn, duration)));
    }
    LoadResult result =
        shares.stream().map(Supplier::get).reduce(LoadResult::plus).orElseThrow();
    if (result.failed() > 0) {
      System.err.println(result.failed() + " requests failed, first: " + result.firstFailure());
    }
    return result;
  }
}
