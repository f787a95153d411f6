// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.testing.simulation.disk.PendingFaults.Crash;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot store of a simulated server: a store in memory, with the crash points and faults of
 * a {@link SimulatedDisk}.
 *
 * <p>After the process has died, the store and its sinks throw {@link SimulatedCrash}.
 */
final class SimulatedSnapshotStore implements SnapshotStore {
  private final SimulatedDisk disk;
  private final MemorySnapshotStore memory;
  private final List<SimulatedSnapshotSink> sinks = new ArrayList<>();
  private final Map<GroupId, Bytes> unsyncedDigests = new TreeMap<>();
  private boolean closed;

  SimulatedSnapshotStore(SimulatedDisk disk, MemorySnapshotStore memory) {
    this.disk = disk;
    this.memory = memory;
  }

  /** A change of the store in memory. */
  interface Change<T> {
    T make() throws IOException;
  }

  /** Makes a change that happens completely or not at all. */
  <T> T change(Change<T> change) throws IOException {
    Crash crash = begin();
    if (crash == null) {
      return change.make();
    }
    boolean happens = crash.point() == CrashPoint.AFTER
        || (crash.point() == CrashPoint.UNSYNCED && crash.survivesWhole());
    if (!happens) {
      throw disk.die(crash);
    }
    try {
      T made = change.make();
      if (crash.point() == CrashPoint.AFTER) {
        return made;
      }
      throw new SimulatedCrash();
    } finally {
      disk.die(crash);
    }
  }

  /** Counts an operation. Returns the crash that happens within it, or null. */
  @Nullable
  Crash begin() throws IOException {
    requireAlive();
    Crash crash = disk.faults().operation();
    if (crash != null && crash.point() == CrashPoint.BEFORE) {
      throw disk.die(crash);
    }
    return crash;
  }

  void requireAlive() throws IOException {
    if (!closed && !disk.isUsedBy(this)) {
      throw new SimulatedCrash();
    }
  }

  private void takeDescriptor() throws IOException {
    requireAlive();
    disk.faults().takeDescriptor("snapshot");
  }

  SimulatedDisk disk() {
    return disk;
  }

  List<StoredSnapshot> published(GroupId group) {
    return memory.list(group);
  }

  void forget(SimulatedSnapshotSink sink) {
    sinks.remove(sink);
  }

  /**
   * Ends the use by a process that has died.
   *
   * @param writtenBack whether the unsynced bytes of received snapshots and digests survive
   */
  void die(boolean writtenBack) {
    if (writtenBack) {
      List.copyOf(sinks).forEach(SimulatedSnapshotSink::writeBack);
      unsyncedDigests.forEach(memory::storeDigests);
    }
    sinks.clear();
    unsyncedDigests.clear();
  }

  @Override
  public List<StoredSnapshot> list(GroupId group) throws IOException {
    synchronized (disk) {
      requireAlive();
      return memory.list(group);
    }
  }

  @Override
  public SnapshotSink create(GroupId group, SnapshotMetadata metadata) throws IOException {
    synchronized (disk) {
      takeDescriptor();
      return change(() -> opened(memory.create(group, metadata)));
    }
  }

  @Override
  public SnapshotSink receive(GroupId group, StoredSnapshot snapshot) throws IOException {
    synchronized (disk) {
      takeDescriptor();
      return change(() -> opened(memory.receive(group, snapshot)));
    }
  }

  private SnapshotSink opened(SnapshotSink inMemory) {
    SimulatedSnapshotSink sink = new SimulatedSnapshotSink(this, inMemory);
    sinks.add(sink);
    return sink;
  }

  @Override
  public InputStream open(GroupId group, StoredSnapshot snapshot) throws IOException {
    synchronized (disk) {
      takeDescriptor();
      return memory.open(group, snapshot);
    }
  }

  @Override
  public byte[] read(GroupId group, StoredSnapshot snapshot, long offset, int length)
      throws IOException {
    synchronized (disk) {
      takeDescriptor();
      return memory.read(group, snapshot, offset, length);
    }
  }

  @Override
  public void delete(GroupId group, StoredSnapshot snapshot) throws IOException {
    synchronized (disk) {
      change(() -> {
        memory.delete(group, snapshot);
        return true;
      });
    }
  }

  @Override
  public Bytes digests(GroupId group) throws IOException {
    synchronized (disk) {
      requireAlive();
      return unsyncedDigests.getOrDefault(group, memory.digests(group));
    }
  }

  @Override
  public void storeDigests(GroupId group, Bytes digests) throws IOException {
    synchronized (disk) {
      requireAlive();
      unsyncedDigests.put(group, digests);
    }
  }

  @Override
  public void beginRemoval(GroupId group) throws IOException {
    synchronized (disk) {
      change(() -> {
        memory.beginRemoval(group);
        return true;
      });
    }
  }

  @Override
  public void remove(GroupId group) throws IOException {
    synchronized (disk) {
      change(() -> {
        unsyncedDigests.remove(group);
        memory.remove(group);
        return true;
      });
    }
  }

  @Override
  public void resumeRemovals(Set<GroupId> logs) throws IOException {
    synchronized (disk) {
      requireAlive();
      memory.resumeRemovals(logs);
    }
  }

  @Override
  public void close() {
    synchronized (disk) {
      unsyncedDigests.forEach(memory::storeDigests);
      unsyncedDigests.clear();
      closed = true;
      memory.close();
      disk.release(this);
    }
  }
}
