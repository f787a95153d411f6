// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation;

import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.PlanRunner.Failure;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.Plan.Event;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Removes events from a failing plan as long as it violates the same property (delta debugging).
 */
public final class Shrinker {
  private final PlanRunner<?, ?, ?> runner;
  private final Plan plan;
  private final Property property;
  private final long latest;
  private final int maxRuns;
  private final long maxCpuNanos;
  private final long begin = cpuNanos();
  private int runs;

  /**
   * Creates a shrinker for this plan.
   *
   * @param failure failure of the plan. If it happens in the first phase, the smaller plans must
   *     fail there too. A failure of the second phase would be harder to understand.
   * @param maxRuns largest number of plans to play
   */
  public Shrinker(PlanRunner<?, ?, ?> runner, Plan plan, Failure failure, int maxRuns) {
    this(runner, plan, failure, maxRuns, Duration.ofNanos(Long.MAX_VALUE));
  }

  /** Creates a shrinker that also begins no run once this thread has used so much CPU time. */
  public Shrinker(
      PlanRunner<?, ?, ?> runner, Plan plan, Failure failure, int maxRuns, Duration maxCpu) {
    this.maxCpuNanos = maxCpu.toNanos();
    this.runner = runner;
    this.plan = plan;
    this.property = failure.property();
    this.maxRuns = maxRuns;
    long chaos = plan.settings().chaosNanos();
    this.latest = failure.virtualNanos() <= chaos ? chaos : Long.MAX_VALUE;
  }

  /**
   * Returns the smallest failing plan that was found. If it is shrunk again, it stays the same,
   * unless a limit ended the search.
   */
  public Plan shrink() {
    Plan smallest = plan;
    int before;
    do {
      before = smallest.events().size();
      smallest = withoutChunks(smallest);
    } while (smallest.events().size() < before);
    return smallest;
  }

  /** Removes chunks of events, first large ones and then smaller ones. */
  private Plan withoutChunks(Plan whole) {
    Plan smallest = whole;
    int chunk = Math.max(1, plan.events().size() / 2);
    while (mayGoOn()) {
      Plan smaller = withoutChunks(smallest, chunk);
      boolean gained = smaller.events().size() < smallest.events().size();
      smallest = smaller;
      if (chunk == 1 && !gained) {
        break;
      }
      chunk = Math.max(1, gained ? Math.min(chunk, smallest.events().size() / 2) : chunk / 2);
    }
    return smallest;
  }

  private boolean mayGoOn() {
    return runs < maxRuns && cpuNanos() - begin < maxCpuNanos;
  }

  /** Returns a time that the load of the machine does not change, if the JVM measures one. */
  private static long cpuNanos() {
    var threads = ManagementFactory.getThreadMXBean();
    long nanos = threads.isCurrentThreadCpuTimeSupported() ? threads.getCurrentThreadCpuTime() : -1;
    return nanos < 0 ? System.nanoTime() : nanos;
  }

  /** Returns how many plans were played. */
  public int runs() {
    return runs;
  }

  private Plan withoutChunks(Plan whole, int chunk) {
    Plan smallest = whole;
    int from = 0;
    while (from < smallest.events().size() && mayGoOn()) {
      List<Event> fewer = new ArrayList<>(smallest.events());
      fewer.subList(from, Math.min(from + chunk, fewer.size())).clear();
      Plan candidate = smallest.with(fewer);
      if (fails(candidate)) {
        smallest = candidate;
      } else {
        from += chunk;
      }
    }
    return smallest;
  }

  private boolean fails(Plan candidate) {
    runs++;
    return runner
        .play(candidate, new Tally(), new Trace())
        .filter(failure -> failure.property().equals(property) && failure.virtualNanos() <= latest)
        .isPresent();
  }
}
