// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.text.FailureReason;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.Tls;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.overview.LiveOverview;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The causes that a tool learns from real connections, and by which it chooses its advice. */
@Tag("slow")
class CausesTest {
  private final String address = FreePorts.next().toString();

  @Test
  void aClosedPort() throws IOException {
    awaitCause(Cause.PORT_CLOSED, client("cluster", address));
  }

  @Test
  void aProcessThatDoesNotReact() throws IOException {
    try (ServerSocket silent = RawEnd.listen()) {
      awaitCause(Cause.PAUSED, client("cluster", RawEnd.addressOf(silent).toString()));
    }
  }

  @Test
  void anotherClusterAndARejectedCertificate(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    Tls ofServer = authority.issue(directory.resolve("a"), "a");
    Tls ofClient = authority.issue(directory.resolve("client"), "quorate:client");
    Tls foreign = new Authority().issue(directory.resolve("foreign"), "quorate:client");
    try (var _ = RaftServer.builder()
        .transport(Untimed.transport("cluster", NodeId.of("a"))
            .listen(address)
            .tls(ofServer)
            .build())
        .storage(MemoryLogStorage.create())
        .start()) {
      awaitCause(Cause.WRONG_SERVER, client("other", address).tls(ofClient));
      awaitCause(Cause.CERTIFICATE, client("cluster", address).tls(foreign));
    }
  }

  @Test
  void theWordsOfAnApplicationStayAsTheyAre() throws IOException {
    String words = "the servers have no seats: try again later";
    NodeId self = NodeId.of("a");
    StateMachine<Long, Long> full = new StateMachine<>() {
      @Override
      public void validate(Long command) {
        throw new IllegalArgumentException(words);
      }

      @Override
      public Long apply(Entry<Long> entry) {
        return entry.command();
      }
    };
    try (var _ = RaftNode.builder(full, Codec.int64())
            .transport(Untimed.transport("cluster", self).listen(address).build())
            .storage(MemoryLogStorage.create())
            .clients(Codec.int64())
            .seeds(Map.of(self, address))
            .start();
        var client = client("cluster", address).timeout(Await.LIMIT).build()) {
      assertThatThrownBy(() -> client.propose(1L).join())
          .cause()
          .hasMessageEndingWith(words)
          .extracting(RaftException::reasonOf)
          .isEqualTo(FailureReason.OTHER);
    }
  }

  private static RaftClient.Builder<Long, Long> client(String cluster, String address) {
    return RaftClient.builder(cluster, Codec.int64(), Codec.int64()).servers(address);
  }

  private static Cause causeIn(LiveOverview live) {
    try {
      return live.next(List.of()).overview().unanswered().getFirst().reason().cause();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** An attempt can time out before it knows its cause. */
  private static void awaitCause(Cause cause, RaftClient.Builder<Long, Long> builder)
      throws IOException {
    try (var client = builder.build()) {
      LiveOverview live = ToolClient.of(client).liveOverview(null);
      Await.until(() -> causeIn(live) == cause);
    }
  }
}
