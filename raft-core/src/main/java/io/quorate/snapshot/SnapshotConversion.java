// SPDX-License-Identifier: Apache-2.0
package io.quorate.snapshot;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The conversion of one snapshot from format 1, which preview 1 wrote. That format has a shorter
 * header, and its content is the state alone, without the sessions before it.
 *
 * <pre>
 *   title (8)  format (4)  size of the body (4)
 *   body     group (8)  index (8)  term (8)  configuration index (8)  size of the content (8)
 *            CRC32C of the content (4)  configuration
 *   crc (4)  mark (12)  content
 * </pre>
 *
 * <p>The new file is published like any snapshot, and has another name because its content is
 * longer. The old file is deleted only when the new name is durable. After a crash at any point,
 * the next start therefore finds the old file and converts it again, or finds only the new one.
 */
final class SnapshotConversion {
  private static final SafeLogger LOG = SafeLogger.of(SnapshotConversion.class);

  private static final int FORMAT = 1;
  private static final ByteBuffer TITLE = StandardCharsets.US_ASCII.encode("QRTSNAPS");
  private static final int PREFIX_BYTES = 16;
  private static final int MAX_BODY_BYTES = 1 << 20;

  /**
   * A session table of format 3 without terms, skipped commands and sessions: all numbers are 0.
   */
  private static final Bytes NO_SESSIONS =
      Bytes.wrap(ByteBuffer.allocate(21).put((byte) 3).array());

  private final Path file;
  private final SnapshotHeader old;
  private final long contentOffset;

  private SnapshotConversion(Path file, SnapshotHeader old, long contentOffset) {
    this.file = file;
    this.old = old;
    this.contentOffset = contentOffset;
  }

  /**
   * Verifies a file of format 1, without changing it.
   *
   * @return null unless the file begins with an intact header of format 1
   * @throws IOException if the rest of the file is damaged
   */
  static @Nullable SnapshotConversion of(Path file, FileChannel channel) throws IOException {
    ByteBuffer body = readBody(channel);
    if (body == null) {
      return null;
    }
    int contentOffset = PREFIX_BYTES + body.remaining() + Integer.BYTES + ResumeOffset.BYTES;
    SnapshotHeader old = decode(body);
    StoredSnapshot snapshot = old.snapshot();
    DirectoryScan.requireNameAndSize(file, channel, old, contentOffset + snapshot.size());
    if (FileBytes.checksum(channel, contentOffset, snapshot.size()) != snapshot.checksum()) {
      throw new IOException("its content does not match its checksum");
    }
    return new SnapshotConversion(file, old, contentOffset);
  }

  private static @Nullable ByteBuffer readBody(FileChannel channel) throws IOException {
    ByteBuffer prefix = FileBytes.read(channel, 0, PREFIX_BYTES);
    if (prefix.remaining() < PREFIX_BYTES
        || !prefix.slice(0, Long.BYTES).equals(TITLE)
        || prefix.getInt(8) != FORMAT) {
      return null;
    }
    int bodyBytes = prefix.getInt(12);
    if (bodyBytes < 0 || bodyBytes > MAX_BODY_BYTES) {
      return null;
    }
    int crcAt = PREFIX_BYTES + bodyBytes;
    ByteBuffer header = FileBytes.read(channel, 0, crcAt + Integer.BYTES);
    boolean isIntact = header.remaining() == crcAt + Integer.BYTES
        && header.getInt(crcAt) == FileBytes.checksum(channel, 0, crcAt);
    return isIntact ? header.slice(PREFIX_BYTES, bodyBytes) : null;
  }

  private static SnapshotHeader decode(ByteBuffer body) throws IOException {
    try {
      GroupId group = new GroupId(body.getLong());
      EntryId lastIncluded = new EntryId(body.getLong(), body.getLong());
      long configurationIndex = body.getLong();
      long size = body.getLong();
      int checksum = body.getInt();
      ClusterConfiguration configuration = ClusterConfiguration.fromBytes(Bytes.copyOf(body));
      SnapshotMetadata metadata =
          new SnapshotMetadata(lastIncluded, configuration, configurationIndex);
      return new SnapshotHeader(group, new StoredSnapshot(metadata, size, checksum));
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new IOException("its header is invalid: " + e.getMessage(), e);
    }
  }

  /** Replaces the file by one in the current format, and returns the header of that file. */
  SnapshotHeader run(FileOperations files, Path directory) throws IOException {
    Path draft = directory.resolve(FileNames.created(old.group(), old.snapshot().metadata(), 0));
    try {
      SnapshotHeader header = write(files, draft);
      files.move(draft, directory.resolve(FileNames.published(header)));
      files.syncDirectory(directory);
      files.delete(file);
      files.syncDirectory(directory);
      LOG.info("converted {} in {} to the current format", header, directory);
      return header;
    } catch (IOException e) {
      IOException failure = new IOException(
          "cannot convert " + file + " from the format of an older version: " + e.getMessage()
              + ". Nothing is lost. The conversion needs space for one copy of the file, and"
              + " continues at the next start",
          e);
      try {
        files.delete(draft);
      } catch (IOException alsoFailed) {
        failure.addSuppressed(alsoFailed);
      }
      throw failure;
    }
  }

  private SnapshotHeader write(FileOperations files, Path draft) throws IOException {
    SnapshotMetadata metadata = old.snapshot().metadata();
    try (FileChannel source = FileChannel.open(file, StandardOpenOption.READ);
        FileChannel target = files.openForWriting(draft)) {
      ContentWriter content = new ContentWriter(target, SnapshotHeader.contentOffset(metadata), 0);
      writeSessions(content);
      copyState(source, content);
      SnapshotHeader header = new SnapshotHeader(
          old.group(), new StoredSnapshot(metadata, content.position(), content.checksum()));
      header.write(target);
      files.sync(draft, target);
      return header;
    }
  }

  /** Writes the sessions as a node does at the beginning of a snapshot: size, checksum, table. */
  private static void writeSessions(ContentWriter content) throws IOException {
    CRC32C crc = new CRC32C();
    NO_SESSIONS.update(crc);
    ByteBuffer sessions = ByteBuffer.allocate(2 * Integer.BYTES + NO_SESSIONS.size());
    NO_SESSIONS.writeTo(sessions.putInt(NO_SESSIONS.size()).putInt((int) crc.getValue()));
    content.write(sessions.array(), 0, sessions.capacity());
  }

  /** Copies the state and verifies it again, because a new checksum would hide a wrong read. */
  private void copyState(FileChannel source, ContentWriter content) throws IOException {
    long size = old.snapshot().size();
    CRC32C crc = new CRC32C();
    ByteBuffer piece = ByteBuffer.allocate(FileBytes.PIECE);
    for (long done = 0; done < size; done += piece.limit()) {
      piece.clear().limit((int) Math.min(FileBytes.PIECE, size - done));
      FileBytes.fill(source, piece, contentOffset + done);
      crc.update(piece.array(), 0, piece.limit());
      content.write(piece.array(), 0, piece.limit());
    }
    if ((int) crc.getValue() != old.snapshot().checksum()) {
      throw new IOException("its content changed while it was read");
    }
  }
}
