// SPDX-License-Identifier: Apache-2.0
package io.quorate.memory;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The data of a {@link MemorySnapshotStore}, which remains when the store is closed. A server that
 * restarts opens the same disk again.
 *
 * <p>Any thread may use a disk.
 */
public final class MemorySnapshotDisk {
  private static final Comparator<StoredSnapshot> NEWEST_FIRST =
      Comparator.<StoredSnapshot>comparingLong(
              one -> one.metadata().lastIncluded().index())
          .thenComparingLong(one -> one.metadata().lastIncluded().term())
          .reversed();

  private final Map<GroupId, Snapshots> groups = new TreeMap<>();
  private @Nullable SnapshotStore user;

  /** Creates an empty disk. */
  public MemorySnapshotDisk() {}

  /** The published snapshots of one group, and the one that a leader is sending. */
  private static final class Snapshots {
    private final Map<StoredSnapshot, byte[]> published = new LinkedHashMap<>();
    private @Nullable StoredSnapshot announced;
    private @Nullable MemorySnapshotSink receiver;
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private Bytes digests = Bytes.EMPTY;
    private boolean isBeingRemoved;

    void discardReceived() {
      announced = null;
      receiver = null;
      received.reset();
    }
  }

  /**
   * Changes one bit of a published snapshot.
   *
   * @throws IOException if the snapshot does not exist
   */
  public synchronized void damage(GroupId group, StoredSnapshot snapshot, long offset)
      throws IOException {
    published(group, snapshot)[Math.toIntExact(offset)] ^= 4;
  }

  /** Returns another disk with the published snapshots and the digests of this one. */
  public synchronized MemorySnapshotDisk copy() {
    MemorySnapshotDisk copy = new MemorySnapshotDisk();
    groups.forEach((group, snapshots) -> {
      snapshots.published.forEach(
          (snapshot, bytes) -> copy.publish(group, snapshot, bytes.clone()));
      copy.storeDigests(group, snapshots.digests);
    });
    return copy;
  }

  /**
   * Simulates a crash of the process that uses this disk. Unpublished snapshots are lost, except
   * for the saved part of a snapshot that a leader was sending.
   */
  public synchronized void crash() {
    user = null;
    groups.values().forEach(snapshots -> snapshots.receiver = null);
  }

  synchronized void acquire(SnapshotStore store) throws IOException {
    if (user != null) {
      throw new IOException("this memory disk is in use by another store");
    }
    user = store;
  }

  synchronized void release(SnapshotStore store) {
    if (isUsedBy(store)) {
      crash();
    }
  }

  @SuppressWarnings("ReferenceEquality")
  synchronized boolean isUsedBy(SnapshotStore store) {
    return user == store;
  }

  synchronized List<StoredSnapshot> list(GroupId group) {
    return snapshots(group).published.keySet().stream().sorted(NEWEST_FIRST).toList();
  }

  /** Returns the content of a published snapshot, without a copy. */
  synchronized byte[] published(GroupId group, StoredSnapshot snapshot) throws IOException {
    byte[] content = snapshots(group).published.get(snapshot);
    if (content == null) {
      throw new IOException(group + " has no snapshot " + snapshot);
    }
    return content;
  }

  synchronized void publish(GroupId group, StoredSnapshot snapshot, byte[] content) {
    snapshots(group).published.putIfAbsent(snapshot, content);
  }

  synchronized void delete(GroupId group, StoredSnapshot snapshot) {
    snapshots(group).published.remove(snapshot);
  }

  synchronized Bytes digests(GroupId group) {
    return snapshots(group).digests;
  }

  synchronized void storeDigests(GroupId group, Bytes digests) {
    snapshots(group).digests = digests;
  }

  synchronized void beginRemoval(GroupId group) {
    snapshots(group).isBeingRemoved = true;
  }

  synchronized void remove(GroupId group) {
    groups.remove(group);
  }

  synchronized void resumeRemovals(Set<GroupId> logs) {
    groups.keySet().removeIf(group -> !logs.contains(group) && snapshots(group).isBeingRemoved);
    groups.forEach((group, snapshots) -> {
      snapshots.isBeingRemoved = false;
      if (!logs.contains(group)) {
        snapshots.discardReceived();
        snapshots.digests = Bytes.EMPTY;
      }
    });
  }

  /**
   * Makes a sink the only receiver of a group. Returns how many bytes of this snapshot are already
   * saved.
   */
  synchronized int receive(MemorySnapshotSink sink, GroupId group, StoredSnapshot snapshot) {
    Snapshots snapshots = snapshots(group);
    if (!snapshot.equals(snapshots.announced)) {
      snapshots.discardReceived();
      snapshots.announced = snapshot;
    }
    snapshots.receiver = sink;
    return snapshots.received.size();
  }

  synchronized boolean isReceiving(MemorySnapshotSink sink, GroupId group) {
    return snapshots(group).receiver == sink;
  }

  /** Saves received bytes after those that are already saved. */
  synchronized void save(MemorySnapshotSink sink, GroupId group, byte[] bytes) {
    if (isReceiving(sink, group)) {
      snapshots(group).received.writeBytes(bytes);
    }
  }

  synchronized byte[] received(GroupId group) {
    return snapshots(group).received.toByteArray();
  }

  /** Ends the use of a sink. Optionally discards the saved bytes. */
  synchronized void endReceiving(MemorySnapshotSink sink, GroupId group, boolean discard) {
    Snapshots snapshots = snapshots(group);
    if (snapshots.receiver == sink) {
      snapshots.receiver = null;
      if (discard) {
        snapshots.discardReceived();
      }
    }
  }

  private Snapshots snapshots(GroupId group) {
    return groups.computeIfAbsent(group, _ -> new Snapshots());
  }
}
