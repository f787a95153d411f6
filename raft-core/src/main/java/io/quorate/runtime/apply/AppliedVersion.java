// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import io.quorate.core.api.InitialState;
import io.quorate.core.api.StopReason.Remedy;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.worker.NodeFailure;

/**
 * The configuration and so the version of the commands at the place in the log that the state
 * machine has reached. It comes from the committed configurations, so it rises at the same index on
 * all servers.
 */
public final class AppliedVersion {
  private final int supported;
  private ClusterConfiguration current;

  /**
   * Creates the version of a server that starts.
   *
   * @param supported latest version that the state machine supports
   * @throws IllegalStateException if the state machine is already beyond this version
   */
  public AppliedVersion(int supported, InitialState start) {
    this.supported = supported;
    current = start.log().base().configuration();
    for (LogEntry entry : start.log().controlEntries()) {
      if (entry.kind() == EntryKind.CONFIGURATION && entry.index() <= start.lastApplied()) {
        current = ClusterConfiguration.fromBytes(entry.payload());
      }
    }
    require(supported, current);
  }

  /**
   * Refuses a configuration with a later version than this release supports.
   *
   * @throws IllegalStateException if the version is later
   */
  public static void require(int supported, ClusterConfiguration configuration) {
    if (configuration.version() > supported) {
      throw new IllegalStateException("the cluster uses version " + configuration.version()
          + " of the commands, but this release supports only version " + supported
          + ": install a later release");
    }
  }

  /** Returns the version of the next command. */
  int current() {
    return current.version();
  }

  ClusterConfiguration configuration() {
    return current;
  }

  /** Moves on after an entry that is not a command. */
  void pass(LogEntry entry) throws NodeFailure {
    if (entry.kind() == EntryKind.CONFIGURATION) {
      ClusterConfiguration configuration = ClusterConfiguration.fromBytes(entry.payload());
      try {
        require(supported, configuration);
      } catch (IllegalStateException e) {
        throw new NodeFailure("stopped before entry " + entry.id(), Remedy.REPAIR, e);
      }
      current = configuration;
    }
  }

  /** Moves on to the end of a snapshot. */
  void restored(SnapshotMetadata snapshot) {
    current = snapshot.configuration();
  }
}
