// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.cluster;

import io.quorate.benchmark.engine.ChildJvm;
import io.quorate.benchmark.engine.LoadResult;
import io.quorate.benchmark.host.Host;
import io.quorate.benchmark.host.Load;
import io.quorate.benchmark.results.Metric;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The processes that share the load of a cluster. */
public final class Generators {
  private final List<ChildJvm<Host>> processes;
  private final List<ChildJvm<Host>> servers;

  Generators(List<ChildJvm<Host>> processes, List<ChildJvm<Host>> servers) {
    this.processes = processes;
    this.servers = servers;
  }

  ChildJvm<Host> first() {
    return processes.get(0);
  }

  /** Runs an {@linkplain Load#isEvent event} in the first process, and returns its figures. */
  Map<Metric, Double> runEvent(Load load) {
    if (load.kind() == Load.Kind.CLEANER) {
      processes.forEach(process -> Steps.tell(process, host -> host.prepare(load)));
    }
    return processes.get(0).call(host -> host.runEvent(load));
  }

  /** Runs the load for both times, and waits until all requests have ended. */
  public LoadResult run(Load load, Duration leadIn, Duration duration) {
    List<ChildJvm<Host>> busy = load.isOnAllServers()
        ? servers
        : processes.subList(0, Math.min(processes.size(), load.amount()));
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
