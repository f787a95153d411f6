// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.machine.JsonStateProbe;
import io.quorate.testing.state.JsonStateMachines;
import io.quorate.text.SafeLogger;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The checks of states that each {@link TestCluster} makes unasked. One warns of a divergence. The
 * other finds the first entry after which a server could not take a snapshot of its JSON state. The
 * server logs that at once and has a finding, and the test fails at its end. So it does after a
 * mistake of a typed command or query.
 */
final class StateChecks {
  private static final SafeLogger LOG = SafeLogger.of(TestCluster.class);
  private static final int MAX_QUERIES = 10_000;

  private static final class Monitored {
    final RaftNode<?, ?> node;
    final JsonStateProbe probe;
    long checked = -1;

    Monitored(RaftNode<?, ?> node, JsonStateProbe probe) {
      this.node = node;
      this.probe = probe;
    }
  }

  private final Map<NodeId, Monitored> servers = new TreeMap<>();
  private @Nullable AssertionError first;

  /** The typed queries of the test, by the index of the last command before them. */
  final Map<Long, Set<Object>> queries = new TreeMap<>();

  private int queryCount;

  void onStarted(RaftNode<?, ?> node, StateMachine<?, ?> machine) {
    JsonStateMachines.probeOf(machine).ifPresent(typed -> {
      typed.reportMistakes(mistake -> first = first == null ? new AssertionError(mistake) : first);
      typed.reportQueries((index, query) -> {
        if (queryCount < MAX_QUERIES
            && queries.computeIfAbsent(index, _ -> new LinkedHashSet<>()).add(query)) {
          queryCount++;
        }
      });
    });
    JsonStateProbe.of(machine)
        .ifPresent(probe -> servers.put(node.id(), new Monitored(node, probe)));
  }

  void onCrashed(NodeId id) {
    servers.remove(id);
  }

  /** Checks the servers that have applied an entry in the last step. */
  void afterStep() {
    servers.values().removeIf(server -> {
      long applied = server.node.status().lastApplied();
      if (applied == server.checked) {
        return false;
      }
      server.checked = applied;
      Optional<Exception> failure = server.probe.afterCommand();
      failure.ifPresent(cause -> {
        note(server, cause);
        // The finding takes two failures.
        var _ = server.node.snapshot().exceptionallyCompose(refusal -> server.node.snapshot());
      });
      return failure.isPresent();
    });
  }

  /** Checks the last states, whatever that costs. */
  void beforeClosing() {
    servers.values().forEach(server -> server.probe.now().ifPresent(cause -> note(server, cause)));
    servers.clear();
  }

  private void note(Monitored server, Exception cause) {
    if (first == null) {
      first = new AssertionError(
          "after entry " + server.checked + ", " + server.node.id() + " can take no snapshot: "
              + cause.getMessage(),
          cause);
    }
  }

  /** Logs a warning if the leader knows of a divergence, or if two digests at one index differ. */
  static void warnOfDivergence(
      List<RaftStatus> statuses, Function<NodeId, StateMachine<?, ?>> machines) {
    Map<Long, Long> digests = new HashMap<>();
    for (RaftStatus status : statuses) {
      long digest = digestAtRest(status, machines.apply(status.self()));
      if (status.followers().stream().anyMatch(follower -> follower.difference() != null)
          || (digest != StateMachine.NO_DIGEST
              && digests.computeIfAbsent(status.lastApplied(), index -> digest) != digest)) {
        LOG.warn(
            "the states of the servers differ. TestCluster.checkStateMachine() names the cause");
        return;
      }
    }
  }

  private static long digestAtRest(RaftStatus status, StateMachine<?, ?> machine) {
    // The test may have closed a database already, and a call of a native one could end the JVM.
    try {
      return status.stopReason() != null
              || status.lastApplied() != status.commitIndex()
              || !isInMemory(machine)
          ? StateMachine.NO_DIGEST
          : machine.digest();
    } catch (Throwable _) {
      return StateMachine.NO_DIGEST; // The server logs that itself.
    }
  }

  private static boolean isInMemory(StateMachine<?, ?> machine) throws NoSuchMethodException {
    return machine.getClass().getMethod("lastApplied").getDeclaringClass() == StateMachine.class;
  }

  /** Throws the first failure, once. */
  void report() {
    AssertionError failure = first;
    first = null;
    if (failure != null) {
      throw failure;
    }
  }
}
