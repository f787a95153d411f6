// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static io.quorate.testing.MixedServers.N1;
import static io.quorate.testing.MixedServers.N2;
import static io.quorate.testing.MixedServers.N3;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.NotLeaderException;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ReadConsistency;
import io.quorate.TransferFailedException;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The table of docs/operate/membership.md: each promise with each kind of member. n1 leads, and the
 * member is n3, or n4 if it is a learner.
 */
@Tag("slow")
class MemberKindsTest {
  private static final NodeId N4 = NodeId.of("n4");

  /** A row of the table. */
  enum Kind {
    VOTER(null, true, true),
    LEARNER(null, false, false),
    COPYING_LEARNER(null, false, false),
    WITNESS(UnsupportedOperationException.class, false, true),
    QUIESCENT(null, true, true),
    FULL_DISK(OverloadedException.class, false, false),
    LOST_DISK(null, true, true),
    REMOVED(NotLeaderException.class, false, false),
    WITHOUT_TIMERS(null, true, true),
    STATE_ON_DISK(null, true, true),
    REPLAYING(null, true, true),
    HANGING(OverloadedException.class, false, true);

    /** Failure of its requests, or null if it serves them. */
    final @Nullable Class<? extends Exception> refusal;

    final boolean canLead;
    final boolean countsInMajority;

    Kind(@Nullable Class<? extends Exception> refusal, boolean canLead, boolean countsInMajority) {
      this.refusal = refusal;
      this.canLead = canLead;
      this.countsInMajority = countsInMajority;
    }
  }

  private final MixedServers servers = new MixedServers();
  private NodeId member = N3;

  /** Starts a cluster whose sum is 2, with a member of this kind. */
  private void start(Kind kind) {
    servers.areQuiescent = kind == Kind.QUIESCENT;
    servers.server(N3).isWitness = kind == Kind.WITNESS;
    servers.server(N3).hasStateOnDisk = kind == Kind.STATE_ON_DISK;
    if (kind == Kind.WITHOUT_TIMERS) {
      RaftConfig config = RaftConfig.builder().electionTimers(false).build();
      List.of(N1, N2, N3).forEach(id -> servers.server(id).config = config);
    }
    servers.form();
    change(kind, servers.server(N3));
    servers.await(leader().propose(1L));
    if (kind != Kind.REPLAYING) {
      servers.pass(ofSeconds(kind == Kind.HANGING ? 6 : 3));
    }
  }

  private void change(Kind kind, MixedServers.Server n3) {
    switch (kind) {
      case LEARNER, COPYING_LEARNER -> {
        member = N4;
        servers.server(N4).config =
            RaftConfig.builder().copyFrom(kind == Kind.LEARNER ? null : N2).build();
        servers.server(N4).start();
        servers.await(leader().change(change -> change.addLearner(N4)));
      }
      case FULL_DISK -> {
        n3.setFull(true);
        servers.await(leader().propose(0L));
        servers.pass(ofSeconds(1));
      }
      case LOST_DISK -> n3.restartEmpty();
      case REMOVED -> servers.await(leader().change(change -> change.remove(N3)));
      case STATE_ON_DISK, REPLAYING -> {
        n3.crash();
        n3.start();
        n3.hang("apply", ofSeconds(kind == Kind.REPLAYING ? 3 : 0));
      }
      case HANGING -> n3.hang("apply", ofHours(1));
      case VOTER, WITNESS, QUIESCENT, WITHOUT_TIMERS -> {}
    }
  }

  private RaftNode<Long, Long> leader() {
    return servers.node(N1);
  }

