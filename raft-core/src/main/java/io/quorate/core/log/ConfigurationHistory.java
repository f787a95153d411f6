// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * The configurations in a log.
 *
 * <p>A configuration takes effect as soon as its entry is in the log, committed or not. If the
 * entry is removed, the configuration before it is in effect again (dissertation §4.1).
 */
final class ConfigurationHistory {
  private record Configured(long index, ClusterConfiguration configuration) {}

  private final List<Configured> history = new ArrayList<>();

  /** The last element of the history, for which each batch asks many times. */
  private Configured current;

  ConfigurationHistory(SnapshotMetadata base) {
    current = new Configured(base.configurationIndex(), base.configuration());
    history.add(current);
  }

  /** Returns the current configuration. */
  ClusterConfiguration current() {
    return current.configuration;
  }

  /** Returns the index of the entry with the current configuration. */
  long currentIndex() {
    return current.index;
  }

  /**
   * Returns the description of a snapshot up to this entry, with the newest configuration up to it.
   */
  SnapshotMetadata snapshotAt(EntryId entry) {
    Configured configured = newestAt(entry.index());
    return new SnapshotMetadata(entry, configured.configuration, configured.index);
  }

  /** Returns the newest configuration up to this index. */
  ClusterConfiguration at(long index) {
    return newestAt(index).configuration;
  }

  /** Returns the index of the entry with the configuration that {@link #at} returns. */
  long indexAt(long index) {
    return newestAt(index).index;
  }

  /**
   * Returns that configuration, or else the first one that is known. A server that has joined later
   * does not know the configuration of index 0. The log must contain a configuration with voters.
   */
  ClusterConfiguration knownAt(long index) {
    ClusterConfiguration then = at(index);
    return then.voters().isEmpty() ? history.get(1).configuration : then;
  }

  private Configured newestAt(long index) {
    int newest = history.size() - 1;
    while (newest > 0 && history.get(newest).index > index) {
      newest--;
    }
    return history.get(newest);
  }

  /** Forgets the configurations that an entry up to this index has replaced. */
  void compact(long index) {
    while (history.size() > 1 && history.get(1).index <= index) {
      history.remove(0);
    }
  }

  /** Replaces all configurations by that of a snapshot (M24). */
  void install(SnapshotMetadata snapshot) {
    history.clear();
    add(snapshot.configurationIndex(), snapshot.configuration());
  }

  private void add(long index, ClusterConfiguration configuration) {
    current = new Configured(index, configuration);
    history.add(current);
  }

  /** Adds the configuration of an entry, if the entry contains one. */
  void append(LogEntry entry) {
    if (entry.kind() == EntryKind.CONFIGURATION) {
      add(entry.index(), ClusterConfiguration.fromBytes(entry.payload()));
    }
  }

  /** Forgets the configurations from this index on, except the oldest one. */
  void truncateFrom(long index) {
    while (history.size() > 1 && currentIndex() >= index) {
      history.removeLast();
      current = history.getLast();
    }
  }
}
