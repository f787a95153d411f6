// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.client.GroupIdentity;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A client beside a second cluster of the same name, whose counter is at 1,000. */
@Timeout(120)
@Tag("slow")
class TwinClusterTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final Duration BRIEF = Duration.ofMillis(600);

  private final CounterCluster own = new CounterCluster();
  private final CounterCluster twin = new CounterCluster();
  private final List<TcpProxy> proxies = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    own.start();
    twin.start();
    twin.leader().propose(1000L).join();
    for (NodeAddress address : own.addresses.values()) {
      proxies.add(
          proxies.isEmpty()
              ? TcpProxy.to(address.port())
              : TcpProxy.to(address.port()).mayStayIdle());
    }
  }

  @AfterEach
  void close() {
    own.close();
    twin.close();
    proxies.forEach(TcpProxy::close);
  }

  private RaftClient.Builder<Long, Long> client() {
    return RaftClient.builder("cluster", Codec.int64(), Codec.int64())
        .servers(proxies.stream().map(TcpProxy::address).toList())
        .timeout(Await.LIMIT);
  }

  private void leadToTwin(int count) {
    proxies
        .subList(0, count)
        .forEach(
            proxy -> proxy.target(requireNonNull(twin.addresses.get(A)).port()).reset());
  }

  private static String identityOf(CounterCluster cluster) {
    return GroupIdentity.of(
            GroupId.FIRST, cluster.leader().status().configuration().cluster())
        .toString();
  }

  private static void awaitRefusal(RaftClient<Long, Long> client) {
    awaitRefusal(client, "");
  }

  private static void awaitRefusal(RaftClient<Long, Long> client, String advice) {
    var _ = Await.value(
        () -> client
            .propose(1L, BRIEF)
            .handle((applied, failure) -> {
              assertThat(applied).isNull();
              return failure.toString();
            })
            .join(),
        failure -> failure.matches("(?s).*UnavailableException.*another cluster of the same name.*")
            && failure.contains(advice));
  }

  @Test
  void staysWhileItsOwnClusterHasALeader() {
    try (var client = client().onlyGivenServers(true).build()) {
      client.propose(1L).join();
      long length = twin.leader().status().lastIndex();
      leadToTwin(2);

      for (long sum = 2; sum < 20; sum++) {
        assertThat(client.propose(1L).join().result()).isEqualTo(sum);
        assertThat(client.query(CounterCluster.VALUE).join()).isEqualTo(sum);
      }
      assertThat(client.reports().join())
          .extracting(report -> report.status().self())
          .containsExactly(NodeId.of("c"));
      assertThat(client.transferLeadership(B).join()).isEqualTo(B);
      assertThat(twin.leader().status().lastIndex()).isEqualTo(length);
    }
  }

  @Test
  void resumesWhenItsOwnClusterReturns() {
    try (var client = client().onlyGivenServers(true).build()) {
      client.propose(1L).join();
      leadToTwin(3);
      awaitRefusal(client, identityOf(twin) + ", not " + identityOf(own));

      var waiting = client.propose(1L);
      int next = 0;
      for (NodeAddress address : own.addresses.values()) {
        proxies.get(next++).target(address.port()).reset();
      }
      assertThat(waiting.join().result()).isEqualTo(2);
      assertThat(client.transferLeadership(B).join()).isEqualTo(B);
    }
  }

  @Test
  void keepsANamedOrLearnedIdentity() {
    try (var named = client().identity(identityOf(own)).build();
        var tool = client().build();
        var wrong = client().identity(identityOf(twin)).build()) {
      named.propose(1L).join();
      ToolClient.of(tool).compareGivenServers().join();
      tool.propose(1L).join();
      awaitRefusal(wrong, "for group 0");
      own.close();
      leadToTwin(3);

      awaitRefusal(named);
      awaitRefusal(tool);
      assertThatThrownBy(tool.transferLeadership()::join)
          .hasMessageContaining("different clusters");
      assertThat(wrong.propose(1L).join().result()).isEqualTo(1001);
    }
  }

  @Test
  void aWaitingRequestNamesTheIdentityThatWasLearnedMeanwhile() {
    leadToTwin(1);
    proxies.get(0).set(TcpProxy.State.HELD);
    long term = twin.leader().status().term();
    try (var client = client().build()) {
      var transfer = client.transferLeadership(B);
      assertThat(client.query(CounterCluster.VALUE).join()).isZero();
      proxies.get(0).mayStayIdle().set(TcpProxy.State.OPEN);

      assertThat(transfer.join()).isEqualTo(B);
      assertThat(twin.leader().status().term()).isEqualTo(term);
    }
  }
}
