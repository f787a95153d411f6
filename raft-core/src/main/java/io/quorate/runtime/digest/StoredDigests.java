// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import io.quorate.core.api.InitialState;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.model.internal.CommandOutcome;
import io.quorate.spi.SnapshotStore;
import io.quorate.text.Failures;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The digests that a server keeps across a restart, in the order of their indexes.
 *
 * <pre>
 *   magic (4)  disk id (8)  version of the digests (4)
 *   optional: "JDK" and a zero (4)  feature version (4)  zeros (16)  index of the last digest (8)
 *   for each digest: fork (8)  index (8)  term (8)  value (8)
 *   crc (4)
 * </pre>
 *
 * <p>The id of the disk ties them to one log. So they do not outlive a log that was lost, cut or
 * restored from a backup.
 *
 * <p>The row about the JDK looks like a digest at index 0 of a fork that no log has, so preview 10
 * passes over it. That release may keep the row while it adds digests on another JDK, so the row
 * counts only if it names the last digest.
 */
public final class StoredDigests {
  private static final SafeLogger LOG = SafeLogger.limited(StoredDigests.class);
  private static final LogLimit UNREADABLE = new LogLimit();

  /** The letters QDG and the digit of the format. */
  private static final int MAGIC = 0x51444731;

  /** The letters JDK. */
  private static final int JDK_MARK = 0x4A444B00;

  /** The JDK of digests that do not name theirs. */
  static final int UNKNOWN_JDK = 0;

  private static final int FIXED_BYTES = 20;
  private static final int DIGEST_BYTES = 32;

  private final long diskId;
  private final int version;
  private final int jdk;
  private final List<KeyedDigest> digests;

  StoredDigests(long diskId, int version, int jdk, List<KeyedDigest> digests) {
    this.diskId = diskId;
    this.version = version;
    this.jdk = jdk;
    this.digests = List.copyOf(digests);
  }

  /** Returns the stored digests that a state can reach from this starting point. */
  public static StoredDigests load(
      @Nullable SnapshotStore store, GroupId group, InitialState start, int version) {
    long diskId = start.log().hardState().diskId();
    StoredDigests found = store == null ? null : read(store, group);
    if (found == null
        || found.diskId != diskId
        || found.version != version
        || !knowsAllOutcomes(start)) {
      return new StoredDigests(diskId, version, UNKNOWN_JDK, List.of());
    }
    List<KeyedDigest> reachable = found.digests.stream()
        .filter(digest -> digest.index() >= start.lastApplied())
        .toList();
    return new StoredDigests(diskId, version, found.jdk, reachable);
  }

  private static @Nullable StoredDigests read(SnapshotStore store, GroupId group) {
    try {
      Bytes bytes = store.digests(group);
      StoredDigests found = fromBytes(bytes);
      if (found == null && bytes.size() > 0) {
        throw new IOException("they are damaged or of a later release");
      }
      return found;
    } catch (IOException e) {
      UNREADABLE.log(end -> LOG.warn(
          "the replay of {} is not checked, because its digests cannot be read: {}{}",
          group,
          Failures.describe(e),
          end));
      return null;
    }
  }

  /**
   * Returns whether the log has the outcome of each failed command that the state lacks. Otherwise
   * nobody can tell which digests were taken while the state still contained the command.
   */
  private static boolean knowsAllOutcomes(InitialState start) {
    Set<Long> leftOut = new TreeSet<>(start.log().hardState().leftOut());
    SnapshotMetadata snapshot = start.snapshot();
    if (snapshot != null) {
      leftOut.addAll(snapshot.leftOut());
    }
    for (LogEntry entry : start.log().controlEntries()) {
      if (CommandOutcome.isIn(entry)) {
        leftOut.remove(CommandOutcome.of(entry).index());
      }
    }
    return leftOut.isEmpty();
  }

  List<KeyedDigest> digests() {
    return digests;
  }

  /** Returns the feature version of the JDK that has stored these digests, or UNKNOWN_JDK. */
  int jdk() {
    return jdk;
  }

  /** Returns other digests of the same log and version, which this process stores. */
  StoredDigests with(List<KeyedDigest> others) {
    return new StoredDigests(diskId, version, Runtime.version().feature(), others);
  }

  Bytes toBytes() {
    if (digests.isEmpty()) {
      return Bytes.EMPTY;
    }
    ByteBuffer buffer = ByteBuffer.allocate(FIXED_BYTES + DIGEST_BYTES * (1 + digests.size()));
    buffer.putInt(MAGIC).putLong(diskId).putInt(version);
    buffer
        .putInt(JDK_MARK)
        .putInt(jdk)
        .putLong(0)
        .putLong(0)
        .putLong(digests.getLast().index());
    for (KeyedDigest digest : digests) {
      buffer
          .putLong(digest.fork())
          .putLong(digest.index())
          .putLong(digest.entry().term());
      buffer.putLong(digest.value());
    }
    return Bytes.wrap(buffer.putInt(checksum(buffer.duplicate().flip())).array());
  }

  /** Returns what {@link #toBytes} has written, or null for any other bytes. */
  static @Nullable StoredDigests fromBytes(Bytes bytes) {
    if (bytes.size() < FIXED_BYTES || (bytes.size() - FIXED_BYTES) % DIGEST_BYTES != 0) {
      return null;
    }
    ByteBuffer buffer = bytes.asByteBuffer();
    int end = buffer.limit() - Integer.BYTES;
    if (buffer.getInt(end) != checksum(buffer.duplicate().limit(end)) || buffer.getInt() != MAGIC) {
      return null;
    }
    long diskId = buffer.getLong();
    int version = buffer.getInt();
    List<KeyedDigest> digests = new ArrayList<>();
    while (buffer.position() < end) {
      digests.add(new KeyedDigest(
          buffer.getLong(), new EntryId(buffer.getLong(), buffer.getLong()), buffer.getLong()));
    }
    int jdk = UNKNOWN_JDK;
    if (digests.size() > 1
        && digests.getFirst().fork() >>> Integer.SIZE == JDK_MARK
        && digests.getFirst().index() == 0) {
      KeyedDigest row = digests.removeFirst();
      jdk = row.value() == digests.getLast().index() ? (int) row.fork() : UNKNOWN_JDK;
    }
    return new StoredDigests(diskId, version, jdk, digests);
  }

  private static int checksum(ByteBuffer content) {
    CRC32C crc = new CRC32C();
    crc.update(content);
    return (int) crc.getValue();
  }
}
