// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.spi.Transport;
import io.quorate.transport.ByteTransport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

@Tag("slow")
class ByteTransportContractTest {
  private static final byte TYPE_OF_SECRET = 3;

  /** Channels that deliver at once, and may lose packets. */
  private static final class Wires implements TransportContract.Fixture {
    private final Map<NodeId, ByteTransport.Inbox> inboxes = new ConcurrentHashMap<>();
    private final Random random = new Random(1);
    private final AtomicInteger secretsForSeed = new AtomicInteger();
    private volatile double loss;

    @Override
    public Transport transport(NodeId self) {
      ByteTransport.Channel channel = new ByteTransport.Channel() {
        @Override
        public void start(ByteTransport.Inbox inbox) {
          inboxes.put(self, inbox);
        }

        @Override
        public void send(NodeId to, byte[] packet) {
          ByteTransport.Inbox inbox = inboxes.get(to);
          if (inbox != null && random.nextDouble() >= loss) {
            inbox.arrived(self, packet);
            if (to.value().equals("a") && packet[1] == TYPE_OF_SECRET) {
              secretsForSeed.incrementAndGet();
            }
          }
        }

        @Override
        public void close() {} // The transport itself must ignore later packets.
      };
      return ByteTransport.of(self, channel, 9 << 20);
    }

    @Override
    public boolean deliversInSendersThread() {
      return true;
    }
  }

  private final Wires wires = new Wires();
  private final List<RaftNode<Long, Long>> nodes = new ArrayList<>();

  @AfterEach
  void close() {
    Steady.close(nodes);
  }

  @TestFactory
  Stream<DynamicTest> keepsTheContract() {
    return TransportContract.checks(Wires::new).stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }

  private RaftNode<Long, Long> start(String name) throws IOException {
    AtomicLong sum = new AtomicLong();
    StateMachine<Long, Long> machine = entry -> sum.addAndGet(entry.command());
    var node = RaftNode.builder(machine, Codec.int64())
        .transport(wires.transport(NodeId.of(name)))
        .storage(MemoryLogStorage.create())
        .config(Steady.CONFIG)
        .seeds(Map.of(NodeId.of("a"), ""))
        .start();
    nodes.add(node);
    return node;
  }

  @Test
  @DisplayName("a cluster grows despite losses, and its wiped seed finds it without a leader")
  void cluster() throws IOException {
    var seed = start("a");
    Steady.settle(nodes);
    wires.loss = 0.1;
    var b = start("b");
    var c = start("c");
    seed.change(change -> change.addVoter(b.id()).addVoter(c.id())).join();
    Steady.awaitSettled(nodes);
    b.propose(5L).join();
    Steady.awaitSettled(nodes);

    wires.loss = 0;
    seed.transferLeadership(b.id()).join();
    nodes.remove(0).close();
    b.stepDown();
    Await.until(b, () -> b.status().role() != RaftRole.LEADER);
    var wiped = start("a");
    wiped.campaign();
    Await.until(
        wiped, () -> wiped.status().role() == RaftRole.LEADER || wires.secretsForSeed.get() > 0);
    Steady.elect(List.of(b, c));
    Await.until(nodes, () -> wiped.health().ready());
    assertThat(wiped.propose(1L).join().result()).isEqualTo(6);
  }
}
