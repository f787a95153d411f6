// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Health;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client whose leader leaves the cluster. */
@Timeout(60)
class LeavingServerTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");

  private final TreeMap<NodeId, Member> members = new TreeMap<>();

  /** A request for a transfer, which waits for its answer. */
  private final CompletableFuture<Consumer<Bytes>> transfer = new CompletableFuture<>();

  private volatile ClusterConfiguration configuration = ClusterConfiguration.EMPTY;

  private NettyTransport server(NodeId id) throws IOException {
    NettyTransport server =
        Untimed.transport("cluster", id).listen("127.0.0.1:0").build();
    server.start(RequestReceiver.of((bytes, role, responder) -> {
      if (ClientRequest.fromBytes(bytes).action() instanceof Status) {
        responder.accept(done(StatusFormat.write(report(id))));
      } else {
        transfer.complete(responder);
      }
    }));
    String address = RawEnd.addressOf(server).toString();
    members.put(id, new Member(address, Member.ANY_DISK, 0));
    return server;
  }

  private static Bytes done(Bytes content) {
    return new ClientResponse(Outcome.DONE, 0, 0, content).toBytes();
  }

  /** Returns the report of a server that follows server b. */
  private ServerReport report(NodeId self) {
    RaftStatus status = new RaftStatus(
        self,
        RaftRole.FOLLOWER,
        1,
        B,
        1,
        5,
        5,
        5,
        configuration,
        0,
        0,
        false,
        false,
        false,
        0,
        List.of(),
        null);
    return new ServerReport(status, new Health(true, true, "", List.of()));
  }

  @Test
  @SuppressWarnings("try") // server b only has to run
  @DisplayName("a server that leaves the cluster can still answer the requests that it has")
  void answers() throws IOException {
    try (NettyTransport a = server(A);
        NettyTransport b = server(B);
        RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
            .servers(RawEnd.addressOf(a).toString())
            .timeout(Await.LIMIT)
            .build()) {
      configuration = ClusterConfiguration.ofVoters(List.of(A, B)).withDetails(members);
      Await.until(() -> client.reports().join().size() == 2);
      CompletableFuture<NodeId> leader = client.transferLeadership();
      Consumer<Bytes> waiting = transfer.join();
      members.remove(B);
      configuration = ClusterConfiguration.ofVoters(List.of(A)).withDetails(members);
      assertThat(client.reports().join()).hasSize(1);
      waiting.accept(done(Bytes.utf8("a")));

      assertThat(leader.join()).isEqualTo(A);
    }
  }
}
