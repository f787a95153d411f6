// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.OutcomeUnknownException;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotFailedException;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.UnavailableException;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDifference;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers in virtual time, of which some apply commands in another way. n1 leads at first. */
@Tag("slow")
class DifferentStatesTest {
  private static final NodeId N4 = NodeId.of("n4");

  /** A balance. A wrong release takes a fee from each deposit. */
  private static final class Account implements StateMachine<Long, Long> {
    long fee;
    long balance;

    Account(long fee) {
      this.fee = fee;
    }

    @Override
    public Long apply(Entry<Long> entry) {
      return balance += entry.command() - fee;
    }

    @Override
    public long digest() {
      return 2 * balance + 1;
    }

    @Override
    public Capture snapshot() {
      long copy = balance;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in) throws IOException {
      balance = new DataInputStream(in).readLong();
    }
  }

  private final MixedServers servers = new MixedServers();
  private final Map<NodeId, Account> accounts = new TreeMap<>();

  @BeforeEach
  void installRightRelease() {
    List.of(N1, N2, N3, N4).forEach(id -> install(id, 0));
  }

  private void install(NodeId id, long fee) {
    servers.server(id).release = () -> {
      Account account = new Account(fee);
      accounts.put(id, account);
      return account;
    };
  }

  private Account account(NodeId id) {
    return requireNonNull(accounts.get(id));
  }

  private void usePolicy(SnapshotPolicy.Builder policy) {
    RaftConfig config =
        RaftConfig.builder().snapshots(policy.trailingEntries(0).build()).build();
    List.of(N1, N2, N3).forEach(id -> servers.server(id).config = config);
  }

  private void form() {
    servers.form();
    pass(1);
  }

  private void pass(int seconds) {
    servers.pass(Duration.ofSeconds(seconds));
  }

  private void deposit(int times) {
    for (int i = 0; i < times; i++) {
      servers.await(servers.node(N1).propose(100L));
    }
  }

  /** Lets a running server apply one command wrongly, and waits for the digests. */
  private void diverge(NodeId id) {
    account(id).fee = 1;
    deposit(1);
    servers.pass(Duration.ofMillis(1500));
    account(id).fee = 0;
  }

  private void restart(NodeId id, long fee) {
    servers.server(id).crash();
    install(id, fee);
    servers.server(id).start();
  }

  /** Asks as often as a rolling update could, and returns whether the server was ever ready. */
  private boolean becomesReady(NodeId id, int seconds) {
    for (int i = 0; i < 20 * seconds; i++) {
      if (servers.node(id).health().ready()) {
        return true;
      }
      servers.pass(Duration.ofMillis(50));
    }
    return false;
  }

  private List<Finding> findings(NodeId id) {
    return servers.node(id).health().findings().stream()
        .filter(finding -> finding.kind().equals("state-differs"))
        .toList();
  }

  private long snapshotIndex(NodeId id) {
    return servers.node(id).status().snapshotIndex();
  }

  @Test
  @DisplayName("the leader's listener hears the server whose state differs, and the entries")
  void listener() {
    Map<NodeId, StateDifference> heard = new TreeMap<>();
    servers.server(N1).listeners = List.of(new RaftListener() {
      @Override
      public void onStateDiffers(NodeId follower, StateDifference difference) {
        heard.put(follower, difference);
      }
    });
    form();
    diverge(N3);

    long wrong = servers.node(N1).status().lastIndex();
    assertThat(heard).containsExactly(Map.entry(N3, new StateDifference(wrong, wrong)));
  }

