// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.PreVote;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.LogId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Servers that know only their seeds. Server {@code a} is under test. */
class ClusterFormationTest {
  private static final long DISK = 7;
  private static final ClusterNumber OWN_NUMBER = new ClusterNumber(1, 1);
  private static final ClusterNumber LARGER = new ClusterNumber(1, 2);
  private static final ClusterConfiguration SEEDS = Server.voters(A, B, C);

  /** Comes before {@code a}, and so creates the first configuration. */
  private static final NodeId FIRST = NodeId.of("0");

  private static final ClusterConfiguration LATER_SEEDS = Server.voters(FIRST, A);

  private static Server start(ClusterConfiguration seeds, ClusterConfiguration stored) {
    RecoveredLog log = new RecoveredLog(
        HardState.ofNewDisk(DISK), SnapshotMetadata.bootstrap(stored), 0, List.of(), List.of());
    return new Server(Server.options(), new InitialState(log, null, 0, false, OWN_NUMBER, seeds));
  }

  private static Server start(ClusterConfiguration seeds) {
    return start(seeds, ClusterConfiguration.EMPTY);
  }

  private static SeedReport report(NodeId from, long disk, ClusterConfiguration configuration) {
    return new SeedReport(LogId.FIRST, from, A, disk, configuration, false);
  }

  private static SeedReport formed(NodeId from, ClusterConfiguration configuration) {
    return new SeedReport(LogId.FIRST, from, A, 99, configuration, true);
  }

  /** Returns the reports that leave after the next write. */
  private static List<SeedReport> reports(Server server) {
    List<SeedReport> reports = new ArrayList<>();
    for (Effect effect : server.flush()) {
      if (effect instanceof Effect.Persist persist) {
        for (Message message : persist.thenSend()) {
          reports.add((SeedReport) message);
        }
      }
    }
    return reports;
  }

  private static ClusterConfiguration numbered(
      ClusterConfiguration seeds, ClusterNumber number, long... disks) {
    TreeMap<NodeId, Long> ids = new TreeMap<>();
    for (int i = 0; i < disks.length; i++) {
      ids.put(seeds.voters().get(i), disks[i]);
    }
    return Reconfiguration.withDiskIds(seeds, ids).withCluster(number);
  }

  private static void pass(Server server, long time) {
    server.now += time;
    server.step(new Input.TimePassed());
  }

  private static ClusterConfiguration configuration(Server server) {
    return server.core.status().configuration();
  }

  /** Returns whether the server campaigns when it hears nobody for a while. */
  private static boolean hasFormed(Server server) {
    server.flush();
    server.completeWrites();
    for (int i = 0; i < 4; i++) {
      pass(server, T);
      server.flush();
    }
    return server.core.role() == RaftRole.CANDIDATE;
  }

  @Test
  @DisplayName("the first seed waits for all others, creates the configuration, and waits again")
  void firstSeed() {
    Server server = start(SEEDS);
    pass(server, 0);
    assertThat(reports(server)).extracting(SeedReport::to).containsExactly(B, C);
    server.receive(report(B, 20, SEEDS));
    assertThat(configuration(server)).isEqualTo(ClusterConfiguration.EMPTY);

    server.receive(report(C, 30, SEEDS));
    ClusterConfiguration first = numbered(SEEDS, OWN_NUMBER, DISK, 20, 30);
    assertThat(configuration(server)).isEqualTo(first);
    assertThat(reports(server))
        .last()
        .isEqualTo(new SeedReport(LogId.FIRST, A, C, DISK, first, false));

    server.receive(report(B, 20, first));
    assertThat(hasFormed(server)).isFalse();
    server.receive(report(C, 30, first));
    assertThat(hasFormed(server)).isTrue();
  }

  @Test
  @DisplayName("a seed with data, or with other seeds, prevents a new cluster")
  void notWithData() {
    for (SeedReport other :
        List.of(formed(C, ClusterConfiguration.EMPTY), report(C, 30, Server.voters(B, C)))) {
      Server server = start(SEEDS);
      server.receive(report(B, 20, SEEDS));
      server.receive(other);
      assertThat(configuration(server)).isEqualTo(ClusterConfiguration.EMPTY);
      assertThat(hasFormed(server)).isFalse();
    }
  }

