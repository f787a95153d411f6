// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.Changes;
import io.quorate.CompactedException;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.StateMachine;
import io.quorate.StatePosition;
import io.quorate.model.NodeId;
import io.quorate.testing.files.FileTrees;
import io.quorate.testing.state.StateMachineCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A run of {@link TestCluster#checkStateMachine}, which gives the check the log and the servers.
 */
final class ClusterCheck<C, R, S extends StateMachine<C, R>> {
  private static final Duration FEED_TIMEOUT = Duration.ofMillis(100);

  private final TestCluster<C, R, S> cluster;
  private final TestServers<C, R, S> servers;
  private final NodeId source;
  private final ServerSettings<C, R, S> release;
  private final StateMachineCheck<C, R> check;
  private final List<Path> directories = new ArrayList<>();

  ClusterCheck(TestCluster<C, R, S> cluster, TestServers<C, R, S> servers) {
    this.cluster = cluster;
    this.servers = servers;
    source = cluster.leader();
    release = servers.release(source);
    check = new StateMachineCheck<>(this::create, release.codec(), servers.stateMachine(source));
  }

  /** Returns what was not compared. */
  List<String> run() {
    List<Entry<C>> commands = commands();
    cluster.settle();
    S machine = servers.stateMachine(source);
    RaftStatus status = servers.node(source).status();
    try {
      if (StateMachineCheck.isOnDisk(machine) && release.onDisk() == null) {
        check.note("the replay and the snapshots of a state on disk need TestCluster.startOnDisk");
      } else {
        check.replay(commands);
        check.restoreFrom(
            machine,
            machine instanceof DurableStateMachine<?, ?> durable
                ? durable.position()
                : StatePosition.of(
                    "check",
                    status.lastApplied(),
                    status.term(),
                    status.configuration().version()));
      }
      List<NodeId> running = servers.statuses().stream().map(RaftStatus::self).toList();
      for (NodeId id : status.configuration().members()) {
        if (running.contains(id)) {
          check.compare(machine, servers.stateMachine(id), source + " and " + id);
        } else {
          check.note(id + " is down");
        }
      }
      return check.notes();
    } catch (Exception e) {
      throw new AssertionError("the state machine failed during the check: " + e, e);
    } finally {
      directories.forEach(FileTrees::delete);
    }
  }

  private S create() throws Exception {
    ServerSettings.OnDisk<S> onDisk = release.onDisk();
    if (onDisk == null) {
      S created = release.stateMachines().get();
      if (created == servers.stateMachine(source)) {
        throw new IllegalStateException(
            "the supplier must create a new state machine for each call");
      }
      return created;
    }
    Path directory = Files.createTempDirectory(onDisk.directory(), "check-");
    directories.add(directory);
    return onDisk.opener().open(directory);
  }

  private List<Entry<C>> commands() {
    RaftNode<C, R> node = servers.node(source);
    long last = node.status().lastApplied();
    List<Entry<C>> commands = new ArrayList<>();
    long next = 1;
    while (next <= last) {
      try {
        Changes<C> changes = cluster.await(node.changes(next, FEED_TIMEOUT));
        commands.addAll(changes.entries());
        next = Math.max(next + 1, changes.next());
      } catch (CompactedException e) {
        check.note("the log is compacted, so no command was replayed");
        return List.of();
      }
    }
    if (commands.isEmpty()) {
      check.note("the log has no commands to replay");
    }
    return commands;
  }
}
