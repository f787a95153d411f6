// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Indexed;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.RaftProperties;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** New servers ask to be added, as docs/operate/membership.md shows, and listeners follow that. */
@Timeout(120)
@Tag("slow")
class SelfJoinTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");

  private final String first = LoopbackPorts.reserveAddress();
  private final String second = LoopbackPorts.reserveAddress();
  private final Map<NodeId, String> seeds = Map.of(N1, first);
  private final List<RaftNode<Long, Long>> nodes = new ArrayList<>();

  /** A listener that keeps the committed configurations. */
  private static final class Committed implements RaftListener {
    final List<Indexed<ClusterConfiguration>> all = new CopyOnWriteArrayList<>();

    @Override
    public void onConfigurationCommitted(ClusterConfiguration configuration, long index) {
      all.add(new Indexed<>(configuration, index));
    }
  }

  @AfterEach
  void close() {
    Steady.close(nodes);
  }

  private RaftNode<Long, Long> start(NodeId id, Path data, boolean isOpen, RaftListener listener)
      throws IOException {
    StateMachine<Long, Long> echo = entry -> entry.command();
    RaftProperties properties = RaftProperties.of(Map.of(
        "id",
        id.value(),
        "cluster",
        "counter",
        "transport.listen",
        id.equals(N1) ? first : second,
        "openAdministration",
        "" + isOpen));
    RaftNode<Long, Long> node = properties
        .applyTo(RaftNode.builder(echo, Codec.int64()))
        .dataDirectory(data.resolve(id.value()))
        .config(Steady.ALONE.toBuilder().electionTimeout(Duration.ofMillis(500)).build())
        .listener(listener)
        .seeds(seeds)
        .start();
    nodes.add(node);
    return node;
  }

  private void askToBeAdded(NodeId self, String address) {
    try (var admin = RaftClient.builder("counter", Codec.bytes(), Codec.bytes())
        .servers(seeds.values().toArray(String[]::new))
        .build()) {
      admin.change(c -> c.addVoter(self, address)).join();
    }
  }

  @Test
  @DisplayName(
      "a new server adds itself, and both servers report the same committed configurations")
  void joins(@TempDir Path data) throws IOException {
    Committed ofFirst = new Committed();
    Committed ofSecond = new Committed();
    RaftNode<Long, Long> founder = start(N1, data, true, ofFirst);
    // The new server learns of these commits all at once.
    founder.change(c -> c.priority(N1, 1)).join();
    founder.change(c -> c.priority(N1, 2)).join();
    RaftNode<Long, Long> added = start(N2, data, true, ofSecond);

    askToBeAdded(N2, second);
    askToBeAdded(N2, second);
    Steady.awaitSettled(nodes);
    var last = founder.committedConfiguration();
    Await.until(() -> ofFirst.all.contains(last) && ofSecond.all.contains(last));

    assertThat(last.value().voters()).containsExactly(N1, N2);
    assertThat(ofFirst.all).hasSizeGreaterThan(4).isEqualTo(ofSecond.all);
    assertThat(ofFirst.all).map(Indexed::index).startsWith(1L).isSorted().doesNotHaveDuplicates();
    try (var client = RaftClient.builder("counter", Codec.int64(), Codec.int64())
        .servers(first)
        .build()) {
      assertThatThrownBy(() -> client.propose(1L).join()).hasMessageContaining("clients");
    }

    Steady.close(List.of(founder, added));
    Committed restarted = new Committed();
    start(N1, data, true, restarted);
    start(N2, data, true, new Committed());
    Await.until(() -> restarted.all.contains(last));
    assertThat(ofFirst.all).containsSequence(restarted.all);
  }

  @Test
  @DisplayName("a closed administration refuses the request, and names the setting")
  void closed(@TempDir Path data) throws IOException {
    start(N1, data, false, new Committed()).propose(1L).join();

    assertThatThrownBy(() -> askToBeAdded(N2, second)).hasMessageContaining("openAdministration");
  }

  @Test
  @DisplayName("the manual shows the code of this test")
  void manual() throws IOException {
    String page = Files.readString(Path.of("../docs/operate/membership.md"));
    int start = page.indexOf("try (var admin");
    Path source = Path.of("src/test/java", getClass().getName().replace('.', '/') + ".java");

    assertThat(Files.readString(source))
        .containsIgnoringWhitespaces(page.substring(start, page.indexOf("```", start)));
  }
}
