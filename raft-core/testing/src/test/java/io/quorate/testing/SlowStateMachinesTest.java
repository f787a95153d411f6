// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.client.UrgentCommands;
import io.quorate.model.Bytes;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers in virtual time, of which some need 100 ms for a command. n1 leads at first. */
@Tag("slow")
class SlowStateMachinesTest {
  private static final List<NodeId> ALL = List.of(N1, N2, N3);

  /** A codec whose negative commands are urgent, like the renewals of leases. */
  private static final class Marking implements Codec<Long>, UrgentCommands {
    @Override
    public Bytes encode(Long command) {
      return Codec.int64().encode(command);
    }

    @Override
    public Long decode(Bytes bytes) {
      return Codec.int64().decode(bytes);
    }

    @Override
    public boolean isUrgent(Bytes command) {
      return command.size() == Long.BYTES && decode(command) < 0;
    }
  }

  private final MixedServers servers = new MixedServers();

  private void form(NodeId... slow) {
    ALL.forEach(id -> servers.server(id).appliesSingly = true);
    servers.form();
    List.of(slow).forEach(id -> servers.server(id).slow("apply", Duration.ofMillis(100)));
  }

  /** Proposes commands, and lets the servers measure their pace. */
  private void burst(int each, NodeId... callers) {
    for (int i = 0; i < each; i++) {
      for (NodeId caller : callers) {
        var _ = servers.node(caller).propose(0L);
      }
    }
    servers.pass(Duration.ofSeconds(6));
  }

  private void assertRefused(CompletableFuture<?> request) {
    assertThatThrownBy(() -> servers.await(request))
        .isInstanceOf(OverloadedException.class)
        .hasMessageContaining("backlog");
  }

  private boolean isReady(NodeId id) {
    return servers.node(id).health().ready();
  }

  /** Returns the values that the readiness takes in the next minute. */
  private List<Boolean> readiness(NodeId id) {
    List<Boolean> values = new ArrayList<>(List.of(isReady(id)));
    for (int i = 0; i < 300; i++) {
      servers.pass(Duration.ofMillis(200));
      if (isReady(id) != values.getLast()) {
        values.add(isReady(id));
      }
    }
    return values;
  }

  /** Checks that the refused commands, which add 1,000, have had no effect. */
  private void assertRecovered(NodeId id) {
    assertThat(servers.node(id).health().findings()).isEmpty();
    assertThat(servers.await(servers.node(id).propose(1L)).result()).isEqualTo(2);
  }

  @ParameterizedTest(name = "with a witness and quiescence: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a slow follower is not ready, says why, and refuses until it has caught up")
  void follower(boolean isSpecial) {
    servers.server(N2).isWitness = isSpecial;
    servers.areQuiescent = isSpecial;
    form(N3);
    burst(400, N1);

    RaftNode<Long, Long> slow = servers.node(N3);
    assertThat(slow.health().findings()).extracting(Finding::kind).containsExactly("backlog");
    assertRefused(slow.propose(1000L));
    assertRefused(slow.propose(1000L, Duration.ofHours(1)));
    assertRefused(slow.read(() -> 1));
    assertThat(isReady(N1) && isReady(N2)).isTrue();
    assertThat(readiness(N3)).containsExactly(false, true);
    assertRecovered(N3);
  }

  @Test
  @DisplayName("a slow follower wakes a quiescent leader, and learns that it lags")
  void quiescent() {
    servers.areQuiescent = true;
    form(N3);
    burst(400, N1);
    assertThat(readiness(N3)).containsExactly(false, true);
  }

  @Test
  @DisplayName("a slow follower stays not ready while another server is down")
  void anotherFails() {
    form(N3);
    burst(400, N1);
    servers.server(N2).crash();
    servers.pass(Duration.ofSeconds(5));
    assertThat(isReady(N3)).isFalse();
  }

  @ParameterizedTest(name = "callers on the followers: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a slow leader hands over once, and is not ready")
  void leader(boolean isForwarded) {
    form(N1);
    long term = servers.node(N1).status().term();
    burst(200, isForwarded ? new NodeId[] {N2, N3} : new NodeId[] {N1, N1});

    assertThat(servers.leaders()).hasSize(1).doesNotContain(N1);
    assertRefused(servers.node(N1).propose(1000L));
    servers.await(servers.node(N2).propose(0L));
    assertThat(readiness(N1)).containsExactly(false, true);
    assertThat(servers.node(N1).status().term()).isEqualTo(term + 1);
    assertRecovered(N1);
  }

  @Test
  @DisplayName("if all servers are slow, they stay ready, and refuse all but long timeouts")
  void all() {
    form(N1, N2, N3);
    long term = servers.node(N1).status().term();
    burst(400, N1);

    ALL.forEach(id -> assertRefused(servers.node(id).propose(1000L)));
    ALL.forEach(id -> assertThat(isReady(id)).isTrue());
    CompletableFuture<?> withLongTimeout = servers.node(N1).propose(0L, Duration.ofHours(1));
    assertThat(readiness(N2)).containsExactly(true);
    assertThat(withLongTimeout).isCompleted();
    assertThat(servers.node(N1).status().term()).isEqualTo(term);
    assertRecovered(N1);
  }

  @Test
  @DisplayName("urgent commands pass the backlogs of their server and of the leader")
  void urgent() {
    ALL.forEach(id -> servers.server(id).codec = new Marking());
    form(N1, N2, N3);
    servers.await(servers.node(N2).propose(0L));
    burst(400, N1);

    assertRefused(servers.node(N2).propose(1000L));
    var _ = servers.node(N1).propose(-1L);
    var _ = servers.node(N2).propose(-2L);
    servers.pass(Duration.ofMinutes(1));
    assertThat(servers.await(servers.node(N1).propose(0L)).result()).isEqualTo(-2);
  }

  @Test
  @DisplayName("a server whose restore outlasts the request timeout refuses, and is not ready")
  void longRestore() {
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
        .build();
    for (NodeId id : ALL) {
      servers.server(id).config = config;
      servers.server(id).release = Sum::correct;
    }
    form();
    servers.cut(N3, N1);
    burst(20, N1);
    servers.await(servers.node(N1).snapshot());
    servers.pass(Duration.ofSeconds(1));
    servers.server(N3).hang("apply", Duration.ofSeconds(20));
    servers.network.mend();
    servers.pass(Duration.ofSeconds(15));

    assertThatThrownBy(() -> servers.await(servers.node(N3).propose(1000L)))
        .isInstanceOf(OverloadedException.class)
        .hasMessageContaining("restoring");
    assertThat(readiness(N3)).containsExactly(false, true);
    assertRecovered(N3);
  }

  @Test
  @DisplayName("under a lasting overload through the followers, the leadership moves at most twice")
  void lastingOverload() {
    form(N1, N2, N3);
    long term = servers.node(N1).status().term();
    for (int i = 0; i < 20; i++) {
      burst(70, N2, N3);
      ALL.forEach(id -> assertThat(isReady(id)).isTrue());
    }
    assertThat(servers.node(N1).status().term()).isLessThanOrEqualTo(term + 2);
  }
}
