// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the snapshots of one server in a directory, one file per snapshot.
 *
 * <h2>Lifecycle</h2>
 *
 * {@link #open} creates the directory if necessary, readable only by its owner, and locks it until
 * the store is closed. If a crash interrupted a state machine while it wrote a snapshot,
 * {@code open} deletes the incomplete file. It keeps the received part of a leader's snapshot, and
 * ignores files that do not belong to the store. It converts snapshots of an older format one after
 * the other, which needs space for one copy. A crash during the conversion loses nothing.
 *
 * <h2>Threads</h2>
 *
 * Any thread may use the store. Only one thread at a time may use a sink or a stream. A group has
 * only one open sink for a leader's snapshot: a new one closes the previous one. If a thread is
 * interrupted while it writes, its sink fails with an IOException.
 *
 * <h2>Durability</h2>
 *
 * To publish a snapshot, the store fsyncs the file, renames it, and then fsyncs the directory. The
 * file system must rename files atomically, as local file systems do.
 *
 * <p>A sink fsyncs every 4 MiB and when it is flushed, and a sink for a leader's snapshot also when
 * it is closed. After a crash, a transfer resumes from the last fsync. The fsync after 4 MiB runs
 * on a short-lived thread, and a later call of the sink reports its failure.
 *
 * <h2>Failure</h2>
 *
 * The store refuses a leader's snapshot that would take more than nine tenths of the free space. It
 * discards a received part when the group begins an own snapshot that is at least as new. It
 * discards all parts without an open sink if that makes room for a leader's snapshot, or if an own
 * snapshot cannot be written.
 *
 * <p>{@link #open} fails if a published file is damaged, has an unknown format, or contains a
 * different snapshot than its name says. The message names the file and says what to do. The store
 * never skips such a file, because the server cannot work without the snapshot that its log
 * continues.
 *
 * <p>Damage of the content is found when a stream reaches its end. {@link #read} does not find it.
 * The follower that receives the snapshot compares the checksum.
 */
public final class FileSnapshotStore implements SnapshotStore {
  private static final long SYNC_BYTES = 4 << 20;

  private final SnapshotDirectory directory;
  private final ReadChannels channels;
  private final long syncBytes;

  private FileSnapshotStore(SnapshotDirectory directory, long syncBytes) {
    this.directory = directory;
    this.channels = new ReadChannels(directory);
    this.syncBytes = syncBytes;
  }

  /**
   * Opens the store in a directory.
   *
   * @param directory directory for this store only; created together with its parents if it does
   *     not exist
   * @throws IOException if another store uses the directory, if it is the directory of a log, if
   *     the snapshots are in a subdirectory, or if a snapshot is damaged or has a newer format; the
   *     message says which
   */
  public static FileSnapshotStore open(Path directory) throws IOException {
    return FileErrors.explaining(
        directory, () -> open(directory, new FileOperations(), SYNC_BYTES));
  }

  static FileSnapshotStore open(Path directory, FileOperations files, long syncBytes)
      throws IOException {
    return new FileSnapshotStore(SnapshotDirectory.open(directory, files), syncBytes);
  }

  @Override
  public List<StoredSnapshot> list(GroupId group) {
    return directory.list(group);
  }

  @Override
  public SnapshotSink create(GroupId group, SnapshotMetadata metadata) throws IOException {
    return new LocalSnapshotSink(
        directory, group, metadata, directory.create(group, metadata), syncBytes);
  }

  @Override
  public SnapshotSink receive(GroupId group, StoredSnapshot snapshot) throws IOException {
    SnapshotHeader header = new SnapshotHeader(group, snapshot);
    return ReceivedSnapshotSink.open(directory, header, directory.receive(header), syncBytes);
  }

  @Override
  public InputStream open(GroupId group, StoredSnapshot snapshot) throws IOException {
    SnapshotHeader header = new SnapshotHeader(group, snapshot);
    return new VerifyingStream(directory, directory.openReader(header), header);
  }

  @Override
  public byte[] read(GroupId group, StoredSnapshot snapshot, long offset, int length)
      throws IOException {
    if (offset < 0 || length < 0 || offset > snapshot.size()) {
      throw new IllegalArgumentException(
          "cannot read " + length + " bytes at " + offset + " of " + snapshot.size());
    }
    int available = (int) Math.min(length, snapshot.size() - offset);
    return channels.read(new SnapshotHeader(group, snapshot), offset, available);
  }

  @Override
  public void delete(GroupId group, StoredSnapshot snapshot) throws IOException {
    SnapshotHeader header = new SnapshotHeader(group, snapshot);
    directory.delete(header);
    channels.forget(header);
  }

  @Override
  public Bytes digests(GroupId group) throws IOException {
    return directory.digestFile(group).read();
  }

  @Override
  public void storeDigests(GroupId group, Bytes digests) throws IOException {
    directory.digestFile(group).write(digests);
  }

  @Override
  public void beginRemoval(GroupId group) throws IOException {
    if (!list(group).isEmpty()) {
      directory.markRemoved(group);
    }
  }

  @Override
  public void remove(GroupId group) throws IOException {
    SnapshotStore.super.remove(group);
    directory.forget(group);
  }

  @Override
  public void resumeRemovals(Set<GroupId> logs) throws IOException {
    for (GroupId group : directory.markedAsRemoved()) {
      if (!logs.contains(group)) {
        remove(group);
      }
    }
    directory.deleteLeftovers(logs);
  }

  @Override
  public Optional<String> fileOf(GroupId group, StoredSnapshot snapshot) {
    return Optional.of(directory.fileOf(new SnapshotHeader(group, snapshot)).toString());
  }

  @Override
  public Optional<String> missingFile() {
    return directory.missingFile();
  }

  @Override
  public long usableBytes() throws IOException {
    return directory.usableBytes();
  }

  @Override
  public void close() throws IOException {
    directory.close();
  }
}
