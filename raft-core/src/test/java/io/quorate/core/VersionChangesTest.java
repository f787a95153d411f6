// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.C;
import static io.quorate.core.Server.T;
import static io.quorate.core.Server.only;
import static io.quorate.core.Server.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Server.Change;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Effect;
import io.quorate.core.api.InitialState;
import io.quorate.core.api.Input;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.HardState;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The version of the commands and the number of the cluster in the configuration of a leader. */
class VersionChangesTest {
  private static final ClusterNumber NUMBER = new ClusterNumber(1, 1);
  private static final NodeId D = NodeId.of("d");

  private static ClusterConfiguration supporting(int version) {
    Member member = Member.UNKNOWN.withVersion(version);
    return voters(A, B, C).withDetails(new TreeMap<>(Map.of(A, member, B, member, C, member)));
  }

  private static Server leader(ClusterConfiguration configuration, ClusterNumber number) {
    Server server = new Server(
            Server.options(),
            new InitialState(RecoveredLog.bootstrap(configuration), null, 0, false, number))
        .becomeLeader();
    commit(server);
    return server;
  }

  private static Server leader(ClusterConfiguration configuration) {
    return leader(configuration, ClusterNumber.UNKNOWN);
  }

  private static List<Effect> commit(Server server) {
    server.settle();
    server.receiveAccepted(B, server.core.status().last().index());
    return server.settle();
  }

  private static List<Effect> request(Server server, MembershipChange change) {
    server.step(new Input.Change(new Change(change)));
    return server.settle();
  }

  private static void assertEnded(List<Effect> effects, String text) {
    assertThat(only(Effect.ChangeEnded.class, effects))
        .singleElement()
        .satisfies(ended -> assertThat(ended.outcome().toString()).contains(text));
  }

  @Test
  @DisplayName("M31: the version rises if all members support it, and never falls")
  void rises() {
    Server server = leader(supporting(2));
    request(server, MembershipChange.NONE.version(2));
    assertEnded(commit(server), "Done");
    assertThat(server.core.status().configuration().version()).isEqualTo(2);

    assertEnded(request(server, MembershipChange.NONE.version(1)), "never falls");
  }

  @Test
  @DisplayName("M31: a leader waits two election timeouts for announcements of the version")
  void waits() {
    Server server = leader(supporting(1));
    assertThat(only(Effect.ChangeEnded.class, request(server, MembershipChange.NONE.version(2))))
        .isEmpty();

    server.pass(2 * T);
    assertEnded(server.settle(), "have not announced that they support version 2");
  }

  @Test
  @DisplayName("M31: a new voter that announces an earlier version is given up")
  void oldVoter() {
    Server server = leader(supporting(2).withVersion(2));
    request(server, MembershipChange.NONE.addVoter(D));
    server.pass(T);
    commit(server);
    server.step(new Input.Announced(D, new Announcement("d:1", new TreeMap<>(), 1)));
    commit(server);

    assertEnded(commit(server), "d supports only version 1");
  }

  @Test
  @DisplayName("M31: the reason names the version if a new voter has the log, but announces none")
  void silentVoter() {
    Server server = leader(supporting(2).withVersion(2));
    request(server, MembershipChange.NONE.addVoter(D));
    commit(server);
    server.receiveAnswer(D, 3, new Accepted(server.core.status().last().index()));
    List<Effect> effects = new ArrayList<>(server.settle());
    for (int i = 0; i < 11; i++) {
      server.pass(T);
      effects.addAll(commit(server));
    }

    assertEnded(effects, "d has not announced that it supports version 2");
  }

  @Test
  @DisplayName(
      "a leader that raises the version by itself writes nothing if no later one is supported")
  void nothingToRaise() {
    Server server = new Server(
            Server.options().with(options -> options.raiseVersion = true),
            RecoveredLog.bootstrap(supporting(1)))
        .becomeLeader();
    commit(server);

    assertThat(server.core.status().last().index()).isOne();
  }

  @Test
  @DisplayName(
      "a group rises to its base version and no further by itself, and a witness raises none")
  void risesToTheBaseVersion() {
    CoreOptions always = Server.options().with(options -> options.raiseVersion = true);
    CoreOptions base = Server.options().with(options -> options.baseVersion = 3);

    assertThat(versionAfterElection(base, 1, 4)).isEqualTo(3);
    assertThat(versionAfterElection(base, 2, 4)).isEqualTo(3);
    assertThat(versionAfterElection(base, 3, 4)).isEqualTo(3);
    assertThat(versionAfterElection(base, 2, 2)).as("a member lacks it").isEqualTo(2);
    assertThat(versionAfterElection(always, 2, 4)).isEqualTo(4);
    assertThat(versionAfterElection(always.with(options -> options.witness = true), 2, 4))
        .isEqualTo(2);
  }

  @Test
  @DisplayName("the first entry after a bootstrap has the base version, before any announcement")
  void beginsWithTheBaseVersion() {
    Server server = new Server(
            Server.options().with(options -> options.baseVersion = 3),
            RecoveredLog.bootstrap(supporting(0)))
        .becomeLeader();

    assertThat(server.core.status().last().index()).isOne();
    assertThat(server.core.versionAt(1)).isEqualTo(3);
  }

  /** Returns the version of a group that has entries from a leader which raised nothing. */
  private static int versionAfterElection(CoreOptions options, int version, int supported) {
    Server server =
        new Server(options, RecoveredLog.bootstrap(supporting(supported).withVersion(version)));
    server.receiveAppend(B, 1, new EntryId(0, 0), 1, Server.entry(1, 1));
    server.settle();
    server.becomeLeader();
    commit(server);
    return server.core.status().configuration().version();
  }

  @Test
  @DisplayName("only the first leader writes the first version to the log")
  void firstVersion() {
    Server server = leader(supporting(2).withVersion(2));
    server.step(new Input.StepDown());
    server.becomeLeader();

    assertThat(server.core.status().last().index()).isEqualTo(2);
    assertThat(server.core.status().configurationIndex()).isOne();
  }

  @Test
  @DisplayName("the number of a new cluster is committed before the first change begins")
  void numbersFirst() {
    Server server = leader(voters(A, B, C), NUMBER);
    request(server, MembershipChange.NONE.remove(C));
    assertThat(server.core.status().configuration().voters()).contains(C);
    assertThat(only(Effect.ClusterKnown.class, commit(server)))
        .containsExactly(new Effect.ClusterKnown(NUMBER));
    assertThat(server.core.status().configuration().voters()).doesNotContain(C);

    server.step(new Input.ClusterTold(new ClusterNumber(2, 2)));
    assertThat(server.core.view().cluster()).isEqualTo(NUMBER);
  }

  @Test
  @DisplayName("a first configuration that has a number is written to the log once")
  void numberedAlready() {
    Server server = new Server(
            Server.options(),
            new InitialState(
                new RecoveredLog(
                    new HardState(1, null, 0),
                    SnapshotMetadata.bootstrap(voters(A, B, C).withCluster(NUMBER)),
                    0,
                    List.of(),
                    List.of()),
                null,
                0,
                false,
                new ClusterNumber(2, 2)))
        .becomeLeader();
    commit(server);
    commit(server);

    assertThat(server.core.status().configurationIndex()).isEqualTo(1);
    assertThat(server.core.status().configuration().cluster()).isEqualTo(NUMBER);
  }
}
