// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import io.quorate.model.Bytes;
import java.nio.ByteBuffer;

/**
 * A {@link SessionTable} as of one entry, which any thread can encode while the table goes on. The
 * idempotency keys are encoded in small parts, because all of them may take 300 MB.
 *
 * <p>A key does not change once its command has an outcome, so the applier copies only the
 * references. The snapshot writer encodes the keys twice: once for the checksum, which comes first,
 * and once for the file.
 */
public final class SessionTableSnapshot {
  /** The receiver of the encoded table. It must not keep the array. */
  @FunctionalInterface
  public interface Target<E extends Exception> {
    void write(byte[] bytes, int offset, int length) throws E;
  }

  private static final int PART_BYTES = KeyTableEntry.HEADER_BYTES + KeyTable.MAX_RESULT_BYTES;

  /** Everything before the first key. */
  private final byte[] head;

  /** The {@link KeyTableEntry}s. A copy into a typed array would have to visit each of them. */
  private final Object[] keys;

  private final long resultBytes;

  SessionTableSnapshot(byte[] head, Object[] keys, long resultBytes) {
    this.head = head;
    this.keys = keys;
    this.resultBytes = resultBytes;
  }

  /** Returns the number of bytes that {@link #writeTo} writes. */
  public int size() {
    return Math.toIntExact(
        head.length + (long) KeyTableEntry.HEADER_BYTES * keys.length + resultBytes);
  }

  /** Writes the bytes that {@link SessionTable#fromBytes} reads. Each call writes the same ones. */
  public <E extends Exception> void writeTo(Target<E> target) throws E {
    target.write(head, 0, head.length);
    ByteBuffer part = ByteBuffer.allocate(Math.min(PART_BYTES, size() - head.length));
    for (Object key : keys) {
      KeyTableEntry keyEntry = (KeyTableEntry) key;
      if (part.remaining() < KeyTableEntry.HEADER_BYTES + keyEntry.resultBytes()) {
        target.write(part.array(), 0, part.position());
        part.clear();
      }
      keyEntry.writeTo(part);
    }
    target.write(part.array(), 0, part.position());
  }

  /** Returns the same bytes in one piece. */
  public Bytes toBytes() {
    ByteBuffer all = ByteBuffer.allocate(size());
    writeTo(all::put);
    return Bytes.wrap(all.array());
  }
}
