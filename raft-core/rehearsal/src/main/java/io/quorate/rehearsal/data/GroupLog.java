// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal.data;

import io.quorate.backup.Backup;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.runtime.feature.Extensions;
import io.quorate.spi.LogOutline;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The log of the group that is rehearsed, and the snapshots that belong to it. */
record GroupLog(Source source, GroupId group, RecoveredLog log) {
  private static final int MAX_READ_BYTES = 1 << 20;

  /** Opens the log of this group; by default of the only group, or else of group 0. */
  static GroupLog open(Source source, @Nullable GroupId wanted) throws IOException {
    Set<GroupId> groups = source.groups();
    GroupId group =
        wanted != null ? wanted : groups.size() == 1 ? groups.iterator().next() : GroupId.FIRST;
    if (!groups.contains(group)) {
      throw new IllegalArgumentException("the data has no group " + group.value()
          + ". Choose one of its groups: "
          + groups.stream().map(GroupId::value).limit(10).toList());
    }
    Extensions.requireKnownFacts(group, source.facts(group));
    GroupLog opened = new GroupLog(source, group, source.log(group));
    if (opened.isWitnessIn(opened.log.configuration())) {
      throw new IOException("this is the data of a witness, which has neither commands nor a"
          + " state. Take the data of another server");
    }
    return opened;
  }

  private boolean isWitnessIn(ClusterConfiguration configuration) {
    return configuration.members().stream()
        .map(configuration::member)
        .anyMatch(
            member -> member.isWitness() && member.diskId() == log.hardState().diskId());
  }

  List<LogEntry> entries(long from, long through) throws IOException {
    return source.entries(group, from, through, MAX_READ_BYTES);
  }

  /** Returns the snapshots that a server could use, the oldest first. */
  List<Source.Snapshot> snapshots() throws IOException {
    return source.snapshots(group).stream()
        .filter(each -> isValid(each.metadata()) && !isWitnessIn(each.metadata().configuration()))
        .sorted(Comparator.comparingLong(each -> each.metadata().lastIncluded().index()))
        .toList();
  }

  private boolean isValid(SnapshotMetadata snapshot) {
    return log.hardState().fork().contains(snapshot) && !log.contradicts(snapshot);
  }

  boolean continues(SnapshotMetadata snapshot) {
    EntryId last = snapshot.lastIncluded();
    return spans(last.index()) && LogOutline.termAt(log, last.index()) == last.term();
  }

  private boolean spans(long index) {
    return index >= log.base().lastIncluded().index() && index <= log.lastIndex();
  }

  /** Refuses a backup that is not a state of this log. */
  void requireContinues(Backup backup) throws IOException {
    SnapshotMetadata snapshot = backup.snapshot().metadata();
    String refusal = "the log does not continue the backup, which ends with entry " + backup.last();
    if (!spans(backup.last().index())) {
      throw new IOException(refusal + ": the log has the entries after "
          + log.base().lastIncluded().index() + " up to " + log.lastIndex()
          + ". Take a backup, and copy the directory before the log is compacted beyond it");
    }
    if (!continues(snapshot) || !isValid(snapshot) || !hasMembersOf(snapshot)) {
      throw new IOException(refusal + ": they come from different clusters or forks");
    }
  }

  /**
   * A backup lacks the secret number of its cluster, but the ids of the disks are random too. The
   * first leader writes them just after its election, so an earlier backup fits any equal cluster.
   */
  private boolean hasMembersOf(SnapshotMetadata backup) {
    long index = backup.lastIncluded().index();
    if (log.base().configurationIndex() == index) {
      return true; // The cluster may have been restored from this backup, with new members.
    }
    ClusterConfiguration there = log.base().configuration();
    for (LogEntry entry : log.controlEntries()) {
      if (entry.kind() == EntryKind.CONFIGURATION && entry.index() <= index) {
        there = ClusterConfiguration.fromBytes(entry.payload());
      }
    }
    return there.withCluster(ClusterNumber.UNKNOWN).equals(backup.configuration());
  }

  /** Returns the outcomes by the indexes of their entries. The first one of an entry counts. */
  Map<Long, CommandOutcome> outcomes() {
    Map<Long, CommandOutcome> outcomes = new HashMap<>();
    log.controlEntries().stream()
        .filter(CommandOutcome::isIn)
        .map(CommandOutcome::of)
        .forEach(outcome -> outcomes.putIfAbsent(outcome.index(), outcome));
    return outcomes;
  }

  /** Returns the commands that a server with this log would leave out. */
  Set<Long> failedCommands() {
    Map<Long, Boolean> hasFailed = new HashMap<>();
    outcomes().forEach((index, outcome) -> hasFailed.put(index, outcome.failsCommand()));
    hasFailed.putIfAbsent(log.hardState().failedIndex(), true);
    hasFailed.values().removeIf(failed -> !failed);
    return hasFailed.keySet();
  }

  /** Returns the last index before the version of the commands exceeds this one. */
  long lastIndexOf(int version) {
    for (LogEntry entry : log.controlEntries()) {
      if (entry.kind() == EntryKind.CONFIGURATION
          && ClusterConfiguration.fromBytes(entry.payload()).version() > version) {
        return entry.index() - 1;
      }
    }
    return log.lastIndex();
  }
}
