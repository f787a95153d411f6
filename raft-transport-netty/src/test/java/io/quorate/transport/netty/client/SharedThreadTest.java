// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static io.quorate.transport.netty.client.CounterCluster.REACHED;
import static io.quorate.transport.netty.client.CounterCluster.VALUE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.Query;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.Authority;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that share their network thread, with real servers. */
@Timeout(120)
@Tag("slow")
class SharedThreadTest {
  private static final Query<Void, Thread> DECODING_THREAD =
      Query.of("value", Codec.of(thread -> Bytes.EMPTY, bytes -> Thread.currentThread()));

  private final CounterCluster cluster = new CounterCluster();
  private final List<RaftClient<Long, Long>> clients = new ArrayList<>();
  private RaftClient<Long, Long> first;
  private RaftClient<Long, Long> second;

  @BeforeEach
  void start() throws IOException {
    cluster.start();
    first = build(builder());
    second = build(builder().shareThreadWith(first));
  }

  @AfterEach
  void stop() {
    clients.forEach(RaftClient::close);
    cluster.close();
  }

  private RaftClient.Builder<Long, Long> builder() {
    return builder(
        cluster.addresses.values().stream().map(NodeAddress::toString).toList());
  }

  private static RaftClient.Builder<Long, Long> builder(List<String> servers) {
    return RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(servers)
        .timeout(Await.LIMIT);
  }

  private RaftClient<Long, Long> build(RaftClient.Builder<Long, Long> builder) {
    RaftClient<Long, Long> client = builder.build();
    clients.add(client);
    return client;
  }

  private static Thread threadOf(RaftClient<Long, Long> client) {
    return client.query(DECODING_THREAD).join();
  }

  @Test
  void onlyClientsThatAskForItShareTheThread() {
    assertThat(threadOf(second)).isSameAs(threadOf(first));
    assertThat(threadOf(build(builder().shareThreadWith(second)))).isSameAs(threadOf(first));
    assertThat(threadOf(build(builder()))).isNotSameAs(threadOf(first));
  }

  @Test
  void commandsApplyOnceWhileAnotherClientWaitsForItsGroup() {
    CompletableFuture<?> stuck =
        build(builder().group(7).shareThreadWith(first)).propose(1L);
    List<CompletableFuture<Applied<Long>>> commands = new ArrayList<>();
    for (int i = 0; i < 1000; i++) {
      commands.add((i % 2 == 0 ? first : second).propose(1L));
    }

    assertThat(commands.stream().map(command -> command.join().result())).doesNotHaveDuplicates();
    assertThat(first.query(VALUE).join()).isEqualTo(1000);
    assertThat(stuck).isNotDone();
  }

  @Test
  void closingAClientEvenTwiceEndsOnlyItsOwnRequests() {
    CompletableFuture<?> ofFirst = first.watch(REACHED, 1L, Await.LIMIT);
    var ofSecond = second.watch(REACHED, 1L, Await.LIMIT);
    first.close();
    first.close();

    assertThatThrownBy(ofFirst::join).hasMessageContaining("the client is closed");
    assertThatThrownBy(first.propose(1L)::join).hasMessageContaining("the client is closed");
    assertThat(second.propose(5L).join().result()).isEqualTo(5);
    assertThat(ofSecond.join()).contains(5L);
  }

