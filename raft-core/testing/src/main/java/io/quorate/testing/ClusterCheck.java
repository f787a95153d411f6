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
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.session.KeyedCommand;
import io.quorate.spi.LogStorage;
import io.quorate.testing.files.FileTrees;
import io.quorate.testing.state.StateMachineCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A run of {@link TestCluster#checkStateMachine}, which gives the check the log and the servers.
 */
final class ClusterCheck<C, R, S extends StateMachine<C, R>> {
  private static final int MAX_PASSED_WAITS = 5;

  /** Number of replays in the next second that have found nothing, by the hash of their caller. */
  private static final Map<Integer, Integer> PASSED_WAITS = new ConcurrentHashMap<>();

  private static final Duration FEED_TIMEOUT = Duration.ofMillis(100);

  private final TestCluster<C, R, S> cluster;
  private final TestServers<C, R, S> servers;
  private final NodeId source;
  private final ServerSettings<C, R, S> release;
  private final StateMachineCheck<C, R> check;
  private final List<Path> directories = new ArrayList<>();
  private boolean isCompacted;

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
    boolean canReplay = !StateMachineCheck.isOnDisk(machine) || release.onDisk() != null;
    try {
      if (!canReplay) {
        check.note("the replay and the snapshots of a state on disk need TestCluster.startOnDisk");
      } else {
        check.requireJsonSnapshot();
        check.replay(commands);
        check.replayFailed(commands, failedCommands());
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
      if (canReplay && !commands.isEmpty()) {
        replayInNextSecond(commands, machine);
      }
      check.replayTyped(commands, servers.checks().queries);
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

  /**
   * A loop over a thousand seeds must not take a thousand seconds. Each call stack counts for
   * itself, so that no test depends on those that ran before it.
   */
  private void replayInNextSecond(List<Entry<C>> commands, S machine) throws Exception {
    List<String> stack = StackWalker.getInstance()
        .walk(frames ->
            frames.map(frame -> frame + "@" + frame.getByteCodeIndex()).toList());
    int caller = Objects.hash(machine.getClass().getName(), stack);
    if (PASSED_WAITS.getOrDefault(caller, 0) < MAX_PASSED_WAITS) {
      check.replayInNextSecond(commands);
      PASSED_WAITS.merge(caller, 1, Integer::sum);
    }
  }

  @SuppressWarnings("ReferenceEquality")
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

  /** Reads the commands that count as failed from the log, because the change feed omits them. */
  private List<Entry<C>> failedCommands() throws IOException {
    LogStorage log = servers.log(source);
    RecoveredLog outline = log.recover(GroupId.FIRST).orElseThrow();
    if (isCompacted || outline.base().lastIncluded().index() > 0) {
      return List.of();
    }
    SortedMap<Long, Entry<C>> failed = new TreeMap<>();
    for (LogEntry control : outline.controlEntries()) {
      CommandOutcome outcome = CommandOutcome.isIn(control) ? CommandOutcome.of(control) : null;
      if (outcome != null && outcome.failsCommand()) {
        long index = outcome.index();
        LogEntry entry = log.entries(GroupId.FIRST, index, index, 1).get(0);
        int version = versionAt(outline, index);
        try {
          C command = release.codec().decode(KeyedCommand.commandIn(entry));
          failed.put(
              index,
              new Entry<>(
                  index, entry.term(), Instant.ofEpochMilli(entry.time()), command, version));
        } catch (RuntimeException _) {
          // The command has failed in the codec, so no state machine has got it.
        }
      }
    }
    return List.copyOf(failed.values());
  }

  private static int versionAt(RecoveredLog log, long index) {
    ClusterConfiguration configuration = log.base().configuration();
    for (LogEntry entry : log.controlEntries()) {
      if (entry.kind() == EntryKind.CONFIGURATION && entry.index() < index) {
        configuration = ClusterConfiguration.fromBytes(entry.payload());
      }
    }
    return configuration.version();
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
      } catch (CompactedException _) {
        isCompacted = true;
        check.note("the log is compacted, so no command was replayed");
        return List.of();
      }
    }
    if (commands.isEmpty()) {
      check.note("the log has no commands to replay");
    }
    return List.copyOf(commands);
  }
}
