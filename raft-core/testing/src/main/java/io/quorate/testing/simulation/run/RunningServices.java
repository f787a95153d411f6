// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The leader services of a group that run at the moment. A service may run beside that of a later
 * leader for two election timeouts, and for three in a group that can be quiescent.
 *
 * <p>The time counts on the clock of the old leader, and only while its process runs and no link is
 * throttled. Answers that the network has delayed extend it by their delay.
 */
public final class RunningServices {
  /** A service that has started. Its end is either its close or the death of its process. */
  public record Service(NodeId server, SimulatedWorkers workers, long token) {}

  /** Time for the last answer on a healthy network, and for the steps of the old leader. */
  private static final long TOLERANCE_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final List<Service> running = new ArrayList<>();

  public void started(Service service, Run run) {
    run.violations().check(() -> run.oracle().tokens().started(service.server, service.token));
    run.tally().outcome("leader service");
    running.removeIf(other -> !other.workers.areAlive());
    // Only tests can switch the leader's check of its quorum off, and only in the first group.
    if (run.settings().checkQuorum() || !run.group().equals(GroupId.FIRST)) {
      for (Service other : running) {
        run.tally().outcome("two leader services");
        boolean isLater = service.token > other.token;
        new Overlap(run, isLater ? other : service, isLater ? service : other).check();
      }
    }
    running.add(service);
  }

  public void closed(Service service) {
    running.remove(service);
  }

  /** Two services that run at the same time. */
  private final class Overlap {
    private final Run run;
    private final Service old;
    private final Service later;
    private long since;
    private long sinceOnOwnClock;

    Overlap(Run run, Service old, Service later) {
      this.run = run;
      this.old = old;
      this.later = later;
      begin();
    }

    private void begin() {
      since = run.time().now();
      sinceOnOwnClock = old.workers.nanoTime();
    }

    void check() {
      if (run.delays().heldUpUntil(old.server) > since) {
        begin();
      }
      long now = run.time().now();
      long timeout = run.oracle().stateOf(old.server).electionTimeout();
      int timeouts = run.group().equals(GroupId.FIRST) ? 2 : 3;
      long lasted = Math.min(now - since, old.workers.nanoTime() - sinceOnOwnClock)
          - run.delays().latency();
      if (lasted > timeouts * timeout + TOLERANCE_NANOS) {
        run.violations()
            .report(new InvariantViolation(
                Property.LEADER_SERVICES,
                "the service of " + old.server + " with the token " + old.token
                    + " has run beside that of " + later.server + " with the token " + later.token
                    + " for more than " + timeouts + " election timeouts"));
        return;
      }
      run.time().at(now + timeout / 8, () -> {
        if (runs(old) && runs(later)) {
          check();
        }
      });
    }

    private boolean runs(Service service) {
      return service.workers.areAlive() && running.contains(service);
    }
  }
}