  @Test
  void closingDuringAHandshakeClosesItsSocket() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      RaftClient<Long, Long> dialing =
          build(builder(List.of("127.0.0.1:" + silent.getLocalPort())).shareThreadWith(first));
      CompletableFuture<?> open = dialing.query(VALUE);
      silent.setSoTimeout((int) Await.LIMIT.toMillis());
      try (Socket accepted = silent.accept()) {
        accepted.setSoTimeout(silent.getSoTimeout());
        assertThat(accepted.getInputStream().read())
            .as("start of the handshake")
            .isNotNegative();
        dialing.close();

        assertThatThrownBy(open::join).hasMessageContaining("the client is closed");
        // The timeout of the handshake would close the socket too, but only after seconds.
        accepted.setSoTimeout(1000);
        accepted.getInputStream().readAllBytes();
      }
    }
    assertThat(first.query(VALUE).join()).isZero();
  }

  @Test
  void eachClientKeepsItsOwnCertificate(@TempDir Path directory) throws Exception {
    Authority authority = new Authority();
    NodeId id = NodeId.of("secure");
    List<String> server =
        List.of(cluster.startAlone(id, authority.issue(directory.resolve("server"), id.value())));
    RaftClient<Long, Long> operator = build(builder(server)
        .tls(authority.issue(directory.resolve("operator"), "quorate:operator"))
        .shareThreadWith(first));
    RaftClient<Long, Long> user = build(builder(server)
        .tls(authority.issue(directory.resolve("user"), "quorate:client"))
        .shareThreadWith(operator));

    assertThat(
            operator.change(change -> change.priority(id, 1)).join().member(id).priority())
        .isEqualTo(1);
    operator.close();
    assertThat(user.propose(5L).join().result()).isEqualTo(5);
    assertThatThrownBy(user.change(change -> change.priority(id, 2))::join)
        .hasMessageContaining("may not administer");
    assertThat(first.query(VALUE).join()).isZero();
  }

  @Test
  void aCallbackMayCloseTheOtherClient() {
    CompletableFuture<?> open = first.watch(REACHED, 2L, Await.LIMIT);
    assertThat(first.query(VALUE).join()).isZero();
    CompletableFuture<?> closed = second.watch(REACHED, 1L, Await.LIMIT).thenRun(first::close);
    second.propose(1L).join();
    closed.join();

    assertThatThrownBy(open::join).hasMessageContaining("the client is closed");
    assertThat(second.query(VALUE).join()).isEqualTo(1);
  }

  @Test
  void anInterruptDoesNotReachTheCodeOfTheOtherClient() {
    Query<Void, Boolean> isInterrupted =
        Query.of("value", Codec.of(_ -> Bytes.EMPTY, bytes -> Thread.interrupted()));
    CompletableFuture<?> interrupted = first
        .watch(REACHED, 1L, Await.LIMIT)
        .thenRun(() -> Thread.currentThread().interrupt());
    first.propose(1L).join();
    interrupted.join();

    assertThat(second.query(isInterrupted).join()).isFalse();
  }

  @Test
  void noSocketOrTimerOnTheThreadKeepsAClosedClient() {
    WeakReference<String> setting = useAndClose();

    Await.until(() -> {
      System.gc();
      return setting.refersTo(null);
    });
    assertThat(first.query(VALUE).join()).isZero();
  }

  /** Returns an object to which only the closed client and its links refer. */
  private WeakReference<String> useAndClose() {
    String name = String.valueOf("cluster".toCharArray());
    NodeId follower = cluster.nodes.keySet().stream()
        .filter(id -> !id.equals(cluster.leader().id()))
        .findFirst()
        .orElseThrow();
    try (RaftClient<Long, Long> client = RaftClient.builder(name, Codec.int64(), Codec.int64())
        .servers(String.valueOf(cluster.addresses.get(follower)))
        .retries(false)
        .timeout(Duration.ofDays(1))
        .shareThreadWith(first)
        .build()) {
      // The client moves to the leader, whose link sets its timer to the timeout.
      for (int i = 0; i < 10; i++) {
        client.query(VALUE).join();
      }
    }
    return new WeakReference<>(name);
  }

  @Test
  void theThreadEndsWithItsLastClient() throws InterruptedException {
    Thread thread = threadOf(first);
    first.close();
    RaftClient<Long, Long> third = build(builder().shareThreadWith(first));
    second.close();
    assertThat(threadOf(third)).isSameAs(thread);

    third.close();
    thread.join();
    assertThat(threadOf(build(builder().shareThreadWith(first)))).isNotSameAs(thread);
  }
}