  private void assertRefuses(NodeId id) {
    RaftNode<Long, Long> node = servers.node(id);
    long last = servers.node(N1).status().lastIndex();
    for (CompletableFuture<?> request : List.of(
        node.propose(1L),
        node.read(() -> 1),
        node.read(() -> 1, new ReadConsistency.Lease()),
        node.read(() -> 1, ReadConsistency.atLeast(1)),
        node.read(() -> 1, ReadConsistency.LOCAL),
        node.readWhen(() -> Optional.of(1), Duration.ofMinutes(1)))) {
      assertThatThrownBy(() -> servers.await(request))
          .isInstanceOf(UnavailableException.class)
          .hasMessageContaining("The state of " + id + " differs");
    }
    assertThat(servers.node(N1).status().lastIndex()).isEqualTo(last);
  }

  @Test
  @DisplayName("a diverged follower refuses its callers, until a transfer names it")
  void divergedFollowerRefuses() {
    form();
    diverge(N3);
    assertRefuses(N3);
    servers.await(servers.node(N3).snapshot());

    servers.await(servers.node(N3).transferLeadership(N3));
    assertThat(servers.await(servers.node(N3).propose(0L)).result()).isEqualTo(100);
    assertThat(servers.await(servers.node(N3).read(() -> 1))).isEqualTo(1);

    servers.await(servers.node(N3).transferLeadership(N1));
    pass(1);
    assertRefuses(N3);
  }

  @Test
  @DisplayName("a diverged leader refuses its own callers in spite of its lease, and serves others")
  void divergedLeaderRefuses() {
    RaftConfig leases = RaftConfig.builder().leaseReads(true).build();
    List.of(N1, N2, N3).forEach(id -> servers.server(id).config = leases);
    form();
    account(N1).fee = 1;
    deposit(1);
    servers.runUntil(() -> !servers.node(N1).health().ready());

    assertRefuses(N1);
    assertThat(servers.await(servers.node(N2).propose(0L)).result()).isEqualTo(101);
    assertThat(servers.await(servers.node(N2).read(() -> 1))).isEqualTo(1);
    assertThat(servers.leaders()).containsExactly(N1);
  }

  @Test
  @DisplayName(
      "the mark as diverged ends accepted commands with an unknown outcome, and waiting watches")
  void markEndsOpenRequests() {
    form();
    servers.await(servers.node(N3).propose(0L));
    var watch = servers.node(N3).readWhen(Optional::empty, Duration.ofMinutes(1));
    account(N3).fee = 1;
    deposit(1);
    servers.pass(Duration.ofMillis(500));
    List.of(N1, N2, N3).forEach(id -> servers.server(id).hang("log-writer", Duration.ofSeconds(2)));
    // The applier has the result long before the worker for failures runs again.
    servers.server(N3).hang("events", Duration.ofSeconds(8));
    var command = servers.node(N3).propose(7L);

    assertThatThrownBy(() -> servers.await(command))
        .isInstanceOf(OutcomeUnknownException.class)
        .hasMessageContaining("differs");
    assertThatThrownBy(() -> servers.await(watch)).isInstanceOf(UnavailableException.class);
    servers.runUntil(() -> account(N1).balance == 108);
  }

