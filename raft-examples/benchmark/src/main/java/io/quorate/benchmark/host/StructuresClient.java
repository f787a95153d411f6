// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.structures.FencedLock;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Structures;
import java.util.concurrent.CompletableFuture;

/** A client of Quorate's lock and map. */
final class StructuresClient implements Target {
  static final int KEYS = 64;

  private final FencedLock lock;
  private final ReplicatedMap<Bytes> map;
  private int turn;

  StructuresClient(HostSettings settings) {
    Structures structures = RemoteStructures.connect(
        HostSettings.CLUSTER,
        client -> client.servers(HostSettings.forAllServers(settings::address)));
    lock = structures.lock("lock");
    map = structures.map("map", Codec.bytes());
  }

  @Override
  public boolean takesLoad() {
    return true;
  }

  @Override
  public CompletableFuture<?> send(byte[] value) {
    turn = (turn + 1) % KEYS;
    return map.setAsync("/key" + turn, Bytes.wrap(value));
  }

  @Override
  @SuppressWarnings("LockNotBeforeTry") // Nothing runs under the lock.
  public void lockAndUnlock() {
    lock.lock();
    lock.unlock();
  }
}
