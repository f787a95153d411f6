// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

import io.quorate.log.files.SegmentName;
import io.quorate.model.GroupId;
import io.quorate.model.UnknownFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The first record of a segment.
 *
 * <pre>
 *   format (4)  number of the segment (8)  number of earlier segments (4)  earlier segments
 *   earlier segment: number (8)  life (8)
 *   only in format 4, after them: number of gaps (4)  gaps
 *   gap: number of the segment before it (8)  number of its first batch (8)
 * </pre>
 *
 * @param number number of the segment, which is also in its name
 * @param earlier earlier segments that the log needed when this segment began, in order. All other
 *     files are free, even if a crash has left them their names.
 * @param gaps earlier segments whose successors are free, each with the number of the batch that
 *     followed its last one, or 0 if that is unknown
 */
public record SegmentHeader(long number, List<SegmentName> earlier, Map<Long, Long> gaps) {
  /**
   * Format of all records in the segment. A release with another format must not continue the
   * segments of this one, but start a new segment.
   */
  private static final int FORMAT = 3;

  /** Format of a segment whose header has gaps. All other records are those of format 3. */
  private static final int FORMAT_WITH_GAPS = 4;

  /** Returns the largest size of the record if there are so many earlier segments. */
  public static long maxBytes(int earlier) {
    return StoredRecord.bytesFor(20 + 32L * earlier);
  }

  public void write(RecordWriter writer) throws IOException {
    ByteBuffer body = ByteBuffer.allocate(20 + 16 * earlier.size() + 16 * gaps.size());
    body.putInt(gaps.isEmpty() ? FORMAT : FORMAT_WITH_GAPS).putLong(number).putInt(earlier.size());
    earlier.forEach(segment -> body.putLong(segment.number()).putLong(segment.life()));
    if (!gaps.isEmpty()) {
      body.putInt(gaps.size());
      gaps.forEach((segment, batch) -> body.putLong(segment).putLong(batch));
    }
    writer.write(RecordType.SEGMENT, GroupId.FIRST, body.flip());
  }

  /**
   * Reads the header from the first record of a segment.
   *
   * @param path full path of the file, for messages
   * @throws IllegalArgumentException if this is not a header
   * @throws IOException if the segment has another format, or another name
   */
  public static SegmentHeader read(StoredRecord record, SegmentName name, String path)
      throws IOException {
    if (!record.is(RecordType.SEGMENT)) {
      throw new IllegalArgumentException("a segment must begin with its header");
    }
    ByteBuffer body = record.body();
    int format = body.getInt();
    if (format != FORMAT && format != FORMAT_WITH_GAPS) {
      UnknownFormatException unknown = UnknownFormatException.of(path, format, FORMAT_WITH_GAPS);
      throw new IOException(unknown.getMessage(), unknown);
    }
    long number = body.getLong();
    if (number != name.number()) {
      throw new IOException(path + " was renamed: it is segment " + number + " of its log");
    }
    List<SegmentName> earlier = new ArrayList<>();
    for (int left = body.getInt(); left > 0; left--) {
      earlier.add(new SegmentName(body.getLong(), body.getLong()));
    }
    Map<Long, Long> gaps = new TreeMap<>();
    for (int left = format == FORMAT ? 0 : body.getInt(); left > 0; left--) {
      gaps.put(body.getLong(), body.getLong());
    }
    return new SegmentHeader(number, earlier, gaps);
  }
}
