// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Membership changes of an operator when few servers remain. */
@Timeout(60)
@Tag("slow")
class LastServersTest {
  @Test
  @DisplayName("only --unchecked removes the last voter that answers the leader")
  void insists(@TempDir Path data) throws IOException, InterruptedException {
    try (TestServers servers = TestServers.start(data)) {
      // The refusal comes after two election timeouts of the leader.
      servers.stop("n3");
      servers.stop("n1");
      servers.startHasty("n1");
      RaftNode<String, Long> n1 = servers.node("n1");
      n1.propose("abc", Duration.ofSeconds(50)).join();
      assertThat(servers.run("member", "remove", "n2").err()).contains("need [n3]", "--unchecked");

      Thread operator = new Thread(() -> servers.run("member", "remove", "n1", "--unchecked"));
      operator.start();
      NodeId removed = NodeId.of("n1");
      Await.until(n1, () -> !n1.status().configuration().isMember(removed));
      servers.start("n3");
      operator.join();
    }
  }

  @Test
  @DisplayName("a witness that is the only server takes a membership change")
  @Tag("thorough")
  void onlyWitness() throws IOException {
    NodeId id = NodeId.of("w");
    String address = TestServers.freeAddress();
    try (RaftNode<Void, Void> witness = RaftNode.witness()
        .clients(Codec.of(_ -> Bytes.EMPTY, bytes -> null))
        .transport(NettyTransport.builder(TestServers.CLUSTER, id)
            .trustedNetwork()
            .listen(address)
            .build())
        .storage(MemoryLogStorage.create())
        .seeds(Map.of(id, address))
        .config(TestServers.HASTY)
        .start()) {
      String[] add = {"member", "add", "a", TestServers.freeAddress(), "--learner"};
      assertThat(Run.of(TestServers.with(address, add)).err()).isEmpty();
      assertThat(witness.status().configuration().learners()).containsExactly(NodeId.of("a"));
    }
  }
}