  @Test
  @DisplayName("a configuration with another disk gets a larger number than all earlier ones")
  void newNumber() {
    Server server = start(SEEDS);
    server.receive(report(B, 20, numbered(SEEDS, LARGER, 5, 20, 30)));
    server.receive(report(C, 30, SEEDS));
    ClusterNumber next = configuration(server).cluster();
    assertThat(next).isGreaterThan(LARGER);
    assertThat(configuration(server)).isEqualTo(numbered(SEEDS, next, DISK, 20, 30));

    server.receive(report(C, 31, SEEDS));
    assertThat(configuration(server).cluster()).isGreaterThan(next);
    assertThat(configuration(server).member(C).diskId()).isEqualTo(31);
  }

  @Test
  @DisplayName("the commands begin with the latest version that all seeds support")
  void firstVersion() {
    Server server = start(SEEDS.withVersion(3));
    server.receive(report(B, 20, SEEDS.withVersion(2)));
    server.receive(report(C, 30, SEEDS.withVersion(Member.EVERY_VERSION)));
    ClusterConfiguration first = numbered(SEEDS, OWN_NUMBER, DISK, 20, 30).withVersion(2);
    assertThat(configuration(server)).isEqualTo(first);

    // Before c had the configuration on its disk, somebody installed an older release on it.
    server.receive(report(B, 20, first));
    server.receive(report(C, 30, SEEDS));
    assertThat(configuration(server).version()).isEqualTo(1);
    assertThat(configuration(server).cluster()).isGreaterThan(OWN_NUMBER);
    assertThat(hasFormed(server)).isFalse();
  }

  @Test
  @DisplayName("witnesses do not choose the version")
  void onlyWitnesses() {
    Server server = start(Server.voters(A).withVersion(Member.EVERY_VERSION));
    pass(server, 0);
    assertThat(configuration(server).version()).isEqualTo(1);
  }

  @Test
  @DisplayName("the log contains the first version before the first command")
  void versionInLog() {
    Server server = start(Server.voters(A).withVersion(2));
    pass(server, 0);
    assertThat(configuration(server).version()).isEqualTo(2);
    while (server.core.role() != RaftRole.LEADER) {
      pass(server, T);
      server.flush();
      server.completeWrites();
    }
    assertThat(server.core.status().configurationIndex()).isEqualTo(1);
  }

  @Test
  @DisplayName("the first entry gives the configuration to a seed that has not stored it")
  void configurationInFirstEntry() {
    ClusterConfiguration first = numbered(SEEDS, OWN_NUMBER, DISK, 20, 30);
    Server server = start(SEEDS, first);
    server.step(new Input.ClusterTold(OWN_NUMBER));
    assertThat(hasFormed(server)).isTrue();
    server.completeWrites();
    server.receive(
        new RequestVoteResponse(LogId.FIRST, B, A, server.core.status().term(), true, 20));

    assertThat(server.core.role()).isEqualTo(RaftRole.LEADER);
    assertThat(server.core.status().configurationIndex()).isEqualTo(1);
    assertThat(configuration(server)).isEqualTo(first);
  }

  @Test
  @DisplayName("F12: a seed with a later configuration joins the cluster that formed without it")
  void formedWithoutIt() {
    Server server = start(SEEDS);
    server.receive(report(B, 20, SEEDS));
    server.receive(report(C, 30, SEEDS));
    // Meanwhile, b and c begin with elections. Then c loses its disk, and b cannot be reached.
    server.receive(report(C, 31, SEEDS));
    assertThat(configuration(server).member(C).diskId()).isEqualTo(31);

    server.step(new Input.ClusterTold(OWN_NUMBER));
    assertThat(configuration(server)).isEqualTo(ClusterConfiguration.EMPTY);
    assertThat(hasFormed(server)).as("with the new disk of c").isFalse();
  }

  @Test
  @DisplayName("another seed takes the configuration only if it fits")
  void otherSeed() {
    Server server = start(LATER_SEEDS);
    ClusterConfiguration first = numbered(LATER_SEEDS, LARGER, 20, DISK);
    List.of(
            report(B, 20, first),
            report(FIRST, 20, LATER_SEEDS),
            report(FIRST, 20, numbered(LATER_SEEDS, LARGER, 20, DISK + 4)),
            report(FIRST, 20, numbered(Server.voters(A, B), LARGER, DISK, 20)),
            report(FIRST, 20, first.withVersion(2)),
            formed(FIRST, first))
        .forEach(server::receive);
    assertThat(configuration(server)).isEqualTo(ClusterConfiguration.EMPTY);

    server.receive(report(FIRST, 20, first));
    assertThat(configuration(server)).isEqualTo(first);
    assertThat(server.core.view().cluster().isKnown()).isTrue();
    assertThat(hasFormed(server)).isTrue();
  }

