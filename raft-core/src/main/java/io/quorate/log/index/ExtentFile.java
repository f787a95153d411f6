// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.index;

import io.quorate.log.files.OpenLogFile;
import io.quorate.log.index.ExtentPage.Range;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.zip.CRC32C;

/**
 * The {@link Extents} of a group in the index file of a segment. A read needs only the group's
 * table and the pages with its entries.
 *
 * <pre>
 *   file   "QSX1" (4)  number of groups (4)  groups in order  the table and the pages of each
 *   group  id (8)  offset of its table (4)  number of pages (4)
 *   table  rows  crc (4)
 *   row    first index (8)  last index (8)  end (8)  offset of the page (4)  size (4)  crc (4)
 * </pre>
 *
 * <p>Each checksum also covers the life of the segment and the id of the group, so the content of
 * another file or group is damage.
 */
final class ExtentFile implements Extents {
  private static final int MAGIC = 0x51535831;
  private static final int HEADER_BYTES = 8;
  private static final int GROUP_BYTES = 16;
  private static final int ROW_BYTES = 36;

  private final OpenLogFile file;
  private final long fileBytes;
  private final long life;
  private final GroupId group;
  private final ByteBuffer table;

  /**
   * Reads the table of a group. The caller keeps the file open while it uses this object.
   *
   * @throws IOException if the file is damaged or lacks the group
   */
  ExtentFile(OpenLogFile file, long life, GroupId group) throws IOException {
    this.file = file;
    this.fileBytes = file.size();
    this.life = life;
    this.group = group;
    this.table = readTable();
  }

  private ByteBuffer readTable() throws IOException {
    ByteBuffer header = read(0, HEADER_BYTES);
    require(header.getInt() == MAGIC);
    long low = 0;
    long high = header.getInt() - 1L;
    while (low <= high) {
      long middle = (low + high) / 2;
      ByteBuffer found = read(HEADER_BYTES + middle * GROUP_BYTES, GROUP_BYTES);
      long id = found.getLong();
      if (id == group.value()) {
        int offset = found.getInt();
        ByteBuffer stored = read(offset, (long) found.getInt() * ROW_BYTES + Integer.BYTES);
        ByteBuffer rows = stored.slice(0, stored.limit() - Integer.BYTES);
        require(stored.getInt(rows.limit()) == crc(life, group, rows));
        return rows;
      } else if (id < group.value()) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    throw new IOException("the index file lacks " + group);
  }

  @Override
  public List<Extent> around(long anchor, long index) throws IOException {
    for (int at = 0; at < table.limit(); at += ROW_BYTES) {
      table.position(at);
      Range range = new Range(table.getLong(), table.getLong(), table.getLong());
      if (range.has(anchor, index)) {
        ByteBuffer page = read(table.getInt(), table.getInt());
        require(table.getInt() == crc(life, group, page));
        return ExtentPage.decode(range.firstIndex(), page);
      }
    }
    return List.of();
  }

  private ByteBuffer read(long offset, long bytes) throws IOException {
    require(offset >= 0 && bytes > 0 && offset + bytes <= Math.min(fileBytes, Integer.MAX_VALUE));
    ByteBuffer part = ByteBuffer.allocate((int) bytes);
    file.read(part, offset);
    require(!part.hasRemaining());
    return part.flip();
  }

  private static void require(boolean isIntact) throws IOException {
    if (!isIntact) {
      throw new IOException("the index file is damaged");
    }
  }

  /** Returns the content of the file of a segment with this life. */
  static ByteBuffer content(long life, SortedMap<GroupId, List<ExtentPage>> groups) {
    int bytes = HEADER_BYTES;
    for (List<ExtentPage> pages : groups.values()) {
      bytes += GROUP_BYTES + Integer.BYTES;
      for (ExtentPage page : pages) {
        bytes += ROW_BYTES + page.encoded().remaining();
      }
    }
    ByteBuffer content = ByteBuffer.allocate(bytes);
    ByteBuffer head = content.duplicate().putInt(MAGIC).putInt(groups.size());
    content.position(HEADER_BYTES + groups.size() * GROUP_BYTES);
    groups.forEach((group, pages) -> {
      head.putLong(group.value()).putInt(content.position()).putInt(pages.size());
      write(life, group, pages, content);
    });
    return content.flip();
  }

  private static void write(long life, GroupId group, List<ExtentPage> pages, ByteBuffer target) {
    ByteBuffer rows = target.slice(target.position(), pages.size() * ROW_BYTES);
    int crcAt = target.position() + rows.limit();
    target.position(crcAt + Integer.BYTES);
    for (ExtentPage page : pages) {
      Range range = page.range();
      ByteBuffer encoded = page.encoded();
      rows.putLong(range.firstIndex()).putLong(range.lastIndex()).putLong(range.end());
      rows.putInt(target.position()).putInt(encoded.remaining()).putInt(crc(life, group, encoded));
      target.put(encoded);
    }
    target.putInt(crcAt, crc(life, group, rows.flip()));
  }

  private static int crc(long life, GroupId group, ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(
        ByteBuffer.allocate(2 * Long.BYTES).putLong(life).putLong(group.value()).flip());
    crc.update(bytes.duplicate());
    return (int) crc.getValue();
  }
}
