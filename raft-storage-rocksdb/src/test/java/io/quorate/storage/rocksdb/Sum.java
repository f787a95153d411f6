// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.Entry;
import io.quorate.StateMachine;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongPredicate;

/** The state machine of the tests with whole servers. It throws on the commands that it refuses. */
final class Sum implements StateMachine<Long, Long> {
  private final LongPredicate refuses;
  private long sum;

  /** Creates a sum that refuses negative numbers. */
  Sum() {
    this(number -> number < 0);
  }

  Sum(LongPredicate refuses) {
    this.refuses = refuses;
  }

  @Override
  public Long apply(Entry<Long> entry) {
    if (refuses.test(entry.command())) {
      throw new IllegalArgumentException("refused");
    }
    return sum += entry.command();
  }

  @Override
  public Capture snapshot() {
    long captured = sum;
    return out -> new DataOutputStream(out).writeLong(captured);
  }

  @Override
  public void restore(InputStream in) throws IOException {
    sum = new DataInputStream(in).readLong();
  }
}
