// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.log;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The log of this server, including entries that are not on disk yet.
 *
 * <p>It knows the term of every entry and all configurations, and keeps the newest entries in
 * memory. The driver loads older entries from the disk. {@code Persistence} knows what is on disk.
 */
public final class RaftLog {
  private EntryId base;
  private final TermRuns runs = new TermRuns();
  private final ConfigurationHistory configurations;
  private final FailedCommandOutcomes outcomes = new FailedCommandOutcomes();
  private final EntryCache cache;
  private final long cacheBytes;
  private long lastIndex;

  /** This group's share of the server's memory for entries. */
  private long memoryLimit = Long.MAX_VALUE;

  public RaftLog(RecoveredLog recovered, long cacheBytes) {
    this.base = recovered.base().lastIncluded();
    this.lastIndex = recovered.lastIndex();
    this.cache = new EntryCache(lastIndex + 1, cacheBytes);
    this.cacheBytes = cacheBytes;
    this.configurations = new ConfigurationHistory(recovered.base());
    recovered.termStarts().forEach(runs::append);
    recovered.controlEntries().forEach(configurations::append);
    recovered.controlEntries().forEach(outcomes::append);
  }

  /** Returns the entry after which the log begins. */
  public EntryId base() {
    return base;
  }

  public long lastIndex() {
    return lastIndex;
  }

  /** Returns the last entry, or the base if the log is empty. */
  public EntryId last() {
    return new EntryId(lastIndex, termAt(lastIndex));
  }

  /** Returns the term of the entry at this index, or -1 if the log does not contain it. */
  public long termAt(long index) {
    if (index < base.index() || index > lastIndex) {
      return -1;
    }
    return index == base.index() ? base.term() : runs.termAt(index);
  }

  /** Returns whether the log contains this entry or begins directly after it. */
  public boolean holds(EntryId entry) {
    return termAt(entry.index()) == entry.term();
  }

  /**
   * Returns the last index up to this one whose entry has at most this term. If another log has
   * this term at this index, no entry between the two indexes can match, because terms never
   * decrease (paper §5.3).
   */
  public long lastNotBeyond(long index, long term) {
    long highest = Math.min(index, lastIndex);
    return highest <= base.index() ? highest : runs.lastAtOrBelow(highest, term);
  }

  /** Returns the current configuration: the newest one in the log, committed or not (§4.1). */
  public ClusterConfiguration configuration() {
    return configurations.current();
  }

  /** Returns the index of the entry with the current configuration, or 0 for the first one. */
  public long configurationIndex() {
    return configurations.currentIndex();
  }

  /** Returns the index of the entry with the configuration of {@link #configurationAt}. */
  public long configurationIndexAt(long index) {
    return configurations.indexAt(index);
  }

  /** Returns the newest configuration up to this index. */
  public ClusterConfiguration configurationAt(long index) {
    return configurations.at(index);
  }

  /** Returns the same on a leader, or the first configuration that it knows if that is later. */
  public ClusterConfiguration knownConfigurationAt(long index) {
    return configurations.knownAt(index);
  }

  /** Returns the decided outcomes of failed commands. */
  public FailedCommandOutcomes outcomes() {
    return outcomes;
  }

  /**
   * Returns the description of a snapshot at this index, or null if the log does not contain it.
   */
  public @Nullable SnapshotMetadata snapshotAt(long index) {
    long term = termAt(index);
    return term < 0 ? null : configurations.snapshotAt(new EntryId(index, term));
  }

  /** Removes the entries up to a snapshot. */
  public void compact(SnapshotMetadata newBase) {
    base = newBase.lastIncluded();
    runs.compact(base.index());
    configurations.compact(base.index());
    outcomes.compact(base.index());
  }

  /**
   * Replaces the whole log by a snapshot. Entries after the snapshot are removed too, because they
   * may conflict with the log of the leader (S3).
   */
  public void install(SnapshotMetadata snapshot) {
    base = snapshot.lastIncluded();
    lastIndex = base.index();
    runs.truncateFrom(0);
    configurations.install(snapshot);
    outcomes.truncateFrom(0);
    cache.restart(lastIndex + 1);
  }

  /** Adds the entry after the last one. */
  public void append(LogEntry entry) {
    if (entry.index() != lastIndex + 1) {
      throw new ProtocolViolation("entry " + entry + " does not follow index " + lastIndex);
    }
    runs.append(entry.index(), entry.term());
    configurations.append(entry);
    outcomes.append(entry);
    cache.append(entry);
    lastIndex = entry.index();
  }

  /** Removes all entries from this index on, and their configurations. */
  public void truncateFrom(long index) {
    runs.truncateFrom(index);
    configurations.truncateFrom(index);
    outcomes.truncateFrom(index);
    cache.truncateFrom(index);
    lastIndex = index - 1;
  }

  /** Returns whether {@link #slice} can return this entry. */
  public boolean isInMemory(long index) {
    return cache.contains(index);
  }

  public boolean isCacheHalfEmpty() {
    return cache.isHalfEmpty();
  }

  /** Returns consecutive entries, at least one, or null if the first one must be loaded. */
  public @Nullable List<LogEntry> slice(long from, long through, int maxEntries, long maxBytes) {
    return cache.slice(from, Math.min(through, lastIndex), maxEntries, maxBytes);
  }

  public long cachedBytes() {
    return cache.bytes();
  }

  /** Removes entries from memory that are on disk; see {@link EntryCache#evict}. */
  public void evict(long durableIndex, long settledIndex) {
    cache.evict(durableIndex, settledIndex);
  }

  /**
   * Sets this group's share of the server's memory for entries, and removes those that exceed it.
   * The cache gets half of the share, and the state machine a quarter. The rest is for entries that
   * are loaded for followers.
   */
  public void limitMemory(long bytes, long durableIndex, long settledIndex) {
    memoryLimit = bytes;
    cache.limit(Math.min(cacheBytes, bytes / 2));
    evict(durableIndex, settledIndex);
    cache.shrink();
  }

  /** Returns how many bytes of entries the share allows the state machine to hold, at least 1. */
  public long applyLimit() {
    return Math.max(1, memoryLimit / 4);
  }
}
