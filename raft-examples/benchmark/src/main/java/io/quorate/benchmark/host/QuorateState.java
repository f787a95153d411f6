// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Random;

/**
 * A {@link Counter} for Quorate. Its snapshots are padded with bytes that cost no time to produce,
 * so that a measurement shows only the work of the library.
 */
final class QuorateState implements StateMachine<Bytes, Bytes> {

  private static final byte[] MEBIBYTE = new byte[1 << 20];

  static {
    new Random(1).nextBytes(MEBIBYTE);
  }

  private final Counter counter = new Counter();
  private final int mebibytes;

  QuorateState(int mebibytes) {
    this.mebibytes = mebibytes;
  }

  @Override
  public Bytes apply(Entry<Bytes> entry) {
    return Bytes.wrap(counter.increment());
  }

  long count() {
    return counter.count();
  }

  @Override
  public Capture snapshot() {
    byte[] count = counter.snapshot();
    return out -> {
      out.write(count);
      for (int i = 0; i < mebibytes; i++) {
        out.write(MEBIBYTE);
      }
    };
  }

  @Override
  public void restore(InputStream in) throws IOException {
    counter.restore(in.readNBytes(Long.BYTES));
    in.transferTo(OutputStream.nullOutputStream());
  }
}