  @Test
  @DisplayName("a late message does not bring a smaller number back")
  void largerNumber() {
    ClusterConfiguration seeds = Server.voters(FIRST, A, B);
    ClusterConfiguration larger = numbered(seeds, LARGER, 20, DISK, 30);
    Server server = start(ClusterConfiguration.EMPTY, larger);
    server.receive(report(FIRST, 20, numbered(seeds, OWN_NUMBER, 20, DISK, 30)));
    assertThat(configuration(server)).isEqualTo(larger);

    server.receive(new PreVote(LogId.FIRST, B, A, 1, EntryId.NONE));
    assertThat(hasFormed(server))
        .as("with a configuration from before its start")
        .isFalse();
    server.receive(formed(B, larger));
    assertThat(hasFormed(server)).isTrue();
  }

  @Test
  @DisplayName("a server that learns of an existing cluster forgets the one it was about to form")
  void told() {
    ClusterConfiguration first = numbered(SEEDS, OWN_NUMBER, DISK, 20, 30);
    Server server = start(SEEDS, first);
    server.step(new Input.ClusterTold(LARGER));
    assertThat(configuration(server)).isEqualTo(ClusterConfiguration.EMPTY);
    assertThat(server.core.view().configuration()).isEqualTo(SEEDS);
    assertThat(hasFormed(server)).isFalse();

    server = start(SEEDS, first);
    server.step(new Input.ClusterTold(OWN_NUMBER));
    assertThat(configuration(server)).isEqualTo(first);
    assertThat(hasFormed(server)).isTrue();
  }

  @Test
  @DisplayName("a member tells the number only to a seed that has it")
  void secret() {
    Server server = start(Server.voters(A));
    pass(server, 0);
    ClusterConfiguration own = configuration(server);
    assertThat(own.cluster()).isEqualTo(OWN_NUMBER);
    reports(server);
    server.receive(report(B, 20, SEEDS));
    server.receive(report(C, 30, own));
    server.receive(formed(C, own));
    assertThat(reports(server))
        .containsExactly(
            new SeedReport(LogId.FIRST, A, B, DISK, ClusterConfiguration.EMPTY, true),
            new SeedReport(LogId.FIRST, A, C, DISK, own, true));
    // A server that waits for an operator does not belong to a cluster.
    Server joining = start(ClusterConfiguration.EMPTY);
    joining.receive(report(B, 20, SEEDS));
    assertThat(reports(joining)).isEmpty();
  }

  @Test
  @DisplayName("a server answers the first report of each disk, if the sender names the server")
  void answers() {
    Server server = start(SEEDS);
    server.receive(report(B, 20, SEEDS));
    server.receive(report(B, 20, SEEDS));
    server.receive(report(B, 21, SEEDS));
    server.receive(report(FIRST, 40, LATER_SEEDS));
    server.receive(report(FIRST, 40, Server.voters(FIRST, B)));
    assertThat(reports(server)).extracting(SeedReport::to).containsExactly(B, B, FIRST);
  }

  @Test
  @DisplayName("a waiting server says after five seconds what is missing, and then less often")
  void reasons() {
    Server server = start(Server.voters(A, B, C, FIRST));
    assertThat(reasonAfter(server, 4_999_999_999L)).isEmpty();
    server.receive(formed(B, ClusterConfiguration.EMPTY));
    server.receive(report(C, 30, SEEDS));
    assertThat(reasonAfter(server, 1).get(0))
        .startsWith("b belongs to a cluster already; c has the seeds [a, b, c], and a has the seeds"
            + " [0, a, b, c]; no answer from [0].");
    assertThat(reasonAfter(server, 19_999_999_999L)).isEmpty();
    assertThat(reasonAfter(server, 1)).hasSize(1);

    assertThat(reasonAfter(start(Server.voters(B)), 5_000_000_000L).get(0))
        .startsWith("a is not one of the seeds [b]")
        .contains("in each group", "quorate member replace", "--all-groups");
  }

