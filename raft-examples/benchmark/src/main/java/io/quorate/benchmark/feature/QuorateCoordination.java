// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.structures.FencedLock;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;

/** The structures of Quorate. */
record QuorateCoordination(Structures structures) implements Coordination {
  @Override
  @SuppressWarnings("LockNotBeforeTry") // Nothing runs under the lock.
  public void lockAndUnlock(String name) {
    FencedLock lock = structures.lock(name);
    lock.lock();
    lock.unlock();
  }

  @Override
  public void leadAndResign(String name) throws InterruptedException {
    CountDownLatch elected = new CountDownLatch(1);
    var candidate = structures.election(name).campaign("host", token -> {
      elected.countDown();
      return () -> {};
    });
    elected.await();
    candidate.close();
  }

  @Override
  public void increment(String name) {
    structures.counter(name).incrementAndGet();
  }

  @Override
  public void put(String key, byte[] value) {
    map().set(key, Bytes.wrap(value));
  }

  @Override
  public int get(String key) {
    return Objects.requireNonNull(map().get(key)).size();
  }

  private ReplicatedMap<Bytes> map() {
    return structures.map("map", Codec.bytes());
  }
}
