// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.OutcomeUnknownException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A client whose command has been applied, with servers that have lost its result. */
class LostResultTest {
  /** Number of repetitions that get no result. */
  private final AtomicInteger lost = new AtomicInteger();

  private NettyTransport server(String name) throws IOException {
    NettyTransport server =
        Untimed.transport("cluster", NodeId.of(name)).listen("127.0.0.1:0").build();
    server.start(RequestReceiver.of((bytes, role, responder) -> {
      ClientRequest.Action action = ClientRequest.fromBytes(bytes).action();
      boolean isLost = action instanceof ClientRequest.Propose && lost.getAndDecrement() > 0;
      if (!(action instanceof ClientRequest.Status)) {
        Outcome outcome = isLost ? Outcome.RESULT_LOST : Outcome.DONE;
        responder.accept(new ClientResponse(outcome, 5, 1, Codec.int64().encode(42L)).toBytes());
      }
    }));
    return server;
  }

  @Test
  @DisplayName("the client asks each server once before it gives up")
  void asksOthers() throws IOException {
    List<NettyTransport> servers = new ArrayList<>();
    for (String name : List.of("a", "b", "c")) {
      servers.add(server(name));
    }
    try (RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(
            servers.stream().map(server -> RawEnd.addressOf(server).toString()).toList())
        .timeout(Duration.ofMinutes(1))
        .build()) {
      lost.set(2);
      assertThat(client.propose(1L).join().result()).isEqualTo(42);

      lost.set(10);
      assertThatThrownBy(client.propose(1L)::join)
          .hasCauseInstanceOf(OutcomeUnknownException.class);
      assertThat(lost).hasValueBetween(7, 9);
    } finally {
      servers.forEach(NettyTransport::close);
    }
  }
}
