// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * State machine of a node. It records the commands that it has applied and keeps them in memory.
 */
public final class RecordingMachine {
  private final List<String> commands = new ArrayList<>();
  private SnapshotMetadata position = SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY);
  private ServerSessions sessions = new ServerSessions();
  private long fingerprint;

  /** Creates a state machine from a snapshot, or an empty one if the snapshot is null. */
  RecordingMachine(@Nullable Snapshot snapshot) {
    if (snapshot != null) {
      restore(snapshot);
    }
  }

  /** Returns the index of the last applied entry. */
  public long appliedIndex() {
    return position.lastIncluded().index();
  }

  /**
   * Returns the last applied entry and the newest applied configuration. Before the first
   * configuration is applied, the configuration is empty and has index 0.
   */
  public SnapshotMetadata position() {
    return position;
  }

  /** Returns the applied commands, in order. */
  public List<String> commands() {
    return commands;
  }

  /** Returns a hash of the state. */
  public long fingerprint() {
    return 31 * fingerprint + sessions.toBytes().hashCode();
  }

  /** Returns a copy of the state. */
  MachineState state() {
    return new MachineState(commands, sessions.toBytes());
  }

  /** Applies the next entry. Returns the outcome for the client that proposed it. */
  TrackedProposal.Outcome apply(LogEntry entry) {
    if (entry.index() != appliedIndex() + 1) {
      throw new ScenarioFailure(
          "the core asked to apply " + entry + " right after index " + appliedIndex());
    }
    if (entry.kind() == EntryKind.CONFIGURATION) {
      moveTo(entry.id(), ClusterConfiguration.fromBytes(entry.payload()), entry.index());
    } else {
      moveTo(entry.id(), position.configuration(), position.configurationIndex());
    }
    if (entry.kind() == EntryKind.COMMAND) {
      add(entry.payload().toUtf8());
    }
    return sessions.apply(entry, this::add);
  }

  /** Skips a command that counts as failed. */
  void skip(LogEntry entry) {
    moveTo(entry.id(), position.configuration(), position.configurationIndex());
  }

  private void moveTo(EntryId entry, ClusterConfiguration configuration, long index) {
    position = new SnapshotMetadata(entry, configuration, index);
  }

  private void add(String command) {
    commands.add(command);
    long mixed = (fingerprint + command.hashCode() + 1) * 0x9E3779B97F4A7C15L;
    fingerprint = mixed ^ (mixed >>> 29);
  }

  /** Replaces the state with that of a snapshot. */
  void restore(Snapshot snapshot) {
    if (snapshot.index() < appliedIndex()) {
      throw new ScenarioFailure("the core asked to go back from index " + appliedIndex()
          + " to the snapshot of " + snapshot.lastIncluded());
    }
    commands.clear();
    fingerprint = 0;
    snapshot.state().commands().forEach(this::add);
    sessions = new ServerSessions(snapshot.state().sessions());
    position = snapshot.metadata();
  }
}
