// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the snapshots of one server. The server's state machines create some of them, and leaders
 * send the others.
 *
 * <h2>Lifecycle</h2>
 *
 * The implementation has a factory method that opens the store. A snapshot is written through a
 * {@link SnapshotSink}. {@link #list} returns the snapshot only after {@link SnapshotSink#publish}.
 * If a leader sends a snapshot, the store keeps the received part, even across a restart. So the
 * leader does not have to send that part again.
 *
 * <h2>Threads</h2>
 *
 * Any thread may use the store. Only one thread at a time may use a sink or a stream. A snapshot
 * may be deleted while a thread reads it. The reader then gets either an IOException or the rest of
 * the content.
 *
 * <h2>Durability</h2>
 *
 * When {@link SnapshotSink#publish} returns, the snapshot survives a power failure. Reading a
 * snapshot to its end verifies its checksum.
 *
 * <h2>Failure</h2>
 *
 * If an operation throws an IOException, the published snapshots do not change and the store
 * remains usable.
 */
public interface SnapshotStore extends AutoCloseable {
  /**
   * Returns the published snapshots of a group. The snapshot with the highest index comes first.
   */
  List<StoredSnapshot> list(GroupId group) throws IOException;

  /** Opens a sink for a snapshot of this server's state machine. Its size is not known yet. */
  SnapshotSink create(GroupId group, SnapshotMetadata metadata) throws IOException;

  /**
   * Opens a sink for a snapshot that a leader sends.
   *
   * <p>If the store already has a part of exactly this content, the new sink continues after that
   * part. The store discards the received parts of all other snapshots of this group. It also
   * closes the sink that an earlier call opened for this group. Later writes to that sink fail.
   */
  SnapshotSink receive(GroupId group, StoredSnapshot snapshot) throws IOException;

  /**
   * Opens a snapshot for reading from its first byte. The stream reports its end only if the
   * content matches the checksum. Otherwise the stream throws an IOException.
   *
   * @throws IOException if the snapshot does not exist
   */
  InputStream open(GroupId group, StoredSnapshot snapshot) throws IOException;

  /**
   * Reads a part of a snapshot.
   *
   * @param offset position of the first byte in the content
   * @param length number of bytes. The result is shorter only at the end of the content.
   * @throws IllegalArgumentException if the offset or the length is negative, or if the offset is
   *     beyond the end
   * @throws IOException if the snapshot does not exist
   */
  byte[] read(GroupId group, StoredSnapshot snapshot, long offset, int length) throws IOException;

  /** Deletes a published snapshot. Does nothing if the snapshot does not exist. */
  void delete(GroupId group, StoredSnapshot snapshot) throws IOException;

  /**
   * Returns the bytes that {@link #storeDigests} has last received for a group, or empty bytes. A
   * store that wraps another one should pass on both methods. Without them, a server cannot notice
   * at its start that a new release applies old commands differently.
   */
  default Bytes digests(GroupId group) throws IOException {
    return Bytes.EMPTY;
  }

  /**
   * Keeps a few kilobytes with digests of a group's state, until they are replaced or the group is
   * removed. They need no fsync: after a crash, {@link #digests} may return earlier or damaged
   * bytes. Only one thread at a time calls this method for a group.
   */
  default void storeDigests(GroupId group, Bytes digests) throws IOException {}

  /**
   * Notes durably that the server is about to remove the log of a group, and then its snapshots.
   * The note changes nothing by itself. It lets {@link #resumeRemovals} tell the snapshots of a
   * deleted group from those of a lost log, which must stay.
   *
   * <p>A store that wraps another one should pass on this method, {@link #remove} and
   * {@link #resumeRemovals}.
   */
  default void beginRemoval(GroupId group) throws IOException {}

  /**
   * Removes everything that the store has of a group: the published snapshots, the received parts,
   * the digests, and last the note of {@link #beginRemoval}. No sink of the group may be open.
   * After a failure, some snapshots may be gone, and another call removes the rest.
   */
  default void remove(GroupId group) throws IOException {
    for (StoredSnapshot snapshot : list(group)) {
      delete(group, snapshot);
    }
  }

  /**
   * Ends the removals that a crash has interrupted. A group with a note of {@link #beginRemoval} is
   * removed if its log is gone, and otherwise loses only the note. Received parts of groups without
   * a log are removed too. A server calls this method before it starts any group.
   *
   * @param logs groups that have a log on this server
   */
  default void resumeRemovals(Set<GroupId> logs) throws IOException {}

  /**
   * Returns the path of a snapshot for messages, if the store keeps it in a file. A store that
   * wraps another one should pass on this method.
   */
  default Optional<String> fileOf(GroupId group, StoredSnapshot snapshot) {
    return Optional.empty();
  }

  /**
   * Returns the path of a group's newest snapshot that somebody has deleted or moved. The caller
   * asks every few seconds on the thread that writes the log, so this method must be fast. It may
   * look at only some groups in each call.
   */
  default Optional<String> missingFile() {
    return Optional.empty();
  }

  /**
   * Returns the free space for snapshots, or {@link Long#MAX_VALUE} if it is unknown. A server
   * whose disk is full refuses a snapshot that would leave too little. A store that wraps another
   * one should pass on this method.
   */
  default long usableBytes() throws IOException {
    return Long.MAX_VALUE;
  }

  /**
   * Closes the store and releases its resources. Unpublished snapshots remain unpublished. A second
   * call does nothing.
   */
  @Override
  void close() throws IOException;
}
