// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.backup.Backup;
import io.quorate.backup.output.BackupWriter;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.durable.AppliedPositions;
import io.quorate.runtime.snapshot.SnapshotOutput;
import io.quorate.runtime.snapshot.StoredSessions;
import io.quorate.session.SessionTable;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.FileErrors;
import io.quorate.text.SafeLogger;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * Writes a backup of a state that belongs to no cluster.
 *
 * <p>Design: {@code docs/design/storage.md}.
 */
public final class StateImport {
  private static final SafeLogger LOG = SafeLogger.of(StateImport.class);

  /**
   * The last entry of every imported state. Its term tells it from the first entry of a cluster
   * that began empty. Backups and logs store it, so it never changes.
   */
  static final EntryId ENTRY = new EntryId(1, 1_000_000);

  private static final int PIECE_BYTES = 1 << 20;
  private static final long LOGGED_BYTES = 256 << 20;

  private final StateMachine<?, ?> source;
  private final GroupId group;
  private final Path file;
  private final LongConsumer progress;

  public StateImport(StateMachine<?, ?> source, GroupId group, Path file, LongConsumer progress) {
    this.source = requireNonNull(source, "source");
    this.group = requireNonNull(group, "group");
    this.file = file.toAbsolutePath();
    this.progress = requireNonNull(progress, "progress");
  }

  /** Writes the file, which gets its name when it is complete and durable. */
  public Backup run(long clockMillis) throws IOException {
    requireUsableSource();
    BackupWriter.requireNew(file);
    ClusterConfiguration configuration = ClusterConfiguration.EMPTY.withVersion(source.version());
    SnapshotMetadata metadata =
        new SnapshotMetadata(ENTRY, configuration, ENTRY.index()).at(clockMillis);
    Path directory = requireNonNull(file.getParent());
    Path draft = FileErrors.explaining(
        file, () -> Files.createTempFile(directory, file.getFileName() + ".", ".part"));
    Closeable cleanUp = () -> Files.deleteIfExists(draft);
    try (cleanUp) {
      Backup backup = write(draft, metadata);
      BackupWriter.requireNew(file);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      StorageDirectory.sync(directory);
      LOG.info("imported {} bytes into {}", backup.snapshot().size(), file);
      return backup;
    }
  }

  private void requireUsableSource() {
    if (group.equals(GroupId.OF_SERVER)) {
      throw new IllegalArgumentException("no group can have the id " + group.value());
    }
    if (!(source instanceof DurableStateMachine) && source.lastApplied() > ENTRY.index()) {
      throw new IllegalArgumentException("lastApplied() returns an index of another log, so the new"
          + " cluster would skip its own entries up to there: set the stored index to 0, or"
          + " implement DurableStateMachine");
    }
  }

  /** Writes the header last, so that an unfinished file is no backup under any name. */
  private Backup write(Path draft, SnapshotMetadata metadata) throws IOException {
    try (RandomAccessFile target = new RandomAccessFile(draft.toFile(), "rw");
        StateMachine.Capture capture = source.snapshot(AppliedPositions.of(group, metadata))) {
      if (capture == null) {
        throw new IllegalArgumentException(
            "the state machine has no snapshots: implement snapshot and restore");
      }
      target.seek(Backup.of(group, new StoredSnapshot(metadata, 0, 0)).toBytes().size());
      Content content = new Content(target);
      SnapshotOutput out =
          new SnapshotOutput(new BufferedOutputStream(content, PIECE_BYTES), () -> false);
      StoredSessions.write(new SessionTable().capture(), /* isLight= */ false, out);
      capture.writeTo(out);
      requireNoInterrupt(); // The capture may have ended early because of one.
      out.end();
      target.getFD().sync();

      Backup backup = Backup.of(
          group, new StoredSnapshot(metadata, content.size, (int) content.crc.getValue()));
      target.seek(0);
      target.write(backup.toBytes().toByteArray());
      target.getFD().sync();
      return backup;
    }
  }

  private static void requireNoInterrupt() throws InterruptedIOException {
    if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("the import was interrupted");
    }
  }

  /** Measures the content on its way to the file, and reports the progress. */
  private final class Content extends OutputStream {
    private final RandomAccessFile target;
    private final CRC32C crc = new CRC32C();
    private long size;

    Content(RandomAccessFile target) {
      this.target = target;
    }

    @Override
    public void write(int oneByte) throws IOException {
      write(new byte[] {(byte) oneByte}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      int done = 0;
      while (done < length) {
        requireNoInterrupt();
        int piece = Math.min(PIECE_BYTES, length - done);
        target.write(bytes, offset + done, piece);
        crc.update(bytes, offset + done, piece);
        done += piece;
        onWritten(piece);
      }
    }

    private void onWritten(int bytes) throws IOException {
      size += bytes;
      if (size % LOGGED_BYTES < bytes) {
        LOG.info("importing into {}: {} MiB so far", file, size >> 20);
      }
      try {
        progress.accept(size);
      } catch (RuntimeException e) {
        // SnapshotOutput remembers an IOException, even if the capture hides it.
        throw new IOException(
            "the progress listener has ended the import: " + Failures.describe(e), e);
      }
    }
  }
}
