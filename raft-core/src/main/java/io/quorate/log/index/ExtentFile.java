// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.files.OpenLogFile;
import io.quorate.log.index.ExtentPage.Range;
import io.quorate.log.index.SegmentExtents.View;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Extents} of a group in the index file of a segment. A read needs only the group's
 * table and the pages with its entries.
 *
 * <pre>
 *   file   parts
 *   part   "QSX2" (4)  size (4)  end (8)  number of groups (4)  crc (4)
 *          groups in order  the table and the pages of each
 *   group  id (8)  offset of its table (4)  number of pages (4)  crc (4)
 *   table  rows  crc (4)
 *   row    first index (8)  last index (8)  end (8)  offset of the page (4)  size (4)  crc (4)
 * </pre>
 *
 * <p>A part describes the segment from the end of the previous one to its own end, and its offsets
 * count from its first byte. There are several parts only if the {@link IndexBudget} is small.
 *
 * <p>Each checksum also covers the life of the segment and the place of the part in that segment,
 * so the content of another file is damage. A reader passes a part only if intact bytes say that it
 * lacks the entry, because a later part may have the same index after a truncation.
 */
final class ExtentFile implements Extents {
  private static final int MAGIC = 0x51535832;
  private static final int HEADER_BYTES = 24;
  private static final int GROUP_BYTES = 20;
  private static final int ROW_BYTES = 36;

  private final OpenLogFile file;
  private final long fileBytes;
  private final long life;
  private final GroupId group;
  private final @Nullable View unstored;

  // The part that the reader has reached. A call asks for rising indexes, so it never goes back.
  private long partAt;
  private int partBytes;
  private int groups;
  private Salt salt;
  private @Nullable ByteBuffer table;

  /**
   * Creates a reader for one call. The caller keeps the file open while it uses this object.
   *
   * @param unstored extents that follow those of the file, or null if the file is complete
   */
  ExtentFile(OpenLogFile file, long life, GroupId group, @Nullable View unstored)
      throws IOException {
    this.file = file;
    this.fileBytes = file.size();
    this.life = life;
    this.group = group;
    this.unstored = unstored;
    this.salt = new Salt(life, 0, 0);
  }

  /**
   * {@inheritDoc}
   *
   * @throws IOException if the file is damaged or ends too early
   */
  @Override
  public List<Extent> around(long anchor, long index) throws IOException {
    while (true) {
      List<Extent> found = salt.end > anchor ? inPart(anchor, index) : List.of();
      if (!found.isEmpty()) {
        return found;
      }
      if (unstored != null && Math.max(anchor, salt.end) >= unstored.storedEnd()) {
        return unstored.rest().around(anchor, index);
      }
      moveToNextPart();
    }
  }

  private void moveToNextPart() throws IOException {
    ByteBuffer stored = read(partBytes, HEADER_BYTES);
    require(stored.getInt() == MAGIC);
    int bytes = stored.getInt();
    Salt next = new Salt(life, salt.end, stored.getLong());
    int count = stored.getInt();
    require(bytes >= HEADER_BYTES && next.seals(0, stored));
    partAt += partBytes;
    partBytes = bytes;
    groups = count;
    salt = next;
    table = null;
  }

