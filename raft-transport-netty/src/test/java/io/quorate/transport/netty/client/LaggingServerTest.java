// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static io.quorate.transport.netty.client.CounterCluster.VALUE;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Health;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Clients of a former leader, whose state machine then falls far behind the other servers. */
@Tag("slow")
@Timeout(120)
class LaggingServerTest {
  private static final long APPLY_MILLIS = 250;

  private final CounterCluster cluster = new CounterCluster();
  private final List<RaftClient<Long, Long>> clients = new ArrayList<>();
  private final CompletableFuture<Boolean> testEnded = new CompletableFuture<>();

  @AfterEach
  void close() {
    testEnded.complete(true);
    clients.forEach(RaftClient::close);
    cluster.close();
  }

  /** Returns a client that has a session, knows all members, and prefers this leader. */
  private RaftClient<Long, Long> clientOf(NodeId leader, boolean retries) {
    RaftClient<Long, Long> client = RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(requireNonNull(cluster.addresses.get(leader)).toString())
        .timeout(Await.LIMIT)
        .retries(retries)
        .build();
    clients.add(client);
    client.propose(0L).join();
    return client;
  }

  /** Makes this leader a follower with a backlog that outlasts the timeout of the clients. */
  private void makeLag(RaftNode<Long, Long> slow) {
    RaftNode<Long, Long> leader =
        requireNonNull(cluster.nodes.get(slow.transferLeadership().join()));
    Steady.awaitSettled(cluster.nodes.values());
    requireNonNull(cluster.counters.get(slow.id())).beforeApply = () -> testEnded
        .copy()
        .completeOnTimeout(false, APPLY_MILLIS, TimeUnit.MILLISECONDS)
        .join();

    Stream.generate(() -> leader.propose(0L))
        .limit(2 * Await.LIMIT.toMillis() / APPLY_MILLIS)
        .toList()
        .forEach(CompletableFuture::join);
    Await.until(slow, () -> lags(slow.health()));
  }

  private static boolean lags(Health health) {
    return !health.ready()
        && health.findings().stream().anyMatch(finding -> finding.kind().equals("backlog"));
  }

  /** Waits for a request that only the lagging server may refuse, and returns if it succeeded. */
  private static boolean succeeds(CompletableFuture<?> request) {
    Throwable failure = request.handle((result, thrown) -> thrown).join();
    if (failure != null) {
      assertThat(failure).hasMessageContaining("other servers are well ahead");
    }
    return failure == null;
  }

  @Test
  @DisplayName("after one refusal, other servers answer the commands and queries of a client")
  void clientsLeave() throws IOException {
    // A new leader tells who lags only after an election timeout.
    cluster.config = Steady.CONFIG.toBuilder()
        .electionTimeout(Duration.ofSeconds(4))
        .heartbeatInterval(Steady.CONFIG.heartbeatInterval())
        .requestTimeout(Duration.ofSeconds(10))
        .build();
    cluster.start();
    RaftNode<Long, Long> slow = cluster.leader();
    RaftClient<Long, Long> writer = clientOf(slow.id(), /* retries= */ true);
    RaftClient<Long, Long> reader = clientOf(slow.id(), /* retries= */ true);
    RaftClient<Long, Long> writerWithoutRetries = clientOf(slow.id(), /* retries= */ false);
    RaftClient<Long, Long> readerWithoutRetries = clientOf(slow.id(), /* retries= */ false);
    makeLag(slow);

    // Every client also finds the leader when it asks for the members, every ten seconds. So only
    // one without retries shows that a single refusal moves it, and it may have moved before.
    long sum = succeeds(writerWithoutRetries.propose(100L)) ? 100 : 0;
    assertThat(writerWithoutRetries.propose(1L).join().result()).isEqualTo(sum + 1);
    var _ = succeeds(readerWithoutRetries.query(VALUE));
    assertThat(readerWithoutRetries.query(VALUE).join()).isEqualTo(sum + 1);

    assertThat(writer.propose(1L).join().result()).isEqualTo(sum + 2);
    assertThat(reader.query(VALUE).join()).isEqualTo(sum + 2);
    assertThat(lags(slow.health())).isTrue();
  }
}