  @Test
  @DisplayName("a waiting server names the seed that has to take the next step")
  void reasonsWithoutData() {
    Server first = start(SEEDS);
    first.receive(report(B, 20, SEEDS));
    first.receive(report(C, 30, SEEDS));
    pass(first, 4_999_999_999L);
    first.receive(report(B, 20, configuration(first)));
    assertThat(reasonAfter(first, 1).get(0)).as("c has stopped").startsWith("no answer from [c].");
    pass(first, 19_999_999_999L);
    first.receive(report(B, 20, configuration(first)));
    first.receive(report(C, 30, SEEDS));
    assertThat(reasonAfter(first, 1).get(0))
        .as("c does not receive the configuration")
        .startsWith("no confirmation from [c].");

    Server last = start(LATER_SEEDS);
    pass(last, 4_999_999_999L);
    last.receive(report(FIRST, 20, LATER_SEEDS));
    assertThat(reasonAfter(last, 1).get(0)).startsWith("0 has not created the cluster yet.");
  }

  private static List<String> reasonAfter(Server server, long time) {
    pass(server, time);
    return server.flush().stream()
        .filter(Effect.ClusterAwaited.class::isInstance)
        .map(effect -> ((Effect.ClusterAwaited) effect).reason())
        .toList();
  }

  @Test
  @DisplayName("a seed with a first configuration neither campaigns on order nor accepts a force")
  void noOrders() {
    Server server = start(SEEDS, numbered(SEEDS, OWN_NUMBER, DISK, 20, 30));
    server.step(new Input.ElectionTimeout());

    assertThat(server.core.role()).isEqualTo(RaftRole.FOLLOWER);
    assertThat(server.core.whyNotLeave()).isEqualTo("a has no data");
  }

  @Test
  @DisplayName("a seed does not begin on the word of another cluster or of another disk")
  void otherConfirmations() {
    ClusterConfiguration held = numbered(LATER_SEEDS, OWN_NUMBER, 20, DISK);
    for (SeedReport other :
        List.of(formed(FIRST, held.withCluster(LARGER)), report(FIRST, 21, held))) {
      Server server = start(LATER_SEEDS, held);
      server.receive(other);

      assertThat(hasFormed(server)).isFalse();
    }
  }

  @Test
  @DisplayName(
      "a cluster without a number tells a seed that it exists, and a server that joins is silent")
  void unnumbered() {
    Server member = new Server();
    member.receive(report(B, 20, SEEDS));
    assertThat(reports(member)).singleElement().satisfies(report -> {
      assertThat(report.isFormed()).isTrue();
      assertThat(report.configuration()).isEqualTo(ClusterConfiguration.EMPTY);
    });

    Server joining = start(ClusterConfiguration.EMPTY);
    joining.receive(report(B, 20, SEEDS));
    assertThat(reports(joining)).isEmpty();
  }

  @Test
  @DisplayName(
      "a server that joins counts as a member when it hears a leader or the cluster's number")
  void joins() {
    Server heard = start(ClusterConfiguration.EMPTY);
    assertThat(heard.core.whyNoMember()).contains("waits to be added");
    heard.receiveAppend(B, 1, EntryId.NONE, 0);
    assertThat(heard.core.whyNoMember()).isNull();

    Server told = start(ClusterConfiguration.EMPTY);
    told.step(new Input.ClusterTold(LARGER));
    assertThat(told.core.whyNoMember()).isNull();
  }

  @Test
  @DisplayName(
      "a seed with a first configuration reports at once, and tells others that it has no cluster")
  void view() {
    Server server = start(SEEDS, numbered(SEEDS, OWN_NUMBER, DISK, 20, 30));

    assertThat(server.core.nextDeadline()).isZero();
    assertThat(server.core.view())
        .isEqualTo(new ClusterView(A, ClusterNumber.UNKNOWN, DISK, configuration(server), true));
  }

  @Test
  @DisplayName("a write that replaces the first configuration sends no report about the former one")
  void noReportAboutReplacedConfiguration() {
    Server server = start(SEEDS);
    server.receive(report(B, 20, SEEDS));
    server.receive(report(C, 30, SEEDS));
    server.settle();

    server.receive(report(C, 31, SEEDS));

    assertThat(reports(server))
        .extracting(SeedReport::configuration)
        .containsOnly(configuration(server));
  }
}
