// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.MembershipChangeException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A running cluster that has lost its majority, and goes on by force. */
@Timeout(120)
@Tag("slow")
class ForcedConfigurationTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");
  private static final NodeId D = NodeId.of("d");
  private static final NodeId E = NodeId.of("e");

  private static final class Sum implements StateMachine<Long, Long> {
    private long value;

    @Override
    public Long apply(Entry<Long> entry) {
      value += entry.command();
      return value;
    }
  }

  @TempDir
  private Path data;

  private final Map<NodeId, String> addresses = new TreeMap<>();
  private final Map<NodeId, RaftNode<Long, Long>> nodes = new TreeMap<>();

  @BeforeEach
  void start() throws IOException {
    for (NodeId id : List.of(A, B, C, D, E)) {
      addresses.put(id, FreePorts.next().toString());
    }
    for (NodeId id : addresses.keySet()) {
      start(id);
    }
    Await.until(
        nodes.values(),
        () -> nodes.values().stream().allMatch(node -> node.status().commitIndex() > 0));
  }

  private void start(NodeId id) throws IOException {
    nodes.put(
        id,
        RaftNode.builder(new Sum(), Codec.int64())
            .transport(NettyTransport.builder("cluster", id)
                .trustedNetwork()
                .listen(requireNonNull(addresses.get(id)))
                .build())
            .dataDirectory(data.resolve(id.value()))
            .config(RaftConfig.builder().electionTimeout(Duration.ofMillis(300)).build())
            .clients(Codec.int64())
            .seeds(addresses)
            .start());
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(RaftNode::close);
  }

  private RaftClient<Long, Long> client() {
    return RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(addresses.values())
        .build();
  }

  /** Repeats the request until the servers have noticed that there is no leader. */
  private static ClusterConfiguration force(RaftClient<Long, Long> client, NodeId... voters) {
    while (true) {
      try {
        return client.forceConfiguration(List.of(voters)).join();
      } catch (CompletionException e) {
        if (!(e.getCause() instanceof MembershipChangeException refusal)
            || !String.valueOf(refusal.getMessage()).contains("in a few seconds")) {
          throw e;
        }
      }
    }
  }

  @Test
  @DisplayName("two of five servers go on without a restart, and keep all acknowledged commands")
  void survivorsGoOn() throws IOException {
    try (RaftClient<Long, Long> client = client()) {
      assertThat(client.propose(5L).join().result()).isEqualTo(5);
      // The request is always refused. During an election, it is refused for other reasons.
      Throwable refusal;
      do {
        refusal = client
            .forceConfiguration(List.of(D, E))
            .<Throwable>handle((forced, failure) -> failure)
            .join();
        assertThat(refusal).isInstanceOf(MembershipChangeException.class);
      } while (!String.valueOf(refusal.getMessage()).contains("so there is a majority"));
      // All commands are on d and e, so the loss of the others costs nothing.
      for (NodeId id : List.of(D, E)) {
        requireNonNull(nodes.get(id)).read(() -> true).join();
      }
      List.of(A, B, C).forEach(id -> requireNonNull(nodes.get(id)).close());

      assertThatThrownBy(() -> force(client, A, E)).hasMessageContaining("a does not answer");
      assertThat(force(client, D, E).voters()).containsExactly(D, E);
      assertThat(client.propose(10L).join().result()).isEqualTo(15);
      assertThat(requireNonNull(nodes.get(E)).status().configuration().voters())
          .containsExactly(D, E);

      // The lost majority returns, and both sides ignore each other.
      for (NodeId id : List.of(A, B, C)) {
        start(id);
      }
      assertThat(requireNonNull(nodes.get(A)).propose(100L).join().result()).isEqualTo(105);
      assertThat(requireNonNull(nodes.get(D)).propose(1000L).join().result()).isEqualTo(1015);
    }
  }
}
