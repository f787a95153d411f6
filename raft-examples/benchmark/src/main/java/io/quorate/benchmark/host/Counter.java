// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/** The state machine of all libraries. It counts commands, and answers with eight bytes. */
final class Counter {
  /** One thread writes it, and any thread may read it. */
  private final AtomicLong count = new AtomicLong();

  byte[] apply() {
    count.setRelease(count.getPlain() + 1);
    return read();
  }

  byte[] read() {
    return ByteBuffer.allocate(Long.BYTES).putLong(count()).array();
  }

  long count() {
    return count.getAcquire();
  }

  void restore(long restored) {
    count.set(restored);
  }
}
