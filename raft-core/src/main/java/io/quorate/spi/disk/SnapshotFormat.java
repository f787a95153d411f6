// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.BiFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The format of the header of a file with a snapshot. The header says whose snapshot it is.
 *
 * <pre>
 *   title (8)  version (4)  size of the body (4)
 *   body     group (8)  {@link StoredSnapshot#toBytes description of the snapshot}
 *   crc (4)  CRC32C of all bytes above
 * </pre>
 *
 * @param title eight ASCII characters with which the files begin
 * @param version version of the whole file
 * @param name name of such a file in messages, such as "a backup"
 */
public record SnapshotFormat(String title, int version, String name) {
  private static final int PREFIX_BYTES = 16;
  private static final int CRC_BYTES = 4;
  private static final int MAX_BODY_BYTES = 64 << 20;

  /** Returns a header. */
  public Bytes encode(GroupId group, StoredSnapshot snapshot) {
    Bytes description = snapshot.toBytes();
    int bodyBytes = Long.BYTES + description.size();
    ByteBuffer buffer = ByteBuffer.allocate(PREFIX_BYTES + bodyBytes + CRC_BYTES);
    buffer.put(title.getBytes(StandardCharsets.US_ASCII)).putInt(version).putInt(bodyBytes);
    description.writeTo(buffer.putLong(group.value()));
    CRC32C crc = new CRC32C();
    crc.update(buffer.array(), 0, buffer.position());
    return Bytes.wrap(buffer.putInt((int) crc.getValue()).array());
  }

  /**
   * Reads a header, and leaves the stream at its end.
   *
   * @param header creates the result from the group and the snapshot
   * @throws IOException if the header is missing, damaged or of another version; the message says
   *     which
   */
  public <T> T read(InputStream in, BiFunction<GroupId, StoredSnapshot, T> header)
      throws IOException {
    byte[] prefix = in.readNBytes(PREFIX_BYTES);
    if (prefix.length < PREFIX_BYTES
        || !new String(prefix, 0, title.length(), StandardCharsets.US_ASCII).equals(title)) {
      throw new IOException("it is not " + name);
    }
    ByteBuffer numbers = ByteBuffer.wrap(prefix).position(title.length());
    int found = numbers.getInt();
    int bodyBytes = numbers.getInt();
    boolean hasValidSize = bodyBytes >= Long.BYTES && bodyBytes <= MAX_BODY_BYTES;
    // An array for the claimed size could be much larger than the file.
    byte[] body = in.readNBytes(hasValidSize ? bodyBytes : 0);
    ByteBuffer crc = ByteBuffer.wrap(in.readNBytes(CRC_BYTES));
    boolean isComplete = crc.remaining() == CRC_BYTES;
    IntPredicate matches = format -> isComplete && crc.getInt(0) == checksum(prefix, format, body);
    if (found != version) {
      throw otherFormat(found, matches);
    }
    if (!hasValidSize) {
      throw new IOException("its header has the invalid size of " + bodyBytes + " bytes");
    }
    if (!matches.test(version)) {
      throw new IOException(
          isComplete ? "its header does not match its checksum" : "it ends in its header");
    }
    try {
      Bytes bytes = Bytes.wrap(body);
      return header.apply(
          new GroupId(bytes.getLong(0)), StoredSnapshot.fromBytes(bytes.from(Long.BYTES)));
    } catch (UnknownFormatException e) {
      throw new IOException(e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new IOException("its header is invalid: " + e.getMessage(), e);
    }
  }

  /**
   * Tells another format from a damaged format number. A newer format may have its checksum at
   * another place, so it need not match. But if the checksum matches with a known number, then only
   * the number has changed.
   *
   * @param matches tells whether the checksum matches if the header has a format number
   */
  private IOException otherFormat(int found, IntPredicate matches) {
    boolean isSound = found > version
        ? IntStream.rangeClosed(1, version).noneMatch(matches)
        : matches.test(found);
    if (!isSound) {
      return new IOException(
          "its header is damaged: it has format " + found + ", but does not match its checksum");
    }
    UnknownFormatException unknown = UnknownFormatException.of("it", found, version);
    return new IOException(unknown.getMessage(), unknown);
  }

  private int checksum(byte[] prefix, int format, byte[] body) {
    CRC32C crc = new CRC32C();
    crc.update(ByteBuffer.wrap(prefix.clone()).putInt(title.length(), format));
    crc.update(body);
    return (int) crc.getValue();
  }
}
