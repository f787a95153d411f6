// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/** A state machine that counts commands, and answers with eight bytes. */
final class Counter implements PeerState {
  /** The commands are longer. */
  private static final int QUERY_BYTES = 1;

  /** One thread writes it, and any thread may read it. */
  private final AtomicLong count = new AtomicLong();

  byte[] increment() {
    count.setRelease(count.getPlain() + 1);
    return snapshot();
  }

  @Override
  public byte[] newCommand(byte[] offered) {
    return offered;
  }

  @Override
  public byte[] newQuery() {
    return new byte[QUERY_BYTES];
  }

  @Override
  public byte[] apply(byte[] request, int offset, int length, boolean needsResult) {
    return length == QUERY_BYTES ? snapshot() : increment();
  }

  @Override
  public Object decode(byte[] result) {
    return result;
  }

  @Override
  public Object readLocally() {
    return count();
  }

  @Override
  public long count() {
    return count.getAcquire();
  }

  @Override
  public byte[] snapshot() {
    return ByteBuffer.allocate(Long.BYTES).putLong(count()).array();
  }

  @Override
  public void restore(byte[] snapshot) {
    count.set(ByteBuffer.wrap(snapshot).getLong());
  }
}
