// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.StartMode;
import io.quorate.testing.simulation.disk.SimulatedDisk;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.ObservedDatabase;
import io.quorate.testing.simulation.machine.ObservedMachine;
import io.quorate.testing.simulation.machine.StateMachineHost;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One server of a simulated cluster through all of its lives. */
public final class Server<C, R, S extends StateMachine<C, R>> implements StateMachineHost {
  private static final long LONG_WAIT_MILLIS = TimeUnit.MINUTES.toMillis(5);

  private final NodeId id;
  private final Clock clock;
  private SimulatedDisk disk;
  private StartMode startMode;
  private @Nullable SimulatedWorkers workers;
  private @Nullable ServerProcess process;

  /** Lives of the replicas on the server. The map is empty while the server is down. */
  private final Map<GroupId, Incarnation<C, R, S>> lives = new TreeMap<>();

  private final Map<GroupId, ObservedMachine<C, R, S>> durableMachines = new TreeMap<>();
  private final Map<GroupId, ObservedDatabase.Files> databases = new TreeMap<>();
  private RaftConfig config;
  private int release;
  private boolean diskLost;
  private boolean mayStop;
  private int lifeNumber;
  private long longWaitEnd;

  Server(NodeId id, Clock clock, SimulatedDisk disk, StartMode startMode, RaftConfig config) {
    this.id = id;
    this.clock = clock;
    this.disk = disk;
    this.startMode = startMode;
    this.config = config;
  }

  @Override
  public NodeId id() {
    return id;
  }

  public Clock clock() {
    return clock;
  }

  public SimulatedDisk disk() {
    return disk;
  }

  /** Returns the settings of the server. A change takes effect when the server starts again. */
  RaftConfig config() {
    return config;
  }

  public void configure(RaftConfig newConfig) {
    config = newConfig;
  }

  @Override
  public int release() {
    return release;
  }

  public void upgrade(int newRelease) {
    release = newRelease;
  }

  /**
   * Returns the present incarnation of the first group's replica, or null if the server is down.
   */
  public @Nullable Incarnation<C, R, S> incarnation() {
    return incarnation(GroupId.FIRST);
  }

  /** Returns the present incarnation of a replica, or null if the server is down or has none. */
  public @Nullable Incarnation<C, R, S> incarnation(GroupId group) {
    return lives.get(group);
  }

  /** Returns whether the server runs and none of its replicas has stopped itself. */
  public boolean serves() {
    return !isDown() && lives.values().stream().allMatch(Incarnation::serves);
  }

  public boolean isDown() {
    return lives.isEmpty();
  }

  /** Returns how the replica of a group must start with the contents of the disk. */
  StartMode startMode(GroupId group) {
    return isSeeded() || disk.image(group).isEmpty() ? startMode : new StartMode.Restart();
  }

  private boolean isSeeded() {
    return startMode instanceof StartMode.Seeds;
  }

  /** Returns the number of the present or last process, counted from 1. */
  int lifeNumber() {
    return lifeNumber;
  }

  /** Begins the life of a process, which may end at once. */
  void beginLife(SimulatedWorkers newWorkers) {
    lifeNumber++;
    workers = newWorkers;
  }

  void onLogOpened(Instant tornWriteAt) {
    long passed = Math.max(0, clock.wallClock().millis() - tornWriteAt.toEpochMilli());
    longWaitEnd = clock.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LONG_WAIT_MILLIS - passed);
  }

  /** Returns whether the server runs, and has dropped a torn write less than five minutes ago. */
  public boolean isInLongWait() {
    return !isDown() && clock.nanoTime() < longWaitEnd;
  }

  /** Returns the process that runs the replicas, or null if the server is down. */
  @Nullable
  ServerProcess process() {
    return process;
  }

  void setProcess(ServerProcess opened) {
    process = opened;
  }

  /** Forgets the replica of a group that is deleted. */
  void forget(GroupId group) {
    lives.remove(group);
    deleteMachine(group);
  }

  /** Sets the new incarnation of a replica after it has started. */
  void setLife(GroupId group, Incarnation<C, R, S> incarnation) {
    lives.put(group, incarnation);
  }

  /** Schedules the deadlines of the server again after its clock has changed. */
  void clockChanged() {
    if (workers != null) {
      workers.clockChanged();
    }
  }

  @Override
  public void onCall() {
    if (workers != null) {
      workers.onCall();
    }
  }

  void endLife() {
    if (workers != null) {
      workers.die();
    }
    workers = null;
    process = null;
    lives.clear();
  }

  /**
   * Returns the state machine of a group if it is durable itself and survives the process, else
   * null.
   */
  @Nullable
  ObservedMachine<C, R, S> durableMachine(GroupId group) {
    return durableMachines.get(group);
  }

  /** Deletes the durable state of a group, but not its log. */
  public void deleteMachine(GroupId group) {
    durableMachines.remove(group);
    databases.remove(group);
  }

  /** Returns the files of a group's database, which are empty at first. */
  ObservedDatabase.Files database(GroupId group) {
    return databases.computeIfAbsent(group, _ -> new ObservedDatabase.Files());
  }

  void keepMachine(GroupId group, ObservedMachine<C, R, S> machine) {
    durableMachines.put(group, machine);
  }

  void replaceDisk(SimulatedDisk empty) {
    disk = empty;
    durableMachines.clear();
    databases.clear();
    startMode = isSeeded() ? startMode : new StartMode.Join();
    diskLost = false;
    mayStop = false;
  }

  /**
   * Returns whether the disk has lost data that the server had promised to keep, or will have when
   * the server stops. The checks then expect nothing from this server, and {@link DiskLossBudget}
   * does not count it.
   */
  public boolean isDiskLost() {
    return diskLost;
  }

  void loseDisk() {
    diskLost = true;
    mayStop = true;
  }

  /** Returns whether a fault has happened for which the server may stop itself. */
  boolean mayStop() {
    return mayStop;
  }

  void allowStop() {
    mayStop = true;
  }

  /** Forbids the server to stop itself, unless its disk is lost. */
  public void forbidStop() {
    mayStop = diskLost;
  }
}