  @ParameterizedTest(name = "quiescent: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("a rolling upgrade stops at the first wrong server, and the old release repairs it")
  void badUpgrade(boolean areQuiescent) {
    servers.areQuiescent = areQuiescent;
    form();

    restart(N2, 1);
    assertThat(becomesReady(N2, 7)).isFalse();
    assertThat(servers.node(N2).health().live()).isTrue();
    assertThat(findings(N2)).extracting(Finding::server).containsExactly(N2);
    assertThat(findings(N1)).extracting(Finding::server).containsExactly(N2);
    assertThat(servers.isReady(N1)).isTrue();

    restart(N2, 0);
    assertThat(becomesReady(N2, 3)).isTrue();
    assertThat(findings(N1)).isEmpty();
  }

  @Test
  @DisplayName(
      "a quiescent group finds a difference in its last command, and sleeps after a repair")
  void quiescent() {
    servers.areQuiescent = true;
    form();
    diverge(N3);
    assertThat(findings(N3)).hasSize(1);

    restart(N3, 0);
    pass(4);
    long sent = servers.network.sent(GroupId.FIRST);
    pass(2);
    assertThat(servers.network.sent(GroupId.FIRST)).isEqualTo(sent);
    assertThat(findings(N1)).isEmpty();
  }

  @Test
  @DisplayName("an outvoted leader is not ready and hands over, and its mark outlasts the majority")
  void wrongLeader() {
    form();
    diverge(N1);
    assertThat(findings(N1)).extracting(Finding::server).containsExactly(N1);
    assertThat(servers.isReady(N1)).isFalse();

    servers.runUntil(() -> servers.leaders().equals(List.of(N2)));
    servers.server(N3).crash();
    pass(2);
    assertThat(servers.isReady(N2)).isTrue();
    assertThat(servers.isReady(N1)).isFalse();
    assertThatThrownBy(() -> servers.await(servers.node(N2).transferLeadership()))
        .hasMessageContaining("except those whose state differs");
  }

  @Test
  @DisplayName("the operator names the last old server, and its snapshot repairs the others")
  void lastOldServer() {
    usePolicy(SnapshotPolicy.builder());
    form();
    restart(N2, 1);
    restart(N3, 1);
    servers.runUntil(() -> !findings(N1).isEmpty());
    pass(4);
    assertThat(findings(N1)).singleElement().satisfies(finding -> {
      assertThat(finding.server()).isEqualTo(N1);
      assertThat(finding.advice()).contains("it is that of the last old server");
    });
    assertThat(servers.leaders()).doesNotContain(N1);

    servers.await(servers.node(N2).transferLeadership(N1));
    servers.await(servers.node(N1).snapshot());
    pass(3);
    assertThat(servers.leaders()).containsExactly(N1);

    install(N2, 0);
    servers.server(N2).restartEmpty();
    assertThat(becomesReady(N2, 8)).isTrue();
    assertThat(account(N2).balance).isEqualTo(1);
    assertThat(becomesReady(N1, 2)).isTrue();
    assertThat(servers.isReady(N3)).isFalse();
  }

  @Test
  @DisplayName("a diverged server takes no snapshot and no backup, and no transfer chooses it")
  void notUsed(@TempDir Path directory) {
    usePolicy(SnapshotPolicy.builder().everyEntries(20));
    form();
    diverge(N2);
    deposit(20);
    pass(1);

    assertThat(snapshotIndex(N1)).isPositive();
    assertThat(snapshotIndex(N2)).isZero();
    assertThatThrownBy(() -> servers.await(servers.node(N2).backup(directory.resolve("backup"))))
        .isInstanceOf(SnapshotFailedException.class)
        .hasMessageContaining("differs from that of the majority");
    assertThat(servers.await(servers.node(N1).transferLeadership())).isEqualTo(N3);
  }

  @Test
  @DisplayName(
      "the log of a diverged server does not grow beyond four times the limit of its policy")
  void boundedLog() {
    usePolicy(SnapshotPolicy.builder().everyEntries(20));
    form();
    diverge(N2);
    deposit(60);
    pass(11);
    assertThat(snapshotIndex(N2)).isZero();
    deposit(20);
    pass(11);
    assertThat(snapshotIndex(N2)).isPositive();
  }

  @Test
  @DisplayName("a diverged server whose disk is full still frees it with a snapshot")
  void fullDisk() {
    form();
    diverge(N2);
    servers.server(N2).setFull(true);
    deposit(1);
    pass(3);

    assertThat(snapshotIndex(N2)).isPositive();
  }

  @Test
  @DisplayName("a diverged server that is designated keeps a requested snapshot for itself")
  void designated() {
    usePolicy(SnapshotPolicy.builder().designated(List.of(N2)));
    form();
    diverge(N2);
    servers.await(servers.node(N2).snapshot());
    pass(1);

    assertThat(servers.network.chunksSent(GroupId.FIRST)).isZero();
  }

  @Test
  @DisplayName("a diverged leader sends its snapshot to a follower only after an operator names it")
  void withheldSnapshot() {
    usePolicy(SnapshotPolicy.builder());
    servers.server(N3).isWitness = true;
    form();
    restart(N2, 1);
    servers.await(servers.node(N1).transferLeadership(N2));
    servers.runUntil(() -> !servers.node(N2).health().findings().isEmpty() && !servers.isReady(N2));
    servers.server(N1).crash();
    servers.await(servers.node(N2).snapshot());
    pass(3);
    assertThat(servers.leaders()).containsExactly(N2);
    assertThat(servers.network.chunksSent(GroupId.FIRST)).isZero();

    servers.await(servers.node(N3).transferLeadership(N2));
    pass(1);
    assertThat(snapshotIndex(N3)).isPositive().isEqualTo(snapshotIndex(N2));
  }

  @Test
  @DisplayName("a witness does not hand over to a diverged server before an operator names it")
  void witnessLeads() {
    servers.server(N3).isWitness = true;
    form();
    restart(N2, 1);
    pass(3);
    servers.server(N1).crash();
    pass(8);
    assertThat(servers.leaders()).containsExactly(N3);
    assertThat(findings(N3)).extracting(Finding::server).containsExactly(N2);

    servers.await(servers.node(N3).transferLeadership(N2));
    assertThat(servers.await(servers.node(N2).propose(5L)).result()).isEqualTo(4);
  }

  @Test
  @DisplayName("two voters and a witness only report a difference, until one of them restarts")
  void noMajority() {
    servers.server(N3).isWitness = true;
    form();
    diverge(N2);
    assertThat(findings(N1)).extracting(Finding::server).containsExactly(N2);
    assertThat(List.of(N1, N2, N3)).allMatch(servers::isReady);

    restart(N2, 1);
    assertThat(becomesReady(N2, 7)).isFalse();
    assertThat(findings(N2)).singleElement().asString().startsWith("n2 has restarted");
    assertThat(List.of(N1, N3)).allMatch(servers::isReady);
  }

  @Test
  @DisplayName("a restart before the last equal digest is no sign of divergence")
  void restartedLongAgo() {
    servers.server(N3).isWitness = true;
    form();
    restart(N2, 0);
    pass(3);
    diverge(N2);

    assertThat(findings(N1)).hasSize(1);
    assertThat(List.of(N1, N2)).allMatch(servers::isReady);
  }

  @Test
  @DisplayName("a restarted server that nobody can compare becomes ready after five seconds")
  void noVerdict() {
    servers.server(N3).isWitness = true;
    form();
    servers.server(N2).crash();
    restart(N1, 0);
    servers.runUntil(() -> servers.leaders().equals(List.of(N1)));

    assertThat(becomesReady(N1, 4)).isFalse();
    assertThat(becomesReady(N1, 2)).isTrue();
  }

  @Test
  @DisplayName("a TestCluster shows a user that a release rewrites history")
  void testCluster() {
    try (var cluster = TestCluster.start(3, 1, () -> new Account(0), Codec.int64())) {
      cluster.propose(100L);
      NodeId upgraded = cluster.leader();
      cluster.crash(upgraded);
      cluster.install(upgraded, () -> new Account(1), Codec.int64());
      cluster.restart(upgraded);
      cluster.runUntil(() -> cluster.node(upgraded).health().waitsFor().contains("differs"));

      assertThat(cluster.node(upgraded).health().ready()).isFalse();
    }
  }

  @Test
  @DisplayName("a learner is marked as diverged like a voter")
  void learner() {
    form();
    install(N4, 1);
    servers.server(N4).start();
    servers.await(servers.node(N1).change(change -> change.addLearner(N4, "n4")));

    assertThat(becomesReady(N4, 6)).isFalse();
    assertThat(findings(N4)).extracting(Finding::server).containsExactly(N4);
  }
}
