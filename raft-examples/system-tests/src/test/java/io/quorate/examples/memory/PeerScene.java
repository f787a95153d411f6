// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.memory;

import io.quorate.fixtures.Await;
import io.quorate.message.Message;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A server lacks memory while its peer restarts. Afterwards, each must hear the other. */
final class PeerScene {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final LogId LOG = new LogId(new GroupId(0), Fork.NONE);

  private final String addressOfA = LoopbackPorts.reserveAddress();
  private final String addressOfB = LoopbackPorts.reserveAddress();
  private final Set<Message> received = ConcurrentHashMap.newKeySet();
  private long lastTerm;

  void play(Shortage shortage, Recoveries recoveries) throws IOException {
    Set<Thread> older = Thread.getAllStackTraces().keySet();
    NettyTransport a = start(A, addressOfA, B, addressOfB);
    try (NettyTransport b = start(B, addressOfB, A, addressOfA)) {
      Await.until(() -> exchange(a, b));
      shortage.threaten(
          thread -> thread.getName().startsWith("quorate-net-a") && !older.contains(thread));
    }
    NettyTransport restarted = start(B, addressOfB, A, addressOfA);
    exchange(a, restarted);
    shortage.end();
    recoveries.expect(shortage, () -> exchange(a, restarted), () -> {
      a.close();
      restarted.close();
    });
  }

  private NettyTransport start(NodeId self, String address, NodeId peer, String addressOfPeer)
      throws IOException {
    NettyTransport transport = NettyTransport.builder("cluster", self)
        .listen(address)
        .peer(peer, addressOfPeer)
        .build();
    transport.start(received::add);
    return transport;
  }

  /** Sends messages for a moment, and returns whether both servers have got one. */
  private boolean exchange(NettyTransport a, NettyTransport b) {
    Message ofA = new TimeoutNow(LOG, A, B, ++lastTerm);
    Message ofB = new TimeoutNow(LOG, B, A, lastTerm);
    List<Message> both = List.of(ofA, ofB);
    for (int i = 0; i < 25 && !received.containsAll(both); i++) {
      a.send(List.of(ofA));
      b.send(List.of(ofB));
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(2));
    }
    return received.containsAll(both);
  }
}
