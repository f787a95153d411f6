// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.spi.disk.TornWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file that contains the number of the newest acknowledged operation. If a database ends before
 * this operation, it has lost acknowledged data.
 *
 * <p>The file is overwritten after each batch, but synced only when it is created and closed. After
 * a crash of the process it contains the exact number. After a power failure it may contain an
 * older one. In both cases no operation up to this number may be missing. So an incomplete batch
 * after this number can be removed, but an incomplete batch before it is damage.
 *
 * <pre>
 *   magic (4)  sequence number (8)  crc (4)  optionally a {@link TornWrite}
 * </pre>
 */
final class AcknowledgedMark implements AutoCloseable {
  private static final int MAGIC = 0x51414b31;
  private static final int BYTES = 16;
  private static final int CRC_AT = 12;

  private final FileChannel channel;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES);
  private final CRC32C crc = new CRC32C();
  private long sequence;
  private @Nullable TornWrite tornWrite;

  private AcknowledgedMark(FileChannel channel, long sequence) {
    this.channel = channel;
    this.sequence = sequence;
  }

  /**
   * Creates the file of a new database, in which no operation is acknowledged yet. The file gets
   * its name only after its content is durable. After a crash, an incomplete file with that name
   * would look like damage, and the server would never start again.
   */
  static AcknowledgedMark create(Path file) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".tmp");
    try (FileChannel channel =
        FileChannel.open(draft, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      new AcknowledgedMark(channel, -1).advance(0);
      channel.force(true);
    }
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    return open(file);
  }

  /** Opens an existing file. */
  static AcknowledgedMark open(Path file) throws IOException {
    FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
    AcknowledgedMark mark = new AcknowledgedMark(channel, 0);
    try {
      mark.sequence = mark.read(file);
      return mark;
    } catch (IOException e) {
      try (channel) {
        throw e;
      }
    }
  }

  private long read(Path file) throws IOException {
    buffer.clear();
    while (buffer.hasRemaining() && channel.read(buffer, buffer.position()) >= 0) {}
    buffer.flip();
    if (buffer.remaining() < BYTES
        || buffer.getInt(0) != MAGIC
        || buffer.getInt(CRC_AT) != checksum()) {
      throw new IOException(file + " is damaged: the newest acknowledged operation is unknown");
    }
    ByteBuffer note = ByteBuffer.allocate(TornWrite.BYTES);
    while (note.hasRemaining() && channel.read(note, BYTES + note.position()) >= 0) {}
    tornWrite = TornWrite.read(note);
    return buffer.getLong(4);
  }

  long sequence() {
    return sequence;
  }

  /** Records that all operations up to this one are durable. */
  void advance(long durable) throws IOException {
    if (durable <= sequence) {
      return;
    }
    sequence = durable;
    buffer.clear();
    buffer.putInt(MAGIC).putLong(durable);
    buffer.putInt(checksum()).flip();
    while (buffer.hasRemaining()) {
      channel.write(buffer, buffer.position());
    }
  }

  /** Returns the last torn write that an opening has dropped, or null. */
  @Nullable
  TornWrite tornWrite() {
    return tornWrite;
  }

  /** Durably notes the remains of a batch at this place, unless they are known already. */
  void noteTornWrite(Path directory, long place) throws IOException {
    if (tornWrite == null || tornWrite.place() != place) {
      tornWrite = TornWrite.report(directory.toString(), place, System.currentTimeMillis());
      for (ByteBuffer note = tornWrite.toBytes(); note.hasRemaining(); ) {
        channel.write(note, BYTES + note.position());
      }
      channel.force(false);
    }
  }

  private int checksum() {
    crc.reset();
    crc.update(buffer.duplicate().position(0).limit(CRC_AT));
    return (int) crc.getValue();
  }

  /** Makes the file durable and closes it. */
  @Override
  public void close() throws IOException {
    try (channel) {
      channel.force(false);
    }
  }
}
