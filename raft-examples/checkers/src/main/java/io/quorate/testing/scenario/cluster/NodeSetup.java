// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.invariant.LogImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The declaration of a node before it starts: its options and the content of its disk. */
public final class NodeSetup {
  private final NodeId id;
  private final NodeConfig config = new NodeConfig();
  private final Map<Long, ClusterConfiguration> configurations = new TreeMap<>();
  private ClusterConfiguration initial = ClusterConfiguration.EMPTY;
  private List<Long> terms = List.of();
  private EntryId snapshot = EntryId.NONE;
  private @Nullable Long term;
  private boolean disksKnown = true;
  private @Nullable NodeId vote;
  private @Nullable Long commit;

  NodeSetup(NodeId id) {
    this.id = id;
  }

  /**
   * Sets the configuration that the node starts with. It belongs to index 0, or to the snapshot.
   */
  public void initial(ClusterConfiguration configuration) {
    initial = configuration;
  }

  /** Removes the disk ids of the members from the initial configuration, as in a new cluster. */
  public void disksUnknown() {
    disksKnown = false;
  }

  boolean isBootstrapped() {
    return !initial.isEmpty();
  }

  /** Returns the options. */
  public NodeConfig config() {
    return config;
  }

  /** Changes an option. */
  public void set(Consumer<NodeConfig> setting) {
    setting.accept(config);
  }

  /** Sets the last entry of the snapshot and the terms of the entries after it. */
  public void log(EntryId lastIncluded, List<Long> termsOfEntries) {
    snapshot = lastIncluded;
    terms = termsOfEntries;
  }

  /** Makes the entry at this index a configuration. */
  public void configurationAt(long index, ClusterConfiguration configuration) {
    configurations.put(index, configuration);
  }

  /** Sets the hard state. A null value means the default, which depends on the log. */
  public void hardState(
      @Nullable Long givenTerm, @Nullable NodeId givenVote, @Nullable Long givenCommit) {
    term = givenTerm;
    vote = givenVote;
    commit = givenCommit;
  }

  /**
   * Returns the initial disk.
   *
   * @param known adds disks and priorities of the members to a configuration
   * @param diskId id of the disk
   */
  Disk disk(UnaryOperator<ClusterConfiguration> known, long diskId) {
    ClusterConfiguration first = known.apply(initial);
    if (!disksKnown) {
      NavigableMap<NodeId, Member> details = new TreeMap<>(first.details());
      details.replaceAll((member, detail) -> detail.withDiskId(0));
      first = first.withDetails(details);
    }
    SnapshotMetadata base = new SnapshotMetadata(snapshot, first, 0);
    LogImage log = new LogImage(base);
    List<LogEntry> entries = new ArrayList<>();
    long index = snapshot.index();
    long newest = snapshot.term();
    for (long entryTerm : terms) {
      index++;
      if (entryTerm < newest) {
        throw new ScenarioFailure(
            "the log of " + id + " goes back from term " + newest + " to " + entryTerm);
      }
      newest = entryTerm;
      entries.add(entry(index, entryTerm, known));
    }
    log.append(entries);
    for (long at : configurations.keySet()) {
      if (!log.holds(at)) {
        throw new ScenarioFailure(
            "the log of " + id + " holds no entry " + at + " for the configuration");
      }
    }
    return new Disk(
        hardState(log.last(), diskId),
        log,
        snapshot.index() == 0 ? null : NumberedEntries.snapshot(base));
  }

  private LogEntry entry(long index, long entryTerm, UnaryOperator<ClusterConfiguration> known) {
    ClusterConfiguration configuration = configurations.get(index);
    if (configuration == null) {
      return NumberedEntries.entry(index, entryTerm);
    }
    Bytes payload = known.apply(config.withAutoLeave(configuration)).toBytes();
    return new LogEntry(index, entryTerm, EntryKind.CONFIGURATION, payload);
  }

  private HardState hardState(EntryId last, long diskId) {
    long committed = commit == null ? snapshot.index() : commit;
    if (committed > last.index() || committed < snapshot.index()) {
      throw new ScenarioFailure("commit " + committed + " of " + id
          + " lies outside of its log, which is " + snapshot.index() + ".." + last.index());
    }
    long known = term == null ? last.term() : term;
    if (known < last.term()) {
      throw new ScenarioFailure(
          "term " + known + " of " + id + " is below that of its last entry, " + last);
    }
    return new HardState(known, vote, committed, diskId);
  }
}
