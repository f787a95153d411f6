// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.client;

import io.quorate.Leadership;
import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.oracle.FirstViolation;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.run.RunningServices;
import io.quorate.testing.simulation.time.VirtualTime;
import org.jspecify.annotations.Nullable;

/**
 * A leader service on one server. It proposes a command at its start and after its end, and another
 * one when this server leads again. Only a broken fence lets the last two through.
 */
public final class SimulatedLeaderService<C, R, S extends StateMachine<C, R>> {
  private final Incarnation<C, R, S> incarnation;
  private final Clients<C, R, S> clients;
  private final FirstViolation violations;

  /** Term of the running service, or 0. */
  private long running;

  private @Nullable Leadership<NumberedCommand<C>, R> previous;

  private SimulatedLeaderService(
      Incarnation<C, R, S> incarnation, Clients<C, R, S> clients, FirstViolation violations) {
    this.incarnation = incarnation;
    this.clients = clients;
    this.violations = violations;
  }

  /** Lets a server run the service whenever it leads, and serve the reader of the change feed. */
  public static <C, R, S extends StateMachine<C, R>> void register(
      Incarnation<C, R, S> incarnation, Clients<C, R, S> clients, FirstViolation violations) {
    incarnation
        .node()
        .whileLeader(new SimulatedLeaderService<>(incarnation, clients, violations)::start);
    Run run = clients.run();
    if (run.group().equals(GroupId.FIRST) && run.settings().has(RunFeature.CHANGE_FEED)) {
      clients.feed().follow(incarnation);
    }
  }

  private AutoCloseable start(Leadership<NumberedCommand<C>, R> leadership) {
    if (running != 0) {
      violations.report(new InvariantViolation(
          Property.LEADER_SERVICES,
          incarnation.node().id() + " starts a service in term " + leadership.fence()
              + ", but that of term " + running + " is still running"));
    }
    running = leadership.fence();
    incarnation.machine().leaderServiceStarted(running);
    Run run = clients.run();
    RunningServices.Service service =
        new RunningServices.Service(incarnation.node().id(), incarnation.workers(), running);
    run.services().started(service, run);
    if (previous != null) {
      propose(previous);
    }
    previous = leadership;
    propose(leadership);
    return () -> {
      running = 0;
      run.services().closed(service);
      propose(leadership);
    };
  }

  private void propose(Leadership<NumberedCommand<C>, R> leadership) {
    try {
      var _ = clients.propose(incarnation, leadership, leadership.fence());
    } catch (RuntimeException | AssertionError e) {
      // An exception of the workload must end the run. The node would only start the service again.
      VirtualTime time = clients.run().time();
      time.at(time.now(), () -> {
        throw e;
      });
    }
  }
}
