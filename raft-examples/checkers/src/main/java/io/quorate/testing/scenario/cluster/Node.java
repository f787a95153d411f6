// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.DiskOrigin;
import io.quorate.testing.invariant.LogImage;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A node with its clock and its disk. While the node is up, it also has a core and a state machine.
 * Questions about its state are answered from memory while it is up, and from the disk while it is
 * down.
 */
public final class Node {
  private final NodeId id;
  private final int ordinal;
  private final NodeSetup setup;
  private final WorkQueue<Effect.Persist> writes = new WorkQueue<>();
  private final WorkQueue<MachineWork> applies = new WorkQueue<>();
  private final Deque<Supplier<Input>> replies = new ArrayDeque<>();
  private final Map<EntryId, Snapshot> received = new HashMap<>();
  private final TrackedRequests requests = new TrackedRequests();
  private @Nullable RandomGenerator random;
  private @Nullable Disk disk;
  private @Nullable RaftCore core;
  private LogImage memory = Disk.empty(0).log();
  private RecordingMachine machine = new RecordingMachine(null);
  private List<String> failingCommands = List.of();
  private boolean ghost;
  private boolean paused;
  private boolean stopped;
  private int lostDisks;
  private DiskOrigin origin = DiskOrigin.JOIN;
  private long starts;
  private long clock;
  private long startedAt;
  private long lastSequence;
  private int failingWrites;

  Node(NodeId id, int ordinal) {
    this.id = id;
    this.ordinal = ordinal;
    this.setup = new NodeSetup(id);
  }

  public NodeId id() {
    return id;
  }

  /** Returns the options and the initial disk of the node. */
  public NodeSetup setup() {
    return setup;
  }

  /** Returns whether the node has started at least once. */
  public boolean isCreated() {
    return disk != null;
  }

  /** Makes the node a ghost, which has no core. */
  void becomeGhost() {
    ghost = true;
  }

  public boolean isGhost() {
    return ghost;
  }

  public boolean isUp() {
    return core != null;
  }

  public boolean isPaused() {
    return paused;
  }

  /** Returns whether messages and timers reach the node. */
  boolean isReachable() {
    return !ghost && !paused;
  }

  public void setPaused(boolean on) {
    paused = on;
  }

  /** Returns whether the core has stopped since the last start. */
  public boolean isStopped() {
    return stopped;
  }

  long clock() {
    return clock;
  }

  void moveClock(long nanos) {
    clock += nanos;
  }

  /**
   * Returns the time until the next timer of the core. Returns 0 if the timer is overdue, and
   * {@code Long.MAX_VALUE} if there is none.
   */
  long untilDeadline() {
    if (core == null || paused || core.nextDeadline() == Long.MAX_VALUE) {
      return Long.MAX_VALUE;
    }
    return Math.max(0, core.nextDeadline() - clock);
  }

  /** Writes the initial disk. */
  void create(Cluster cluster) {
    disk = setup.disk(cluster::known, diskId());
  }

  /**
   * Returns the id of the disk. As in production, the id tells whether the disk was created with a
   * configuration.
   */
  long diskId() {
    return lostDisks == 0 && setup.isBootstrapped()
        ? DiskOrigin.BOOTSTRAP.diskId(DiskOrigin.MIN_DRAWN)
        : origin.diskId(DiskOrigin.MIN_DRAWN * (1 + lostDisks));
  }

  /** Draws new election timeouts. Called after the options have changed. */
  public void reseed() {
    random = null;
  }

  /** Creates the core from the disk. */
  RaftCore start() {
    if (random == null) {
      random = setup.config().random(ordinal);
    }
    stopped = false;
    lastSequence = 0;
    starts++;
    startedAt = clock;
    InitialState start = disk().recover();
    memory = disk().log().copy();
    machine = new RecordingMachine(disk().snapshot());
    core = new RaftCore(GroupId.FIRST, id, setup.config().coreOptions(), start, random, clock);
    return core;
  }

  /** Returns for how long the node stays unconfirmed if no leader confirms it. */
  public long restOfRestartWait() {
    return Math.max(0, startedAt + setup.config().restartWait() - clock);
  }

  /** Returns how often the node has started. */
  long starts() {
    return starts;
  }

  /** Loses the memory and all work that has not completed. */
  void crash() {
    forgetWork();
    core = null;
    stopped = false;
    paused = false;
  }

  /** Replaces the disk with an empty one. */
  void wipe(DiskOrigin next) {
    origin = next;
    lostDisks++;
    disk = Disk.empty(diskId());
  }

  /** Forgets all work. Called when the core has stopped. */
  void stop() {
    stopped = true;
    forgetWork();
  }

  private void forgetWork() {
    writes.clear();
    applies.clear();
    replies.clear();
    received.clear();
    requests.onCrash();
  }

  /** Returns the core, or null while the node is down. */
  @Nullable
  RaftCore core() {
    return core;
  }

