// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.ForkPoint;
import io.quorate.testing.invariant.LogImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The part of a node that survives a crash: the hard state, the log and the snapshots. */
public final class Disk {
  private HardState hardState;
  private final LogImage log;
  private final TreeMap<Long, Snapshot> snapshots = new TreeMap<>();

  Disk(HardState hardState, LogImage log, @Nullable Snapshot snapshot) {
    this.hardState = hardState;
    this.log = log;
    if (snapshot != null) {
      keep(snapshot);
    }
  }

  /** Returns a disk that contains nothing but its id, not even a configuration. */
  static Disk empty(long diskId) {
    SnapshotMetadata nothing = SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY);
    return new Disk(new HardState(0, null, 0, diskId), new LogImage(nothing), null);
  }

  /** Returns the durable term, vote and commit hint. */
  public HardState hardState() {
    return hardState;
  }

  /** Returns the durable log. */
  public LogImage log() {
    return log;
  }

  /** Returns the newest snapshot, or null if there is none. */
  public @Nullable Snapshot snapshot() {
    Map.Entry<Long, Snapshot> newest = snapshots.lastEntry();
    return newest == null ? null : newest.getValue();
  }

  /** Returns the snapshot that ends with the given entry, or null if there is none. */
  @Nullable
  Snapshot snapshot(EntryId lastIncluded) {
    Snapshot snapshot = snapshots.get(lastIncluded.index());
    return snapshot != null && snapshot.lastIncluded().equals(lastIncluded) ? snapshot : null;
  }

  /** Stores a snapshot. */
  void keep(Snapshot snapshot) {
    snapshots.put(snapshot.index(), snapshot);
  }

  /** Carries out one persist. */
  void write(Effect.Persist persist) {
    if (persist.hardState() != null) {
      hardState = persist.hardState();
    }
    SnapshotMetadata base = persist.base();
    if (base != null) {
      Snapshot newest = snapshot();
      if (newest == null || newest.index() < base.lastIncluded().index()) {
        throw new ScenarioFailure("the core removed the log up to " + base.lastIncluded()
            + ", but the newest snapshot is " + (newest == null ? "none" : newest.lastIncluded()));
      }
    }
    log.write(persist.base(), persist.truncateFrom(), persist.entries());
  }

  /** Forces a configuration on this disk, as an operator does on a stopped server. */
  void force(NodeId self, List<NodeId> voters) {
    ForkPoint point = new ForkPoint(
        self, hardState.diskId(), hardState.fork(), false, log.last(), log.configuration(), true);
    Fork fork = point.fork(new SplittableRandom(hardState.diskId()));
    log.append(List.of(new LogEntry(
        fork.entry().index(),
        fork.entry().term(),
        EntryKind.CONFIGURATION,
        point.force(voters).toBytes())));
    hardState = hardState.following(fork);
  }

  /** Reads entries that the core no longer keeps in memory. */
  List<LogEntry> load(Effect.LoadEntries request) {
    List<LogEntry> loaded = new ArrayList<>();
    long bytes = 0;
    for (long index = request.from(); index <= request.through(); index++) {
      if (!log.holds(index)) {
        throw new ScenarioFailure(
            "the core asked to read entry " + index + ", which is not durable");
      }
      bytes += log.entry(index).weight();
      if (bytes > request.maxBytes() && !loaded.isEmpty()) {
        break;
      }
      loaded.add(log.entry(index));
    }
    return loaded;
  }

  /**
   * Returns the state from which a core starts on this disk.
   *
   * <p>A node may apply entries before they are on its own disk, because a majority of other nodes
   * has stored them. If the node then takes a snapshot and crashes, the log on its disk may end
   * before the snapshot does. Such a snapshot is deleted.
   */
  InitialState recover() {
    snapshots.values().removeIf(snapshot -> !log.holds(snapshot.lastIncluded()));
    RecoveredLog found = recoverLog(hardState, log);
    long base = found.base().lastIncluded().index();
    boolean anyValid = snapshots.tailMap(base, true).values().stream()
        .anyMatch(snapshot -> !found.contradicts(snapshot.metadata()));
    if (base == 0 || anyValid) {
      // Their state contains a command that counts as failed. The log restores the right state.
      snapshots.values().removeIf(snapshot -> found.contradicts(snapshot.metadata()));
    }
    Snapshot newest = snapshot();
    return newest == null
        ? new InitialState(found, null, 0)
        : new InitialState(found, newest.metadata(), newest.index());
  }

  /** Returns what a core must know about a log on a disk when it starts. */
  public static RecoveredLog recoverLog(HardState hardState, LogImage log) {
    List<EntryId> termStarts = new ArrayList<>();
    List<LogEntry> controlEntries = new ArrayList<>();
    for (LogEntry entry : log.entries()) {
      if (termStarts.isEmpty() || termStarts.getLast().term() != entry.term()) {
        termStarts.add(entry.id());
      }
      if (entry.isControl()) {
        controlEntries.add(entry);
      }
    }
    return new RecoveredLog(hardState, log.base(), log.last().index(), termStarts, controlEntries);
  }

  @Override
  public String toString() {
    Snapshot newest = snapshot();
    return "disk " + hardState + (newest == null ? "" : " snapshot " + newest.lastIncluded()) + " "
        + log + " [" + log.configuration() + "]";
  }
}
