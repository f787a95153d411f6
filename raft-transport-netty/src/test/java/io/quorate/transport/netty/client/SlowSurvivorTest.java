// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Samples;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("slow")
@Timeout(60)
class SlowSurvivorTest {
  private static final NodeId A = NodeId.of("a");

  @Test
  @DisplayName("a forced configuration waits for the status of each server that it names")
  void isNotTakenForLost() throws IOException {
    ClientResponse prompt =
        new ClientResponse(Outcome.DONE, 0, 0, StatusFormat.write(Samples.report(NodeId.of("b"))));
    Executor late = CompletableFuture.delayedExecutor(1200, TimeUnit.MILLISECONDS);
    ClientResponse leading =
        new ClientResponse(Outcome.DONE, 0, 0, StatusFormat.write(Samples.report(A)));
    try (NettyTransport server =
            Untimed.transport("cluster", A).listen("127.0.0.1:0").build();
        NettyTransport other = Untimed.transport("cluster", NodeId.of("b")).build()) {
      server.start(RequestReceiver.of(
          (request, role, responder) -> late.execute(() -> responder.accept(leading.toBytes()))));
      other.start(
          RequestReceiver.of((request, role, responder) -> responder.accept(prompt.toBytes())));
      try (RaftClient<Long, Long> client = RaftClient.builder(
              "cluster", Codec.int64(), Codec.int64())
          .servers(RawEnd.addressOf(other).toString(), RawEnd.addressOf(server).toString())
          .timeout(Duration.ofSeconds(30))
          .build()) {
        assertThatThrownBy(() -> client.forceConfiguration(List.of(A)).join())
            .hasMessageContaining("a has the leader a");
      }
    }
  }
}
