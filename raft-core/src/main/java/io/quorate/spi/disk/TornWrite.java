// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi.disk;

import io.quorate.text.SafeLogger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A log's note that an opening has dropped the remains of a batch. It is stored behind the number
 * of the newest acknowledged batch, in the same file. So it needs no space on a full disk, and a
 * release that does not know the note ignores it.
 *
 * <pre>
 *   place (8)  milliseconds since 1970 (8)  crc (4)
 * </pre>
 *
 * @param place number that tells these remains from others. A later opening may find the same ones.
 * @param at time of the opening that found them first
 */
public record TornWrite(long place, Instant at) {
  public static final int BYTES = 20;

  private static final int CRC_AT = 16;
  private static final SafeLogger LOG = SafeLogger.of(TornWrite.class);

  /** Logs that an opening has found new remains in a directory, and returns the note. */
  public static TornWrite report(String directory, long place, long millis) {
    LOG.warn(
        "The last write to the log in {} is incomplete or damaged, and is dropped. That is usual"
            + " after a power failure. If the write was acknowledged, another server has it",
        directory);
    return new TornWrite(place, Instant.ofEpochMilli(millis));
  }

  /** Returns the note in a buffer that was filled from its start, or null if it is not whole. */
  public static @Nullable TornWrite read(ByteBuffer bytes) {
    return bytes.position() == BYTES && bytes.getInt(CRC_AT) == checksum(bytes)
        ? new TornWrite(bytes.getLong(0), Instant.ofEpochMilli(bytes.getLong(Long.BYTES)))
        : null;
  }

  public ByteBuffer toBytes() {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(place).putLong(at.toEpochMilli());
    return bytes.putInt(checksum(bytes)).flip();
  }

  private static int checksum(ByteBuffer bytes) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.slice(0, CRC_AT));
    return (int) crc.getValue();
  }
}
