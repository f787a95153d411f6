// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.bench.servers;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.SplittableRandom;

/**
 * A counter with snapshots of any size. A snapshot contains the counter and pseudo-random bytes.
 * Only one block of these bytes is in memory at a time. {@link #restore} generates the same bytes
 * again and compares them.
 */
public final class BigState implements StateMachine<Bytes, Long> {
  private static final int BLOCK = 1 << 16;

  private final long contentBytes;
  private long count;
  private volatile boolean restored;

  /**
   * Creates a counter.
   *
   * @param contentBytes number of pseudo-random bytes in a snapshot
   */
  public BigState(long contentBytes) {
    this.contentBytes = contentBytes;
  }

  @Override
  public Long apply(Entry<Bytes> entry) {
    return ++count;
  }

  /** Returns whether a snapshot was restored. */
  public boolean isRestored() {
    return restored;
  }

  @Override
  public Capture snapshot() {
    long captured = count;
    return out -> write(out, captured);
  }

  private void write(OutputStream out, long captured) throws IOException {
    DataOutputStream data = new DataOutputStream(out);
    data.writeLong(captured);
    data.writeLong(contentBytes);
    SplittableRandom random = new SplittableRandom(contentBytes);
    byte[] block = new byte[BLOCK];
    for (long left = contentBytes; left > 0; left -= BLOCK) {
      random.nextBytes(block);
      data.write(block, 0, (int) Math.min(BLOCK, left));
    }
    data.flush();
  }

  @Override
  public void restore(InputStream in) throws IOException {
    DataInputStream data = new DataInputStream(in);
    final long captured = data.readLong();
    long size = data.readLong();
    SplittableRandom random = new SplittableRandom(size);
    byte[] expected = new byte[BLOCK];
    byte[] block = new byte[BLOCK];
    for (long left = size; left > 0; left -= BLOCK) {
      int length = (int) Math.min(BLOCK, left);
      data.readFully(block, 0, length);
      random.nextBytes(expected);
      if (!Arrays.equals(block, 0, length, expected, 0, length)) {
        throw new IOException(
            "the snapshot is damaged after " + (size - left) + " bytes of its content");
      }
    }
    count = captured;
    restored = true;
  }
}
