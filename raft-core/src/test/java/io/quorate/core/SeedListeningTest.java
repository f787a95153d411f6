// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Seeds without data whose cluster may have grown beyond them. Server {@code a} is under test. */
class SeedListeningTest {
  private static final long DISK = 7;
  private static final long LISTEN = T / 2;

  private static Server start(CoreOptions options, NodeId... seeds) {
    SnapshotMetadata base = SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY);
    RecoveredLog log = new RecoveredLog(HardState.ofNewDisk(DISK), base, 0, List.of(), List.of());
    ClusterNumber number = new ClusterNumber(1, 1);
    Server server = new Server(
        options,
        new InitialState(log, null, 0, false, number, Server.voters(seeds), LISTEN, false));
    server.pass(0);
    return server;
  }

  private static Server start(NodeId... seeds) {
    return start(Server.options(), seeds);
  }

  private static void call(Server server) {
    server.receive(new SeedReport(LogId.FIRST, C, A, 0, ClusterConfiguration.EMPTY, true));
  }

  private static boolean hasConfiguration(Server server) {
    return !server.core.status().configuration().isEmpty();
  }

  @Test
  @DisplayName("a lone seed listens before it forms its cluster")
  void listens() {
    Server server = start(A);
    assertThat(server.core.nextDeadline()).isEqualTo(LISTEN);
    server.pass(LISTEN - 1);
    assertThat(hasConfiguration(server)).isFalse();
    server.pass(1);
    assertThat(server.core.view().cluster().isKnown()).isTrue();
  }

  @Test
  @DisplayName("a seed forms no cluster while a member calls, and says why")
  void waitsForCaller() {
    Server server = start(A);
    for (int i = 0; i < 3; i++) {
      call(server);
      server.pass(Formation.CALL_TIMEOUT_NANOS - 1);
      assertThat(hasConfiguration(server)).isFalse();
    }
    assertThat(Server.only(Effect.ClusterAwaited.class, server.flush()))
        .singleElement()
        .asString()
        .contains("c belongs to an existing cluster");
    assertThat(server.core.whyNoMember()).isEqualTo("a waits for the existing cluster of c");

    server.pass(1);
    assertThat(server.core.view().cluster().isKnown()).isTrue();
  }

  @Test
  @DisplayName("a seed that is called accepts no configuration of the first seed")
  void laterSeed() {
    NodeId first = NodeId.of("0");
    Server server = start(first, A);
    call(server);
    server.pass(LISTEN);
    ClusterConfiguration offer = Reconfiguration.withDiskIds(
            Server.voters(first, A), new TreeMap<>(Map.of(first, 9L, A, DISK)))
        .withCluster(new ClusterNumber(2, 2));
    server.receive(new SeedReport(LogId.FIRST, first, A, 9, offer, false));
    assertThat(hasConfiguration(server)).isFalse();

    server.pass(Formation.CALL_TIMEOUT_NANOS);
    assertThat(server.core.status().configuration()).isEqualTo(offer);
  }

  @Test
  @DisplayName("a call changes nothing for a server that is no seed, or that has its cluster")
  void lateCall() {
    Server waiting = start(B);
    call(waiting);
    assertThat(waiting.core.whyNoMember()).isEqualTo("a waits to be added to a cluster");

    Server server = start(A);
    server.pass(LISTEN);
    server.becomeLeader();
    call(server);
    assertThat(server.core.role()).isEqualTo(RaftRole.LEADER);
  }

  @Test
  @DisplayName("an election that is ordered while another seed listens begins afterwards")
  void orderedWhileOtherListens() {
    Server server = start(Server.options().with(options -> options.electionTimers = false), A, B);
    server.receive(new SeedReport(LogId.FIRST, B, A, 9, Server.voters(A, B), false));
    server.pass(LISTEN);
    server.step(new Input.ElectionTimeout());
    ClusterConfiguration first = server.core.status().configuration();
    server.receive(new SeedReport(LogId.FIRST, B, A, 9, first, false));
    assertThat(server.core.role()).isEqualTo(RaftRole.CANDIDATE);
  }

  @Test
  @DisplayName("an ordered election begins when the secret overtakes the reports, and asks again")
  void orderedAndOvertaken() {
    CoreOptions options = Server.options().with(changed -> {
      changed.electionTimers = false;
      changed.preVote = true;
    });
    Server server = start(options, A, B);
    server.step(new Input.ElectionTimeout());
    server.receive(new SeedReport(LogId.FIRST, B, A, 9, Server.voters(A, B), false));
    server.pass(LISTEN);
    ClusterConfiguration first = server.core.status().configuration();
    server.step(new Input.ClusterTold(first.cluster()));
    assertThat(Server.sent(server.settle())).hasAtLeastOneElementOfType(PreVote.class);

    server.receive(new SeedReport(LogId.FIRST, B, A, 9, first, false));
    assertThat(Server.sent(server.settle())).noneMatch(PreVote.class::isInstance);
    server.receive(new SeedReport(LogId.FIRST, B, A, 9, first, true));
    assertThat(Server.sent(server.settle())).hasAtLeastOneElementOfType(PreVote.class);
  }

  @Test
  @DisplayName("the report of a formed seed starts no election that nobody has ordered")
  void notOrdered() {
    Server server = start(Server.options().with(options -> options.electionTimers = false), A, B);
    server.receive(new SeedReport(LogId.FIRST, B, A, 9, Server.voters(A, B), false));
    server.pass(LISTEN);
    ClusterConfiguration first = server.core.status().configuration();
    server.step(new Input.ClusterTold(first.cluster()));
    server.receive(new SeedReport(LogId.FIRST, B, A, 9, first, true));
    assertThat(server.core.role()).isEqualTo(RaftRole.FOLLOWER);
  }

  @Test
  @DisplayName("an election that is ordered while the seed listens begins afterwards")
  void orderedElection() {
    Server server = start(Server.options().with(options -> options.electionTimers = false), A);
    server.step(new Input.ElectionTimeout());
    server.settle();
    assertThat(server.core.status().term()).isZero();
    server.pass(LISTEN);
    server.settle();
    assertThat(server.core.role()).isEqualTo(RaftRole.LEADER);
  }
}
