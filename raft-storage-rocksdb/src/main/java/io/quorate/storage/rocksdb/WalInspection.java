// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.spi.CorruptLogException;
import io.quorate.storage.rocksdb.BatchReader.Place;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds damage in the write-ahead log before RocksDB reads it. No recovery mode of RocksDB can
 * distinguish an incomplete end from a damaged middle. A mode that accepts an incomplete end also
 * drops all data after a damaged place, without an error. See docs/design/storage.md.
 *
 * <p>The storage writes a batch only after the previous one is synced. So an unreadable batch was
 * acknowledged, and its loss is damage, in each of these cases:
 *
 * <ul>
 *   <li>A later batch begins in the same file.
 *   <li>Later files continue with a sequence number that leaves a gap.
 *   <li>Its sequence number is not above the {@link AcknowledgedMark}.
 * </ul>
 *
 * <p>In all other cases a crash interrupted the write, and RocksDB may drop the batch.
 *
 * <p>The search for a later batch goes byte by byte, because a length may be damaged. A short last
 * record cannot tell a torn write from damage, because recycled files never end early and a power
 * failure can drop pages in the middle. A mark in the next batch would not protect the last one.
 * Damage of the MANIFEST, a table's index or the mark affects all groups, so the error names none.
 *
 * <p>These are the results for RocksDB 11.8.1 with 20 synced records and one changed byte. It drops
 * records without a warning. SkipAnyCorrupted behaves like PointInTime, and so does
 * TolerateCorruptedTail with recycled WAL files, which sync faster.
 *
 * <pre>
 *   damage                                TolerateCorruptedTail  AbsoluteConsistency  PointInTime
 *   value, checksum or type of record 10  refuses                refuses              drops 11
 *   length of record 10                   drops 11               refuses              drops 11
 *   value, checksum or type of the last   refuses                refuses              drops 1
 *   length of the last record             drops 1                refuses              drops 1
 *   torn last write                       drops it               refuses              drops it
 * </pre>
 */
final class WalInspection implements WalReader.Sink {
  private final long acknowledged;

  /** Number of the last readable operation, or -1 before the first. */
  private long lastSequence = -1;

  private byte @Nullable [] lastBatch;
  private Path file;

  /** Unreadable record that may still turn out to be an incomplete end. */
  private @Nullable Damage damage;

  /** Number of the file and offset of the last unreadable record, in one number. */
  private long lastDamageAt;

  /**
   * An unreadable record.
   *
   * @param sequence number of its first operation, or -1 if unknown
   * @param place damaged entry, or another one in the same record, or null if unknown
   */
  private record Damage(
      Path file, long offset, long sequence, @Nullable Place place) {}

  private WalInspection(Path directory, long acknowledged) {
    this.file = directory;
    this.acknowledged = acknowledged;
  }

  /**
   * Reads the whole write-ahead log. Notes an incomplete end in the directory, because RocksDB will
   * erase it.
   *
   * @param directory directory of the log, whose database need not exist
   * @return number of the last operation in the log, or -1 if there is none. The recovered database
   *     must contain this operation.
   * @throws IOException if acknowledged operations are damaged; a {@link CorruptLogException} if
   *     the group is known
   */
  static long inspect(DataDirectory directory) throws IOException {
    Path database = directory.database();
    WalInspection inspection = new WalInspection(database, directory.acknowledged());
    for (Path file : walFiles(database)) {
      inspection.file = file;
      WalReader.read(file, number(file), inspection);
    }
    inspection.judgeEnd();
    if (inspection.damage != null) {
      directory.noteTornWrite(inspection.lastDamageAt);
    }
    return inspection.lastSequence;
  }

  /** Returns the files of the write-ahead log in the order in which they were written. */
  static List<Path> walFiles(Path database) throws IOException {
    if (!Files.isDirectory(database)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(database)) {
      return files
          .filter(file -> String.valueOf(file.getFileName()).matches("\\d+\\.log"))
          .sorted(Comparator.comparingLong(WalInspection::number))
          .toList();
    }
  }

  private static long number(Path file) {
    String name = String.valueOf(file.getFileName());
    return Long.parseLong(name.substring(0, name.indexOf('.')));
  }

  @Override
  public void record(byte[] batch) throws IOException {
    if (!BatchReader.isBatch(batch)) {
      return;
    }
    long first = BatchReader.firstSequence(batch);
    int count = BatchReader.count(batch);
    if (damage != null) {
      boolean sameFile = damage.file().equals(file);
      if (sameFile || (count > 0 && lastSequence >= 0 && first > lastSequence + 1)) {
        throw corruption(damage, "intact batches follow");
      }
    }
    if (count > 0) {
      // The file begins where the readable part of the previous file ended. An earlier recovery
      // dropped the incomplete end of that file, so nothing is missing.
      damage = null;
      lastSequence = first + count - 1;
      lastBatch = batch;
    }
  }

  @Override
  public void damage(long offset, byte[] suspect) {
    lastDamageAt = (number(file) << Integer.SIZE) + offset;
    if (damage == null) {
      long sequence = BatchReader.isBatch(suspect) ? BatchReader.firstSequence(suspect) : -1;
      damage = new Damage(file, offset, sequence, BatchReader.brokenPut(suspect).orElse(null));
    }
  }

  private void judgeEnd() throws IOException {
    if (damage == null) {
      return;
    }
    // If nothing before the damage is readable, the damaged record's own number is the only
    // information.
    long sequence = lastSequence >= 0 ? lastSequence + 1 : damage.sequence();
    if (sequence > 0 && sequence <= acknowledged) {
      throw corruption(damage, "the damaged data was acknowledged");
    }
  }

  private IOException corruption(Damage damage, String why) {
    String where =
        "the write-ahead log " + damage.file() + " is damaged at byte " + damage.offset();
    Place broken = damage.place();
    if (broken != null) {
      return new CorruptLogException(
          broken.group(), broken.index(), where + ", in the batch of this entry, and " + why);
    }
    Optional<Place> last = lastBatch == null ? Optional.empty() : BatchReader.lastPut(lastBatch);
    if (last.isPresent()) {
      Place place = last.get();
      return new CorruptLogException(
          place.group(), place.index(), where + ", in the batch after this entry, and " + why);
    }
    return new IOException(where + ", and " + why);
  }
}
