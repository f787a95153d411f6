// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.nio.ByteBuffer;

/** The state machine of all libraries. It counts commands, and answers with eight bytes. */
final class Counter {
  private long count;

  byte[] apply() {
    return ByteBuffer.allocate(Long.BYTES).putLong(++count).array();
  }

  long count() {
    return count;
  }

  void restore(long restored) {
    count = restored;
  }
}
