// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.files;

import io.quorate.model.UnknownFormatException;
import io.quorate.spi.StorageDirectory;
import io.quorate.spi.disk.DirectorySearch;
import io.quorate.spi.disk.TornWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file that contains the number of the newest acknowledged batch. If the log ends before this
 * batch, it has lost acknowledged data.
 *
 * <p>The file is overwritten after each batch, but synced only when it is created and closed. After
 * a crash of the process it contains the exact number. After a power failure it may contain an
 * older one. In both cases no batch up to this number may be missing. So an incomplete batch after
 * this number can be removed, but an incomplete batch up to this number is damage.
 *
 * <pre>
 *   magic (4)  batch (8)  crc (4)  optionally a {@link TornWrite}
 * </pre>
 */
public final class AcknowledgedMark implements AutoCloseable {
  public static final String FILE = "acknowledged.mark";

  private static final String DRAFT = FILE + ".tmp";

  /** Files that an interrupted creation of the log may have left. */
  static final Set<String> LEFTOVERS = Set.of(StorageDirectory.LOCK_FILE, DRAFT);

  /** The letters QSM and the digit of the format. */
  private static final int MAGIC = 0x51534d31;

  private static final int BYTES = 16;
  private static final int CRC_AT = 12;

  private final OpenLogFile file;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BYTES);
  private final CRC32C crc = new CRC32C();
  private long batch;
  private @Nullable TornWrite tornWrite;

  /** Identity of the open file; see {@link LogFiles#identity}. */
  private @Nullable Object identity;

  private AcknowledgedMark(OpenLogFile file) {
    this.file = file;
  }

  /**
   * Opens the file, or creates it for a new log. The file gets its name only after its content is
   * durable, and it exists before the first segment.
   *
   * @throws IOException if the file is damaged, or if it is missing although the directory contains
   *     other files
   */
  public static AcknowledgedMark open(LogFiles files) throws IOException {
    List<String> names = files.names();
    if (!names.contains(FILE)) {
      requireEmpty(files, names);
      try (AcknowledgedMark draft = new AcknowledgedMark(files.create(DRAFT))) {
        draft.write();
      }
      files.rename(DRAFT, FILE);
      files.syncNames();
    }
    OpenLogFile file = files.open(FILE);
    AcknowledgedMark mark = new AcknowledgedMark(file);
    try {
      mark.read(files.path(FILE));
      ByteBuffer note = ByteBuffer.allocate(TornWrite.BYTES);
      file.read(note, BYTES);
      mark.tornWrite = TornWrite.read(note);
      mark.identity = files.identity(FILE);
      return mark;
    } catch (IOException e) {
      try (file) {
        throw e;
      }
    }
  }

  private static void requireEmpty(LogFiles files, List<String> names) throws IOException {
    if (!SegmentName.among(names).isEmpty()) {
      throw missing(files.path(FILE));
    }
    DirectorySearch.requireOnly(LEFTOVERS, files.path(""), names);
  }

  /** Returns the number in an existing file. Needs no right to write. */
  public static long peek(LogFiles files) throws IOException {
    try (OpenLogFile file = files.open(FILE)) {
      AcknowledgedMark mark = new AcknowledgedMark(file);
      mark.read(files.path(FILE));
      return mark.batch;
    }
  }

  /** Returns the exception for a log that has segments, but lacks this file. */
  public static IOException missing(String path) {
    return new IOException(path + " is missing, so the newest acknowledged write is unknown. The"
        + " log counts as damaged: follow \"A log is damaged\" in docs/operate/recovery.md");
  }

  private void read(String path) throws IOException {
    buffer.clear();
    file.read(buffer, 0);
    int magic = buffer.getInt(0);
    boolean isComplete = !buffer.hasRemaining();
    boolean isIntact = isComplete && buffer.getInt(CRC_AT) == checksum();
    if (isIntact && magic == MAGIC) {
      batch = buffer.getLong(4);
      return;
    }
    // A newer format may have its checksum elsewhere. But if ours matches with our magic, then only
    // the magic is damaged.
    buffer.putInt(0, MAGIC);
    boolean hasWrongMagicOnly = isComplete && buffer.getInt(CRC_AT) == checksum();
    if (magic >>> 8 == MAGIC >>> 8 && magic > MAGIC && !hasWrongMagicOnly) {
      UnknownFormatException unknown = UnknownFormatException.of(path, magic - MAGIC + 1, 1);
      throw new IOException(unknown.getMessage(), unknown);
    }
    throw new IOException(path + " is damaged, so the newest acknowledged write is unknown");
  }

  /** Returns whether the directory contains this very file, and not a copy of it. */
  public boolean isIn(LogFiles files) throws IOException {
    return Objects.equals(identity, files.identity(FILE));
  }

  /** Returns the number of the newest acknowledged batch, 0 before the first. */
  public long batch() {
    return batch;
  }

  /** Records that all batches up to this one are durable. */
  public void advance(long durable) throws IOException {
    if (durable > batch) {
      batch = durable;
      write();
    }
  }

  /** Returns the last torn write that an opening has dropped, or null. */
  public @Nullable TornWrite tornWrite() {
    return tornWrite;
  }

  /** Durably notes the remains of a batch at this place, unless they are known already. */
  public void noteTornWrite(LogFiles files, long place) throws IOException {
    if (tornWrite == null || tornWrite.place() != place) {
      tornWrite = TornWrite.report(files.path(""), place, files.clockMillis());
      file.write(tornWrite.toBytes(), BYTES);
      file.sync();
    }
  }

  private void write() throws IOException {
    buffer.clear();
    buffer.putInt(MAGIC).putLong(batch);
    buffer.putInt(checksum()).flip();
    file.write(buffer, 0);
  }

  private int checksum() {
    crc.reset();
    crc.update(buffer.duplicate().position(0).limit(CRC_AT));
    return (int) crc.getValue();
  }

  /** Makes the file durable and closes it. */
  @Override
  public void close() throws IOException {
    try (file) {
      file.sync();
    }
  }
}