  private void assertRefusedAtOnce(CompletableFuture<?> request, Class<?> refusal) {
    servers.pass(Duration.ofMillis(100));
    assertThat(request).isDone();
    assertThatThrownBy(() -> servers.await(request)).isInstanceOf(refusal);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a member answers commands and reads, or refuses them at once and is not ready")
  void answersOrRefuses(Kind kind) {
    start(kind);
    RaftNode<Long, Long> node = servers.node(member);
    if (kind.refusal == null) {
      assertThat(servers.isReady(member)).isEqualTo(kind != Kind.REPLAYING);
      assertThat(servers.await(node.propose(1L)).result()).isEqualTo(3);
      assertThat(servers.await(node.read(() -> 7))).isEqualTo(7);
      assertThat(servers.isReady(member)).isTrue();
    } else {
      assertRefusedAtOnce(node.propose(1L), kind.refusal);
      assertRefusedAtOnce(node.read(() -> 7), kind.refusal);
      ReadConsistency newest = ReadConsistency.atLeast(leader().status().commitIndex());
      assertRefusedAtOnce(node.read(() -> 7, newest), kind.refusal);
      assertThat(servers.isReady(member)).isEqualTo(kind == Kind.WITNESS);
      assertThat(servers.await(leader().propose(0L)).result()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a broken link of the leader causes no election, whichever end the member is on")
  void brokenLink(Kind kind) {
    start(kind);
    RaftStatus before = leader().status();
    // Without n3, the link to n2 is the leader's only way to a majority.
    for (NodeId other : kind == Kind.REMOVED ? List.of(member) : List.of(member, N2)) {
      servers.cut(N1, other);
      servers.pass(ofSeconds(6));
      servers.network.mend();
      servers.pass(ofSeconds(2));
    }
    assertThat(servers.leaders()).containsExactly(N1);
    assertThat(servers.node(N2).status().term()).isEqualTo(before.term());
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a transfer goes only to a member that can serve, and delays no command before that")
  void transfer(Kind kind) {
    start(kind);
    CompletableFuture<NodeId> transfer = servers.node(N2).transferLeadership(member);
    while (!transfer.isDone()) {
      CompletableFuture<?> command = servers.node(N2).propose(0L);
      servers.pass(Duration.ofMillis(300));
      assertThat(command).isCompleted();
    }
    if (kind.canLead) {
      assertThat(servers.leaders()).containsExactly(member);
    } else {
      assertThatThrownBy(() -> servers.await(transfer)).isInstanceOf(TransferFailedException.class);
      assertThat(servers.leaders()).containsExactly(N1);
    }
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a change of the voters is made only if their majority can commit afterwards")
  void changeOfVoters(Kind kind) {
    start(kind);
    if (kind == Kind.FULL_DISK) {
      assertThatThrownBy(() -> servers.await(leader().change(change -> change.remove(N2))))
          .hasMessageContaining("need [n3]");
    } else if (kind.countsInMajority) {
      servers.await(leader().change(change -> change.remove(N2)));
    } else {
      // The member has no vote, so it cannot make up for a voter that is down.
      boolean isLastOtherVoter = kind == Kind.REMOVED;
      servers.server(N3).crash();
      CompletableFuture<?> change = leader().change(each -> each.remove(N2));
      servers.runUntil(change::isDone);
      assertThat(change.isCompletedExceptionally()).isEqualTo(!isLastOtherVoter);
    }
    assertThat(servers.await(leader().propose(0L)).result()).isEqualTo(2);
  }

  /** Starts a cluster in which n3 has all entries and a full disk. */
  @Test
  @DisplayName(
      "two witnesses that the configuration does not mark yet never hand over to each other")
  void twoWitnesses() {
    MixedServers seeds = new MixedServers();
    seeds.server(N1).isWitness = true;
    seeds.server(N2).isWitness = true;
    List.of(N1, N2, N3).forEach(id -> seeds.server(id).start());
    seeds.server(N3).slow("log-writer", Duration.ofMillis(20));

    seeds.pass(Duration.ofSeconds(10));

    assertThat(seeds.node(N1).status().term()).isLessThanOrEqualTo(2);
    assertThat(seeds.leaders()).containsExactly(N3);
  }

  private void startWithFullDiskAndAllEntries() {
    start(Kind.VOTER);
    servers.server(N3).setFull(true);
    servers.await(leader().propose(0L));
    servers.pass(ofSeconds(1));
    assertThat(servers.node(N3).status().diskFull()).isTrue();
    assertThat(servers.node(N3).status().lastIndex())
        .isEqualTo(leader().status().lastIndex());
  }

  @Test
  @DisplayName("a member with a full disk and all entries is a target of a transfer")
  void transferToFullDisk() {
    startWithFullDiskAndAllEntries();
    assertThat(servers.await(leader().transferLeadership(N3))).isEqualTo(N3);
  }

  @Test
  @DisplayName("a member with a full disk and all entries counts in the safety check")
  void changeWithFullDisk() {
    startWithFullDiskAndAllEntries();
    servers.await(leader().change(change -> change.remove(N2)));
    assertThat(leader().status().configuration().voters()).containsExactly(N1, N3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("a leader that hangs outside apply is replaced before a waiting read times out")
  void leaderHangsWithoutCommands(boolean isQuiescent) {
    start(isQuiescent ? Kind.QUIESCENT : Kind.VOTER);
    servers.server(N1).hang("apply", ofHours(1));
    servers.pass(ofSeconds(7));
    assertThat(servers.leaders()).as("nobody waits").containsExactly(N1);

    CompletableFuture<?> read = leader().read(() -> 7, ReadConsistency.LOCAL);
    servers.runUntil(() -> read.isDone() || !servers.leaders().contains(N1));
    assertThat(read).isNotDone();
    assertThat(servers.await(servers.node(N2).read(() -> 7))).isEqualTo(7);
    assertThat(servers.isReady(N1)).isFalse();
  }

  @Test
  @DisplayName(
      "a follower that hangs outside apply refuses reads and is not ready, until it goes on")
  void followerHangsWithoutCommands() {
    start(Kind.QUIESCENT);
    assertThat(servers.isReady(N3)).isTrue();
    servers.server(N3).hang("apply", ofSeconds(8));
    CompletableFuture<Integer> read = servers.node(N3).read(() -> 7);
    servers.pass(ofSeconds(6));
    assertThat(servers.isReady(N3)).isFalse();
    assertThat(servers.node(N3).health().findings())
        .anyMatch(finding -> finding.problem().contains("has let reads wait"));
    assertRefusedAtOnce(servers.node(N3).read(() -> 7), OverloadedException.class);
    assertThat(servers.await(read)).isEqualTo(7);
    servers.pass(Duration.ofMillis(100));
    assertThat(servers.isReady(N3)).isTrue();
  }

  @Test
  @DisplayName("if all servers hang outside apply, the leadership moves only once")
  void allHangWithoutCommands() {
    start(Kind.VOTER);
    long term = leader().status().term();
    for (NodeId id : List.of(N1, N2, N3)) {
      servers.server(id).hang("apply", ofHours(1));
      CompletableFuture<?> _ = servers.node(id).read(() -> 7);
    }
    servers.pass(ofSeconds(15));
    assertThat(leader().status().term()).isEqualTo(term + 1);
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a member gets its place back on an empty disk, unless it was removed")
  void emptyDisk(Kind kind) {
    start(kind);
    boolean wasVoter = leader().status().configuration().isVoter(member);
    servers.server(member).setFull(false);
    servers.server(member).restartEmpty();
    servers.pass(ofSeconds(3));
    assertThat(servers.isReady(member)).isEqualTo(kind != Kind.REMOVED);
    assertThat(leader().status().configuration().isVoter(member)).isEqualTo(wasVoter);
    assertThat(leader().health().findings()).extracting(Finding::kind).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  @DisplayName("a removed member learns of its removal, and can neither write nor read nor change")
  void removal(Kind kind) {
    start(kind);
    servers.await(leader().change(change -> change.remove(member)));
    RaftNode<Long, Long> node = servers.node(member);
    List<CompletableFuture<?>> requests = List.of(node.propose(100L), node.read(() -> 7));
    servers.pass(ofSeconds(6));
    assertThat(requests).allMatch(CompletableFuture::isCompletedExceptionally);
    assertThat(node.status().removed()).isTrue();
    assertThat(servers.isReady(member)).isFalse();
    assertThatThrownBy(() -> servers.await(node.change(change -> change.remove(N2))))
        .isInstanceOf(NotLeaderException.class);
    assertThat(servers.await(leader().propose(0L)).result()).isEqualTo(2);
  }
}