  /** Returns the rows of the group, of which there are none if it has no block in this part. */
  private ByteBuffer readTable() throws IOException {
    long low = 0;
    long high = groups - 1L;
    while (low <= high) {
      long middle = (low + high) / 2;
      ByteBuffer found = readSealed(HEADER_BYTES + middle * GROUP_BYTES, GROUP_BYTES);
      long id = found.getLong();
      if (id == group.value()) {
        return readSealed(found.getInt(), (long) found.getInt() * ROW_BYTES + Integer.BYTES);
      } else if (id < group.value()) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return ByteBuffer.allocate(0);
  }

  private List<Extent> inPart(long anchor, long index) throws IOException {
    if (table == null) {
      table = readTable();
    }
    for (int at = 0; at < table.limit(); at += ROW_BYTES) {
      table.position(at);
      Range range = new Range(table.getLong(), table.getLong(), table.getLong());
      if (range.has(anchor, index)) {
        int offset = table.getInt();
        ByteBuffer page = read(offset, table.getInt());
        require(table.getInt() == salt.crc(offset, page));
        return ExtentPage.decode(range.firstIndex(), page);
      }
    }
    return List.of();
  }

  /** Reads bytes that end with their checksum, and returns them without it. */
  private ByteBuffer readSealed(long offset, long bytes) throws IOException {
    ByteBuffer stored = read(offset, bytes);
    require(salt.seals(offset, stored));
    return stored.limit(stored.limit() - Integer.BYTES);
  }

  private ByteBuffer read(long offset, long bytes) throws IOException {
    require(offset >= 0
        && bytes > 0
        && partAt + offset + bytes <= Math.min(fileBytes, Integer.MAX_VALUE));
    ByteBuffer content = ByteBuffer.allocate((int) bytes);
    file.read(content, partAt + offset);
    require(!content.hasRemaining());
    return content.flip();
  }

  private static void require(boolean isIntact) throws IOException {
    if (!isIntact) {
      throw new IOException("the index file is damaged");
    }
  }

  /** Returns the part for the blocks between two offsets of a segment with this life. */
  static ByteBuffer part(
      long life, long start, long end, SortedMap<GroupId, List<ExtentPage>> groups) {
    int bytes = HEADER_BYTES;
    for (List<ExtentPage> pages : groups.values()) {
      bytes += GROUP_BYTES + Integer.BYTES;
      for (ExtentPage page : pages) {
        bytes += ROW_BYTES + page.encoded().remaining();
      }
    }
    ByteBuffer content = ByteBuffer.allocate(bytes);
    Salt salt = new Salt(life, start, end);
    ByteBuffer head = content.duplicate();
    salt.seal(0, head.putInt(MAGIC).putInt(bytes).putLong(end).putInt(groups.size()));
    content.position(HEADER_BYTES + groups.size() * GROUP_BYTES);
    groups.forEach((group, pages) -> {
      int at = head.position();
      salt.seal(at, head.putLong(group.value()).putInt(content.position()).putInt(pages.size()));
      write(salt, pages, content);
    });
    return content.flip();
  }

  private static void write(Salt salt, List<ExtentPage> pages, ByteBuffer target) {
    int tableAt = target.position();
    ByteBuffer rows = target.duplicate();
    target.position(tableAt + pages.size() * ROW_BYTES + Integer.BYTES);
    for (ExtentPage page : pages) {
      Range range = page.range();
      ByteBuffer encoded = page.encoded();
      int at = target.position();
      rows.putLong(range.firstIndex()).putLong(range.lastIndex()).putLong(range.end());
      rows.putInt(at).putInt(encoded.remaining()).putInt(salt.crc(at, encoded));
      target.put(encoded);
    }
    salt.seal(tableAt, rows);
  }

  /** The identity of a part, which its checksums cover together with the offset of their bytes. */
  private record Salt(long life, long start, long end) {
    int crc(long offset, ByteBuffer bytes) {
      ByteBuffer place = ByteBuffer.allocate(4 * Long.BYTES);
      CRC32C crc = new CRC32C();
      crc.update(place.putLong(life).putLong(start).putLong(end).putLong(offset).flip());
      crc.update(bytes.duplicate());
      return (int) crc.getValue();
    }

    /** Appends the checksum of what a part has got from this offset on. */
    void seal(int offset, ByteBuffer part) {
      part.putInt(crc(offset, part.slice(offset, part.position() - offset)));
    }

    /** Returns whether the bytes from this offset of the part end with their checksum. */
    boolean seals(long offset, ByteBuffer stored) {
      int size = stored.limit() - Integer.BYTES;
      return stored.getInt(size) == crc(offset, stored.slice(0, size));
    }
  }
}
