// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.HOURS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.OverloadedException;
import io.quorate.UnavailableException;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.BeginBackup;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.Propose;
import io.quorate.client.ClientRequest.ReadBackup;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.session.SessionLimits;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Samples;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests of a client to servers that only record them and give simple answers. */
@Timeout(60)
class CallDispatcherTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId C = NodeId.of("c");

  /** A request that a server has received. */
  private record Received(NodeId server, ClientRequest request) {}

  private final Map<NodeId, NettyTransport> servers = new TreeMap<>();
  private final Queue<Received> received = new ConcurrentLinkedQueue<>();
  private RaftClient<Long, Long> client;

  @BeforeEach
  void start() throws IOException {
    for (NodeId id : List.of(A, NodeId.of("b"), C)) {
      NettyTransport server =
          Untimed.transport("cluster", id).listen("127.0.0.1:0").build();
      server.start(RequestReceiver.of((bytes, role, responder) -> {
        ClientRequest request = ClientRequest.fromBytes(bytes);
        received.add(new Received(id, request));
        if (!(request.action() instanceof Propose)) {
          responder.accept(answer(id, request.action()).toBytes());
        }
      }));
      servers.put(id, server);
    }
    client = newClient();
  }

  private RaftClient<Long, Long> newClient() {
    return RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(servers.values().stream()
            .map(server -> RawEnd.addressOf(server).toString())
            .toList())
        .timeout(Await.LIMIT)
        .build();
  }

  @AfterEach
  void stop() {
    client.close();
    servers.values().forEach(NettyTransport::close);
  }

  private static ClientResponse answer(NodeId self, ClientRequest.Action action) {
    Bytes content = Bytes.utf8(self.value());
    if (action instanceof Status) {
      // The other servers seem to have another release.
      content = self.equals(A) ? StatusFormat.write(Samples.report(self)) : content;
    } else if (action instanceof OfServer request && !request.server().equals(self)) {
      return ClientResponse.of(Outcome.TRY_AGAIN, "this is " + self);
    } else if (action instanceof BeginBackup) {
      content = Samples.backup().toBytes();
    } else if (action instanceof ReadBackup) {
      content = Samples.CONTENT;
    }
    return new ClientResponse(Outcome.DONE, 5, 1, content);
  }

  private List<Received> received(Class<?> kind) {
    return received.stream()
        .filter(each -> kind.isInstance(each.request().action()))
        .toList();
  }

  @Test
  @DisplayName("one question brings both the status and the health of a server")
  void asksOnce() {
    // A round ends after a second, even if the question has not reached all servers.
    AtomicInteger rounds = new AtomicInteger();
    long questions = Await.value(
        () -> {
          try (RaftClient<Long, Long> asking = newClient()) {
            assertThat(asking.reports().join()).containsExactly(Samples.report(A));
          }
          rounds.incrementAndGet();
          return received(Status.class).stream()
              .filter(each -> each.server().equals(C))
              // If a is late, ServerMonitor probes c too. A probe has 3 s, and a round 1 s.
              .filter(each -> each.request().timeoutMillis() <= 1000)
              .count();
        },
        count -> count > 0);

    assertThat(questions).isLessThanOrEqualTo(rounds.get());
  }

  @Test
  @DisplayName("the status of a server that the client cannot read does not hide the others")
  void unreadableStatus() {
    assertThat(client.reports().join())
        .extracting(server -> server.status().self())
        .containsExactly(A);
  }

  @Test
  @DisplayName("the client finds a server by its id once, and still prefers the leader")
  void findsServer() {
    client.snapshot(C).join();
    received.clear();
    client.snapshot(C).join();
    assertThat(received(OfServer.class)).extracting(Received::server).containsExactly(C);
    assertThat(client.transferLeadership().join()).isEqualTo(A);
  }

  @Test
  @DisplayName("a command that waits behind too many others says so")
  void waitsForTurn() {
    for (int i = 0; i < SessionLimits.CLIENTS.window(); i++) {
      var _ = client.propose(1L, Duration.ofMinutes(1));
    }
    assertThat(client.propose(1L, Duration.ofMillis(1)))
        .failsWithin(Duration.ofSeconds(30))
        .withThrowableThat()
        .withCauseInstanceOf(UnavailableException.class)
        .withMessageContaining("waited for earlier requests of this client");
  }

  @Test
  @DisplayName("a command that is too large for the client is refused for good")
  void tooLarge() {
    String address = RawEnd.addressOf(requireNonNull(servers.get(A))).toString();
    try (RaftClient<Bytes, Long> small = RaftClient.builder("cluster", Codec.bytes(), Codec.int64())
        .servers(address)
        .maxInFlightBytes(1000)
        .build()) {
      assertThat(small.propose(Bytes.wrap(new byte[1000])))
          .failsWithin(Duration.ofSeconds(30))
          .withThrowableThat()
          .withCauseInstanceOf(CommandFailedException.class)
          .withMessageContaining("maxInFlightBytes");
    }
  }

  @Test
  @DisplayName("the client refuses commands beyond its limit of bytes until an earlier one ends")
  void overloaded() {
    String address = RawEnd.addressOf(requireNonNull(servers.get(A))).toString();
    Bytes large = Bytes.wrap(new byte[6000]);
    try (RaftClient<Bytes, Long> small = RaftClient.builder("cluster", Codec.bytes(), Codec.int64())
        .servers(address)
        .timeout(Await.LIMIT)
        .maxInFlightBytes(10_000)
        .build()) {
      CompletableFuture<?> first = small.propose(large);
      assertThat(small.propose(large))
          .failsWithin(Await.LIMIT)
          .withThrowableThat()
          .withCauseInstanceOf(OverloadedException.class);

      first.cancel(false);
      assertThat(small.propose(large)).as("it waits for its answer").isNotDone();
    }
  }

  @Test
  @DisplayName("a command whose deadline has passed is not sent, although it has not ended yet")
  void overdue() {
    long now = System.nanoTime();
    assertThat(new CommandCall<>(Bytes.EMPTY, Codec.int64(), now - 1).isAbandoned())
        .isTrue();
    assertThat(new CommandCall<>(Bytes.EMPTY, Codec.int64(), now + HOURS.toNanos(1)).isAbandoned())
        .isFalse();
  }

  @Test
  @DisplayName("a part of a backup gets more time than other requests before it is repeated")
  void slowBackup(@TempDir Path directory) {
    assertThat(client.backup(directory.resolve("backup"), C).join()).isEqualTo(Samples.backup());
    List<Received> parts = received(ReadBackup.class);
    assertThat(parts).extracting(Received::server).containsExactly(C);
    assertThat(parts.get(0).request().timeoutMillis()).isEqualTo(ClientRequest.MAX_TIMEOUT_MILLIS);
  }
}
