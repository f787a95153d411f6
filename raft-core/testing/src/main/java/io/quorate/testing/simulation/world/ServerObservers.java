// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.model.GroupId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.CoreObserver;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.machine.CannotApplyException;
import io.quorate.testing.simulation.oracle.FirstViolation;
import io.quorate.testing.simulation.oracle.Oracle;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.testing.simulation.time.EntryTimeCheck;
import io.quorate.testing.simulation.time.LeaderClockCheck;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the observers that report the steps of a group's replicas to the oracle, the trace and
 * the tally.
 */
final class ServerObservers<C, R, S extends StateMachine<C, R>> {
  private final GroupId group;
  private final VirtualTime time;
  private final Oracle oracle;
  private final FirstViolation violations;
  private final Tally tally;
  private final Trace trace;
  private final WaitingEvents waitingEvents;
  private final EntryTimeCheck times;

  /**
   * Creates observers for the replicas of a group.
   *
   * @param times checks the time of new entries
   */
  ServerObservers(Run run, WaitingEvents waitingEvents, EntryTimeCheck times) {
    this.group = run.group();
    this.time = run.time();
    this.oracle = run.oracle();
    this.violations = run.violations();
    this.tally = run.tally();
    this.trace = run.trace();
    this.waitingEvents = waitingEvents;
    this.times = times;
  }

  /** Returns an observer that checks each step of a server's core. */
  CoreObserver ofCore(Server<C, R, S> server, SimulatedWorkers workers) {
    LeaderClockCheck leaderTime = times.ofProcess();
    return new CoreObserver() {
      private long term;

      @Override
      public void stepped(long now, Input input, RaftCore core) {
        tally.event();
        trace.stepped(time.now(), group, server.id(), input);
        if (input instanceof Input.Received received) {
          oracle.received(received.message(), now);
          if (isSupport(received.message()) && core.term() > term) {
            countChallenge(server, core.status());
          }
        } else if (input instanceof Input.BytesArriving arriving) {
          oracle.busyLink(server.id(), arriving.from(), now);
        } else if (input instanceof Input.BytesDelivered delivered) {
          oracle.busyLink(server.id(), delivered.to(), now);
        } else if (input instanceof Input.Coalescing coalescing && coalescing.isWanted()) {
          tally.outcome("group: patient");
        }
        term = core.term();
      }

      @Override
      public void flushed(long now, List<Effect> effects, RaftCore core) {
        term = core.term();
        if (workers.areAlive()) {
          violations.check(() -> {
            CoreStatus before = oracle.stateOf(server.id()).status();
            CoreStatus status = oracle.flushed(server.id(), effects, core, now);
            leaderTime.flushed(status, core.entryTime(), time.now());
            trace.flushed(time.now(), group, status, effects);
            waitingEvents.observed(before, status, effects);
            if (status.role() == RaftRole.STOPPED
                && !(server.mayStop() && isForDisk(status.stopReason()))
                && !CannotApplyException.isReason(String.valueOf(status.stopReason()))) {
              throw new InvariantViolation(
                  Property.NO_UNEXPECTED_STOP,
                  server.id() + " stopped without cause: " + status.stopReason());
            }
          });
        }
      }
    };
  }

  private static boolean isSupport(Message message) {
    return message instanceof Wait wait && wait.signal() == Wait.Signal.SUPPORT;
  }

  private void countChallenge(Server<C, R, S> server, CoreStatus candidate) {
    tally.outcome(Tally.CHALLENGE);
    if (server.config().leaseReads()) {
      tally.outcome(Tally.CHALLENGE_WITH_LEASES);
    }
    if (candidate.configuration().isJoint()) {
      tally.outcome(Tally.JOINT_CHALLENGE);
    }
  }

  /** Returns whether a server has stopped because it cannot rely on its disk. */
  private static boolean isForDisk(@Nullable String reason) {
    return reason != null
        && (reason.startsWith("writing the log failed")
            || reason.startsWith("reading the log")
            || reason.matches("the snapshot of .* cannot be restored: .*"));
  }
}
