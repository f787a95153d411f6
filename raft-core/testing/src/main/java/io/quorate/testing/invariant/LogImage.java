// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A log on a disk or in the memory of a core: the position after which it begins, and its entries.
 */
public final class LogImage {
  /**
   * An entry with a configuration. The configuration is decoded only once because it is needed
   * after every event.
   */
  private record Configured(EntryId entry, ClusterConfiguration configuration) {
    long index() {
      return entry.index();
    }
  }

  private SnapshotMetadata base;
  private final List<LogEntry> entries;
  private final List<Configured> configurations;

  /** Creates a log without entries that begins after {@code base}. */
  public LogImage(SnapshotMetadata base) {
    this(base, new ArrayList<>(), new ArrayList<>());
  }

  private LogImage(SnapshotMetadata base, List<LogEntry> entries, List<Configured> configurations) {
    this.base = base;
    this.entries = entries;
    this.configurations = configurations;
  }

  /** Returns an independent copy of this log. */
  public LogImage copy() {
    return new LogImage(base, new ArrayList<>(entries), new ArrayList<>(configurations));
  }

  /** Returns the snapshot position after which the log begins. */
  public SnapshotMetadata base() {
    return base;
  }

  /** Returns the index after the base, even if the log has no entry there. */
  public long firstIndex() {
    return base.lastIncluded().index() + 1;
  }

  /** Returns the id of the last entry, or of the base if there is no entry. */
  public EntryId last() {
    return entries.isEmpty() ? base.lastIncluded() : entries.getLast().id();
  }

  /** Returns the entries. Callers must not modify the list. */
  public List<LogEntry> entries() {
    return entries;
  }

  /** Returns whether the log has an entry at this index. */
  public boolean holds(long index) {
    return index >= firstIndex() && index <= last().index();
  }

  /** Returns the entry at this index, which the log must have. */
  public LogEntry entry(long index) {
    return entries.get((int) (index - firstIndex()));
  }

  /** Returns the term of the entry or the base at this index, or -1 if the log has neither. */
  public long termAt(long index) {
    if (index == base.lastIncluded().index()) {
      return base.lastIncluded().term();
    }
    return holds(index) ? entry(index).term() : -1;
  }

  /** Returns whether the log has this entry, or begins directly after it. */
  public boolean holds(EntryId entry) {
    return termAt(entry.index()) == entry.term();
  }

  /** Returns whether the log has this entry, or may have had it before it was compacted. */
  public boolean holdsUpTo(EntryId entry) {
    return entry.index() < base.lastIncluded().index() || holds(entry);
  }

  /**
   * Returns the index of the current configuration, which the base supplies if no entry has one.
   */
  public long configurationIndex() {
    return configurations.isEmpty()
        ? base.configurationIndex()
        : configurations.getLast().index();
  }

  /**
   * Applies one write: sets the base, then removes entries, then appends entries.
   *
   * @param newBase new base, or null to keep the present one
   * @param from index from which all entries are removed, or 0 to remove none
   */
  public void write(@Nullable SnapshotMetadata newBase, long from, List<LogEntry> more) {
    if (newBase != null) {
      beginAfter(newBase);
    }
    if (from > 0) {
      truncateFrom(from);
    }
    append(more);
  }

  /** Returns the current configuration: that of the newest entry with one, or of the base. */
  public ClusterConfiguration configuration() {
    return configurationAt(last().index());
  }

  /**
   * Returns the newest configuration at or below this index. If that entry was compacted away, it
   * is the configuration of the base.
   */
  public ClusterConfiguration configurationAt(long index) {
    for (int i = configurations.size() - 1; i >= 0; i--) {
      if (configurations.get(i).index() <= index) {
        return configurations.get(i).configuration;
      }
    }
    return base.configuration();
  }

  /**
   * Sets a new base and removes the entries up to it. Removes all entries if the log does not have
   * the last entry that the base includes.
   */
  public void beginAfter(SnapshotMetadata newBase) {
    EntryId last = newBase.lastIncluded();
    if (last.index() < base.lastIncluded().index()) {
      throw new InvariantViolation(
          Property.INDEX_ORDER,
          "the log is to begin after " + last + ", but it already begins after "
              + base.lastIncluded());
    }
    if (holds(last)) {
      entries.subList(0, (int) (last.index() - base.lastIncluded().index())).clear();
      configurations.removeIf(configured -> configured.index() <= last.index());
    } else {
      entries.clear();
      configurations.clear();
    }
    base = newBase;
  }

  /**
   * Returns the newest configuration at or below this index and all configurations above it, in log
   * order.
   */
  public List<ClusterConfiguration> configurationsSince(long index) {
    List<ClusterConfiguration> since = new ArrayList<>();
    since.add(configurationAt(index));
    for (Configured configured : configurations) {
      if (configured.index() > index) {
        since.add(configured.configuration);
      }
    }
    return since;
  }

  /** Returns the id of the first entry above this index that has a configuration. */
  public Optional<EntryId> firstConfigurationAfter(long index) {
    return configurations.stream()
        .filter(configured -> configured.index() > index)
        .map(Configured::entry)
        .findFirst();
  }

  /** Removes the entries from this index on, if there are any. */
  public void truncateFrom(long index) {
    if (index < firstIndex()) {
      throw new InvariantViolation(
          Property.INDEX_ORDER,
          "entry " + index + " is to be removed, but the log begins at " + firstIndex());
    }
    if (index <= last().index()) {
      entries.subList((int) (index - firstIndex()), entries.size()).clear();
      configurations.removeIf(configured -> configured.index() >= index);
    }
  }

  /** Appends entries. The first one must follow the last entry of the log. */
  public void append(List<LogEntry> more) {
    for (LogEntry entry : more) {
      if (entry.index() != last().index() + 1) {
        throw new InvariantViolation(
            Property.INDEX_ORDER, "entry " + entry + " is to be written after " + last());
      }
      entries.add(entry);
      if (entry.kind() == EntryKind.CONFIGURATION) {
        configurations.add(
            new Configured(entry.id(), ClusterConfiguration.fromBytes(entry.payload())));
      }
    }
  }

  @Override
  public String toString() {
    return "log " + firstIndex() + ".." + last();
  }
}
