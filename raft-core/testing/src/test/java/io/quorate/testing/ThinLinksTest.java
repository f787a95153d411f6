// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Health;
import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links that carry heartbeats, but not the load of 40 kB/s for each caller. n1 leads. */
@Tag("slow")
class ThinLinksTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final int KB = 1000;

  @SuppressWarnings("NullAway.Init") // Each test starts the cluster with its own settings.
  private TestCluster<Bytes, Long, StateMachine<Bytes, Long>> cluster;

  // What the servers have reported under the load.
  private final Set<NodeId> unready = new TreeSet<>();
  private final Set<String> findings = new TreeSet<>();

  private long firstTerm;

  private void start(RaftConfig config) {
    cluster = TestCluster.start(3, 5, config, () -> entry -> entry.index(), Codec.bytes());
    cluster.await(cluster.node(cluster.leader()).transferLeadership(N1));
    load(2, N2, N3);
    unready.clear();
    firstTerm = cluster.latestTermLed();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private List<CompletableFuture<?>> load(int seconds, NodeId... callers) {
    List<CompletableFuture<?>> commands = new ArrayList<>();
    for (int i = 0; i < 5 * seconds; i++) {
      for (NodeId caller : callers) {
        commands.add(cluster.node(caller).propose(Bytes.wrap(new byte[8 * KB])));
      }
      cluster.advance(Duration.ofMillis(200));
      for (NodeId server : cluster.servers()) {
        Health health = cluster.node(server).health();
        health.findings().forEach(finding -> findings.add(finding.kind()));
        if (!health.ready() && cluster.node(server).status().leader() != null) {
          unready.add(server);
        }
      }
    }
    return commands;
  }

  private void throttleFrom(NodeId from, long bytesPerSecond) {
    cluster.servers().forEach(to -> cluster.network().throttle(from, to, bytesPerSecond));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("the followers replace a leader with a thin link, which is then not ready")
  void sickLeader(boolean leases) {
    start(RaftConfig.builder().leaseReads(leases).build());
    throttleFrom(N1, 8 * KB);
    load(11, N2);

    assertThat(load(8, N2, N3)).allSatisfy(command -> assertThat(command).isCompleted());
    assertThat(unready).containsExactly(N1);
  }

  @ParameterizedTest
  @ValueSource(ints = {8 * KB, 500})
  @DisplayName("a follower with a thin link is not ready, and the leader stays")
  void sickFollower(int bytesPerSecond) {
    start(RaftConfig.DEFAULT);
    cluster.network().throttle(N1, N3, bytesPerSecond);
    load(18, N2, N3);

    assertThat(unready).containsExactly(N3);
    assertThat(findings).contains("not-serving");
    assertThat(cluster.latestTermLed()).isEqualTo(firstTerm);
  }

  @Test
  @DisplayName("a third voter leads if the only callers cannot get their commands to the leader")
  void thinLinkToLeader() {
    start(RaftConfig.DEFAULT);
    cluster.network().throttle(N2, N1, 8 * KB);
    load(20, N2);

    assertThat(load(2, N2)).allSatisfy(command -> assertThat(command).isCompleted());
    assertThat(cluster.leader()).isEqualTo(N3);
    assertThat(cluster.node(N2).health().ready()).isTrue();
  }

  @Test
  @DisplayName("a follower that cannot send its commands costs one transfer, and is not ready")
  void thinLinksOfFollower() {
    start(RaftConfig.DEFAULT);
    throttleFrom(N2, 8 * KB);
    load(60, N2);

    assertThat(unready).containsExactly(N2);
    assertThat(cluster.latestTermLed()).isLessThanOrEqualTo(firstTerm + 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  @DisplayName("a bulk load with long timeouts keeps its leader, and gives no finding about waits")
  void bulkLoad(String caller) {
    start(RaftConfig.builder().retries(false).build());
    cluster.servers().forEach(from -> throttleFrom(from, 200 * KB));
    List<CompletableFuture<?>> commands = new ArrayList<>();
    for (int i = 0; i < 30; i++) {
      commands.add(cluster
          .node(NodeId.of(caller))
          .propose(Bytes.wrap(new byte[256 * KB]), Duration.ofMinutes(5)));
      cluster.advance(Duration.ofMillis(200));
    }
    load(100);

    assertThat(commands).allSatisfy(command -> assertThat(command).isCompleted());
    assertThat(cluster.latestTermLed()).isEqualTo(firstTerm);
    assertThat(unready).isEmpty();
    assertThat(findings).doesNotContain("no-commit", "not-serving");
  }

  @Test
  @DisplayName("timeouts from 500 ms on are reported")
  void degraded() {
    start(RaftConfig.DEFAULT);
    cluster.network().slow(N2, N1, Duration.ofMillis(700).toNanos());
    readOnN2(Duration.ofMillis(499));
    assertThat(reportedByN2()).isEmpty();
    readOnN2(Duration.ofMillis(500));

    assertThat(reportedByN2()).containsExactly("degraded");
    assertThat(cluster.node(N2).health().ready()).isTrue();
    assertThat(cluster.latestTermLed()).isEqualTo(firstTerm);
  }

  private void readOnN2(Duration timeout) {
    for (int i = 0; i < 30; i++) {
      CompletableFuture<?> read = cluster.node(N2).read(() -> 0, timeout);
      cluster.advance(Duration.ofSeconds(1));
      assertThat(read).isCompletedExceptionally();
    }
  }

  private List<String> reportedByN2() {
    var request = new ClientRequest(GroupId.FIRST, 1_000, new ClientRequest.Status());
    Bytes answer = cluster.await(cluster.network().askAsOperator(N2, request.toBytes()));
    return StatusFormat.read(ClientResponse.fromBytes(answer).content())
        .health()
        .findings()
        .stream()
        .map(Finding::kind)
        .toList();
  }

  @Test
  @DisplayName("one lost command with a short timeout is no long wait")
  void lostCommand() {
    start(RaftConfig.DEFAULT);
    cluster.network().cut(N2, N1);
    CompletableFuture<?> lost = cluster.node(N2).propose(Bytes.utf8("x"), Duration.ofMillis(500));
    cluster.advance(Duration.ofMillis(600));
    cluster.heal();
    load(15);

    assertThat(lost).isCompletedExceptionally();
    assertThat(findings).isEmpty();
    assertThat(cluster.latestTermLed()).isEqualTo(firstTerm);
  }

  @Test
  @DisplayName("a server is ready again without new requests, and later after each relapse")
  void relapses() {
    start(RaftConfig.DEFAULT);
    for (int seconds : List.of(0, 5, 10)) {
      // The last challenge of n3 can move the leadership to the third voter when the link heals.
      cluster.cut(N3, cluster.leader());
      load(9, N3);
      assertThat(cluster.node(N3).health().ready()).isFalse();
      cluster.heal();
      Duration healedAt = cluster.now();
      cluster.runUntil(() -> cluster.node(N3).health().ready());
      assertThat(cluster.now().minus(healedAt).toSeconds()).isBetween(seconds + 0L, seconds + 4L);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {8 * KB, 30 * KB, 70 * KB})
  @DisplayName("thin links everywhere leave all servers ready, and a finding names the outage")
  void shared(int bytesPerSecond) {
    start(RaftConfig.DEFAULT);
    cluster.servers().forEach(from -> throttleFrom(from, bytesPerSecond));
    load(60, N1, N2, N3);

    assertThat(unready).isEmpty();
    assertThat(findings).contains("no-commit");
    assertThat(cluster.latestTermLed()).isLessThanOrEqualTo(firstTerm + 2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  @DisplayName("a command that needs two request timeouts on each link commits beside other ones")
  void largeCommand(String caller) {
    start(RaftConfig.DEFAULT);
    cluster.servers().forEach(from -> throttleFrom(from, 200 * KB));
    CompletableFuture<?> large = cluster
        .node(NodeId.of(caller))
        .propose(Bytes.wrap(new byte[4000 * KB]), Duration.ofSeconds(55));
    load(55, N2, N3);

    assertThat(large).isCompleted();
  }
}
