// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.time.VirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many groups that fill a slow link together, although each sends little. n1 leads them all. */
@Tag("slow")
class SharedLinkTest {
  private static final int GROUPS = 40;
  private static final int COMMAND_BYTES = 32_000;
  private static final long BYTES_PER_SECOND = 200_000;

  /** Each command once, and a few copies. */
  private static final long MAX_BYTES = GROUPS * COMMAND_BYTES * 11L / 10;

  private final VirtualTime time = new VirtualTime();
  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Message> sent = new ArrayList<>();
  private final SimulatedNetwork network =
      new SimulatedNetwork(time, 1, new SimulatedNetwork.Observer() {
        @Override
        public void sent(Message message) {
          sent.add(message);
        }
      });
  private final List<RaftNode<Bytes, Long>> leaders = start(N1);
  private final List<RaftNode<Bytes, Long>> second = start(N2);
  private final List<RaftNode<Bytes, Long>> third = start(N3);

  SharedLinkTest() throws IOException {
    leaders.forEach(RaftNode::campaign);
    propose(second, 1, 2);
  }

  private List<RaftNode<Bytes, Long>> start(NodeId id) throws IOException {
    RaftConfig config = RaftConfig.DEFAULT;
    ServerRuntime server = ServerRuntime.start(
        new ServerResources(network.transport(id), MemoryLogStorage.create(), null),
        new SimulatedWorkers(time, new Clock(time), random.split()),
        config,
        null,
        random.split(),
        1L << 30);
    StartMode mode = new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(N1, N2, N3)));
    List<RaftNode<Bytes, Long>> nodes = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      NodeSettings<Bytes, Long> settings = new NodeSettings<>(
          new GroupId(group), entry -> entry.index(), Codec.bytes(), config, mode, List.of());
      nodes.add(NodeStarter.start(
          server, settings, NodeStarter.coreOptions(config), random.split(), CoreObserver.NONE));
    }
    return nodes;
  }

  /** Proposes a command in each group. All must succeed in these seconds. */
  private void propose(List<RaftNode<Bytes, Long>> nodes, int bytes, int seconds) {
    List<CompletableFuture<?>> results = new ArrayList<>();
    nodes.forEach(
        node -> results.add(node.propose(Bytes.wrap(new byte[bytes]), Duration.ofMinutes(1))));
    pass(seconds);
    assertThat(results).allSatisfy(result -> assertThat(result).isCompleted());
  }

  /** Returns the weight of the commands on a link. Heartbeats do not count. */
  private long bytesSent(NodeId from, NodeId to) {
    return sent.stream()
        .filter(message -> message.from().equals(from) && message.to().equals(to))
        .mapToLong(Message::weight)
        .sum();
  }

  private void pass(int seconds) {
    long limit = time.now() + Duration.ofSeconds(seconds).toNanos();
    while (time.step(limit)) {
      // Each step runs one event.
    }
  }

  @Test
  @DisplayName("forwarded commands pass the link once")
  void forwarded() {
    network.throttle(N2, N1, BYTES_PER_SECOND);

    propose(second, COMMAND_BYTES, 10);

    assertThat(bytesSent(N2, N1)).isLessThan(MAX_BYTES);
  }

  @Test
  @DisplayName("the copies of a chain of forwarded commands stay within the allowance of a link")
  void chained() {
    int bytes = 9_000;
    network.throttle(N2, N1, BYTES_PER_SECOND / 4);
    List<CompletableFuture<?>> results = new ArrayList<>();

    for (int i = 0; i < 6; i++) {
      time.at(
          time.now() + Duration.ofMillis(10L * i).toNanos(),
          () -> results.add(second.get(0).propose(Bytes.wrap(new byte[bytes]))));
    }
    pass(5);

    assertThat(results).allSatisfy(result -> assertThat(result).isCompleted());
    // The allowance is 64 KiB, and half of it refills in this time.
    assertThat(bytesSent(N2, N1) - (long) results.size() * bytes).isLessThan(96 << 10);
  }

  @Test
  @DisplayName("entries pass the link once")
  void appended() {
    network.throttle(N1, N3, BYTES_PER_SECOND);

    propose(leaders, COMMAND_BYTES, 10);

    assertThat(bytesSent(N1, N3)).isLessThan(MAX_BYTES);
  }

  @Test
  @DisplayName("a follower that returns receives the entries once")
  void probed() {
    network.cut(List.of(N3), List.of(N1, N2));
    propose(leaders, COMMAND_BYTES, 4);
    network.mend();
    sent.clear();
    network.throttle(N1, N3, BYTES_PER_SECOND);

    pass(12);

    assertThat(bytesSent(N1, N3)).isLessThan(MAX_BYTES);
    assertThat(third.stream().map(node -> node.status().lastIndex()))
        .isEqualTo(leaders.stream().map(node -> node.status().lastIndex()).toList());
  }
}
