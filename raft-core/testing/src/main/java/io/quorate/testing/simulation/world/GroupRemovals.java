// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.run.Run;
import java.io.IOException;
import java.util.function.Consumer;

/**
 * Deletes groups on single servers, as the manual tells an application to: it repeats the call
 * after an exception, and after a start that still finds the group.
 */
public final class GroupRemovals<C, R, S extends StateMachine<C, R>> {
  private final Run run;
  private final Consumer<Server<C, R, S>> crash;

  /**
   * Creates the deletions of a run.
   *
   * @param crash ends the process of a server
   */
  GroupRemovals(Run run, Consumer<Server<C, R, S>> crash) {
    this.run = run;
    this.crash = crash;
  }

  /** Deletes a group on a server after this time, unless the present process has ended by then. */
  void deleteAfter(long nanos, Group<C, R, S> group, Server<C, R, S> server) {
    ServerProcess process = server.process();
    if (process != null) {
      run.time().at(run.time().now() + nanos, () -> {
        if (process.workers().areAlive()) {
          group.check(() -> delete(group, server, process));
        }
      });
    }
  }

  private void delete(Group<C, R, S> group, Server<C, R, S> server, ServerProcess process) {
    try {
      process.runtime().delete(group.id());
      if (process.workers().areAlive() && hasData(server, group.id())) {
        throw violation(server, "keeps data after the deletion");
      }
    } catch (IllegalStateException _) {
      // A real caller waits for the last writes of the node. Simulated workers cannot wait.
      deleteAfter(run.settings().electionNanos() / 20, group, server);
    } catch (IOException e) {
      if (process.workers().areAlive() && !server.mayStop()) {
        throw violation(server, "cannot delete the group: " + e);
      } else if (process.workers().areAlive()) {
        crash.accept(server);
      }
    }
    server.forget(group.id());
    group.oracle().died(server.id());
  }

  /**
   * Checks that a server has found either a whole deleted group or nothing of it at its start, and
   * deletes what it has found.
   */
  void resume(Group<C, R, S> group, Server<C, R, S> server) {
    RecoveredLog log = server.disk().image(group.id()).orElse(null);
    boolean hasSnapshot = !server.disk().publishedSnapshots(group.id()).isEmpty();
    group.check(() -> {
      if (log == null && hasSnapshot) {
        throw violation(server, "has deleted the log, but keeps a snapshot");
      }
      if (log != null && !hasSnapshot && needsSnapshot(log)) {
        throw violation(server, "has deleted the snapshots, but keeps the log");
      }
    });
    if (log != null) {
      deleteAfter(0, group, server);
    }
  }

  private boolean needsSnapshot(RecoveredLog log) {
    return log.base().lastIncluded().index() > 0 && !run.settings().durableState();
  }

  /** Returns whether the disk of a server has a log or a snapshot of a group. */
  public static boolean hasData(Server<?, ?, ?> server, GroupId group) {
    return server.disk().image(group).isPresent()
        || !server.disk().publishedSnapshots(group).isEmpty();
  }

  private static InvariantViolation violation(Server<?, ?, ?> server, String what) {
    return new InvariantViolation(Property.RESOURCES, server.id() + " " + what);
  }
}