  /** Returns the disk. */
  public Disk disk() {
    if (disk == null) {
      throw new ScenarioFailure(id + (ghost ? " is a ghost, without a disk" : " has not started"));
    }
    return disk;
  }

  /** Returns the writes that the disk has not completed. */
  public WorkQueue<Effect.Persist> writes() {
    return writes;
  }

  /** Returns the work that the state machine has not completed. */
  public WorkQueue<MachineWork> applies() {
    return applies;
  }

  /**
   * Returns inputs that answer the core's effects. The core receives them right after the current
   * step.
   */
  Deque<Supplier<Input>> replies() {
    return replies;
  }

  /** Keeps a received snapshot in memory until the core installs it. */
  void receive(Snapshot snapshot) {
    received.put(snapshot.lastIncluded(), snapshot);
  }

  /** Returns the snapshot that ends with this entry and was received since the last start. */
  Snapshot received(EntryId lastIncluded) {
    Snapshot snapshot = received.get(lastIncluded);
    if (snapshot == null) {
      throw new ScenarioFailure(id + " has received no snapshot of " + lastIncluded);
    }
    return snapshot;
  }

  /**
   * Carries out a persist. If the log begins after a received snapshot, also stores that snapshot.
   */
  void write(Effect.Persist persist) {
    Snapshot installed =
        persist.base() == null ? null : received.get(persist.base().lastIncluded());
    if (installed != null) {
      disk().keep(installed);
    }
    disk().write(persist);
  }

  TrackedRequests requests() {
    return requests;
  }

  /** Returns the state machine. */
  public RecordingMachine machine() {
    return machine;
  }

  /** Sets the commands on which the state machine fails, as an old release does. */
  public void cannotApply(List<String> commands) {
    failingCommands = commands;
  }

  /** Returns whether the state machine fails on this entry. */
  boolean failsOn(LogEntry entry) {
    return entry.kind() == EntryKind.COMMAND
        && failingCommands.contains(entry.payload().toUtf8());
  }

  /**
   * Returns the metadata for a snapshot of the current state, or null if no snapshot is possible
   * now.
   */
  @Nullable
  SnapshotMetadata stateMetadata() {
    return Objects.requireNonNull(core).snapshotAt(appliedIndex());
  }

  /** Makes the next writes fail. */
  public void failWrites(int count) {
    failingWrites = count;
  }

  boolean nextWriteFails() {
    boolean fails = failingWrites > 0;
    failingWrites -= fails ? 1 : 0;
    return fails;
  }

  /** Updates the log in memory with the changes that the core has asked to write. */
  void remember(Effect.Persist persist) {
    if (persist.sequence() != ++lastSequence) {
      throw new ScenarioFailure(
          id + " asked for write " + persist.sequence() + " instead of " + lastSequence);
    }
    memory.write(persist.base(), persist.truncateFrom(), persist.entries());
  }

  /** Returns the status of the core, or null while the node is down. */
  public @Nullable CoreStatus status() {
    return core == null ? null : core.status();
  }

  /** Returns the role in lower case, or {@code learner}, {@code stopped} or {@code down}. */
  public String role() {
    CoreStatus status = status();
    if (status == null) {
      return "down";
    }
    return status.role().name().toLowerCase(Locale.ROOT).replace("_", "");
  }

  public long term() {
    CoreStatus status = status();
    return status == null ? disk().hardState().term() : status.term();
  }

  public @Nullable NodeId votedFor() {
    CoreStatus status = status();
    return status == null ? disk().hardState().votedFor() : status.votedFor();
  }

  /** Returns the leader that the node knows, or null. */
  public @Nullable NodeId leader() {
    CoreStatus status = status();
    return status == null ? null : status.leader();
  }

  public LogImage log() {
    return core == null ? disk().log() : memory;
  }

  public long commitIndex() {
    CoreStatus status = status();
    return status == null ? disk().hardState().appliedIndex() : status.commitIndex();
  }

  public long appliedIndex() {
    if (core != null) {
      return machine.appliedIndex();
    }
    Snapshot snapshot = disk().snapshot();
    return snapshot == null ? 0 : snapshot.index();
  }

  /** Returns the commands that the state machine has applied. */
  public List<String> commands() {
    if (core != null) {
      return machine.commands();
    }
    Snapshot snapshot = disk().snapshot();
    return snapshot == null ? List.of() : snapshot.state().commands();
  }

  public ClusterConfiguration configuration() {
    CoreStatus status = status();
    return status == null ? disk().log().configuration() : status.configuration();
  }

  /** Describes the state of the node in one line. */
  public String describe() {
    if (ghost) {
      return id + " ghost";
    }
    if (disk == null) {
      return id + " not started";
    }
    String state = core == null ? id + " down, " + disk : String.valueOf(core.status());
    return state + (paused ? " paused" : "");
  }

  @Override
  public String toString() {
    return id.value();
  }
}
