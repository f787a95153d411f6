// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.UnknownFormatException;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.HardStateFormat;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The binary format of a group's records other than entries. These are the hard state, the base,
 * and the purge mark: the index up to which the database contains no entries of the group. The
 * first write of a group stores all three records, so a missing record is damage.
 *
 * <pre>
 *   key    group (8)  tag (1)
 *   value  format (1)  crc (4)  body        the checksum covers key, format and body
 * </pre>
 */
final class MetaFormat {
  static final int KEY_BYTES = 9;
  static final byte HARD_STATE = 'h';
  static final byte BASE = 'b';
  static final byte PURGED = 'p';

  /** Tag of a record that only a group with facts has. */
  static final byte FACTS = 'f';

  /** Tags of all records that each group has. */
  static final List<Byte> TAGS = List.of(HARD_STATE, BASE, PURGED);

  private static final int HEADER_BYTES = 5;
  private static final byte OLD_HARD_STATE_FORMAT = 2;

  private MetaFormat() {}

  static byte[] key(GroupId group, byte tag) {
    return ByteBuffer.allocate(KEY_BYTES).putLong(group.value()).put(tag).array();
  }

  static byte[] hardState(GroupId group, HardState state) {
    byte[] value = new byte[HEADER_BYTES + HardStateFormat.size(state)];
    HardStateFormat.write(state, body(value));
    return seal(group, HARD_STATE, value);
  }

  static byte[] base(GroupId group, SnapshotMetadata base) {
    Bytes configuration = base.configuration().toBytes();
    byte[] value = new byte[HEADER_BYTES + 24 + configuration.size()];
    ByteBuffer body = body(value);
    body.putLong(base.lastIncluded().index()).putLong(base.lastIncluded().term());
    body.putLong(base.configurationIndex());
    configuration.writeTo(body);
    return seal(group, BASE, value);
  }

  static byte[] purged(GroupId group, long through) {
    byte[] value = new byte[HEADER_BYTES + 8];
    body(value).putLong(through);
    return seal(group, PURGED, value);
  }

  static byte[] facts(GroupId group, Bytes facts) {
    byte[] value = new byte[HEADER_BYTES + facts.size()];
    facts.copyTo(value, HEADER_BYTES);
    return seal(group, FACTS, value);
  }

  static Bytes readFacts(GroupId group, byte[] value) throws CorruptLogException {
    return read(group, FACTS, value, Bytes::copyOf);
  }

  static HardState readHardState(GroupId group, byte[] value) throws CorruptLogException {
    return read(
        group,
        HARD_STATE,
        value,
        isOld(HARD_STATE, value) ? MetaFormat::readOldHardState : HardStateFormat::read);
  }

  /** Returns whether a record is a hard state in the format of preview 1. */
  static boolean isOld(byte tag, byte[] value) {
    return tag == HARD_STATE && value.length > 0 && value[0] == OLD_HARD_STATE_FORMAT;
  }

  /** Reads term (8), commit index (8), disk id (8) and vote. See {@link LogConversion}. */
  private static HardState readOldHardState(ByteBuffer body) {
    long term = body.getLong();
    long commitIndex = body.getLong();
    long diskId = body.getLong();
    String vote = StandardCharsets.US_ASCII.decode(body).toString();
    return new HardState(term, vote.isEmpty() ? null : NodeId.of(vote), commitIndex, diskId);
  }

  /** Returns the exception for a record with a tag that this release does not write. */
  static CorruptLogException unknown(GroupId group, byte tag, byte[] value) {
    return isIntact(group, tag, value)
        ? new CorruptLogException(group, 0, "the log", UnknownFormatException.ofNewer(name(tag)))
        : new CorruptLogException(
            group, 0, "the unknown " + name(tag) + " does not match its checksum");
  }

  static SnapshotMetadata readBase(GroupId group, byte[] value) throws CorruptLogException {
    return read(group, BASE, value, body -> {
      EntryId lastIncluded = new EntryId(body.getLong(), body.getLong());
      long configurationIndex = body.getLong();
      ClusterConfiguration configuration = ClusterConfiguration.fromBytes(Bytes.copyOf(body));
      return new SnapshotMetadata(lastIncluded, configuration, configurationIndex);
    });
  }

  static long readPurged(GroupId group, byte[] value) throws CorruptLogException {
    return read(group, PURGED, value, ByteBuffer::getLong);
  }

  private interface BodyReader<T> {
    T read(ByteBuffer body);
  }

  private static <T> T read(GroupId group, byte tag, byte[] value, BodyReader<T> reader)
      throws CorruptLogException {
    if (!isIntact(group, tag, value)) {
      throw damaged(group, tag);
    }
    try {
      if (value[0] != format(tag) && !isOld(tag, value)) {
        throw UnknownFormatException.of("it", Byte.toUnsignedInt(value[0]), format(tag));
      }
      return reader.read(body(value));
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw new CorruptLogException(group, 0, "the " + name(tag), e);
    }
  }

  private static boolean isIntact(GroupId group, byte tag, byte[] value) {
    return value.length >= HEADER_BYTES
        && crc(group, tag, value) == ByteBuffer.wrap(value).getInt(1);
  }

  private static CorruptLogException damaged(GroupId group, byte tag) {
    return new CorruptLogException(
        group, 0, "the stored " + name(tag) + " does not match its checksum");
  }

  /** Returns the format in which this version writes a record. */
  private static byte format(byte tag) {
    return (byte) (tag == HARD_STATE ? 5 : 1);
  }

  static String name(byte tag) {
    return switch (tag) {
      case HARD_STATE -> "hard state";
      case BASE -> "base";
      case PURGED -> "purge mark";
      case FACTS -> "record of facts";
      default -> "record '" + (char) tag + "'";
    };
  }

  private static ByteBuffer body(byte[] value) {
    return ByteBuffer.wrap(value).position(HEADER_BYTES);
  }

  /** Writes the format and the checksum before the body. */
  private static byte[] seal(GroupId group, byte tag, byte[] value) {
    value[0] = format(tag);
    ByteBuffer.wrap(value).putInt(1, crc(group, tag, value));
    return value;
  }

  private static int crc(GroupId group, byte tag, byte[] value) {
    CRC32C crc = new CRC32C();
    crc.update(key(group, tag));
    crc.update(value[0]);
    crc.update(value, HEADER_BYTES, value.length - HEADER_BYTES);
    return (int) crc.getValue();
  }
}
