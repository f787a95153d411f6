// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.CommandDecision;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Operators decide an open command in different ways while the leader changes. The simulation
 * cannot draw that, because its oracles rely on an operator who knows the right decision.
 */
@NullMarked
@Tag("clockless")
@Tag("slow")
class DecisionCampaignTest {
  private static final long DISPUTED = 7;

  private final List<CompletableFuture<?>> requests = new ArrayList<>();
  private final Set<CommandDecision> confirmed = EnumSet.noneOf(CommandDecision.class);

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Campaigns.size(5, 300));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void confirmedDecisionHoldsOnAllServers(long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    try (var cluster = TestCluster.start(4, seed, Sum::correct, Codec.int64())) {
      NodeId absent = cluster.leader();
      List<NodeId> failing = new ArrayList<>(cluster.servers());
      failing.remove(absent);
      NodeId removed = failing.remove(0);
      long index = leaveOpen(cluster, failing, removed);

      NodeId leader = cluster.leader();
      NodeId follower = failing.get(1 - failing.indexOf(leader));
      cluster.network().weather(0, 0.2, 0.2, 5_000_000);
      int changeAt = random.nextInt(2);
      for (int step = 0; step < 2; step++) {
        if (step == changeAt) {
          switch (random.nextInt(6)) {
            case 0 -> requests.add(cluster.node(leader).transferLeadership(follower));
            case 1 -> cluster.node(leader).stepDown();
            case 2 -> cluster.cut(follower, leader);
            default -> cluster.isolate(leader);
          }
        } else {
          decide(cluster, leader, index, random);
        }
        cluster.advance(Duration.ofNanos(random.nextLong(8_000_000)));
      }
      boolean returnsEarly = random.nextInt(4) > 0;
      if (returnsEarly) {
        cluster.restart(absent); // Its vote lets a successor replace the decision.
      }
      for (int round = 0; round < 20; round++) {
        cluster.advance(Duration.ofMillis(random.nextInt(1000)));
        failing.forEach(server -> decide(cluster, server, index, random));
        if (random.nextInt(20) == 0) {
          cluster.heal();
        }
      }
      cluster.heal();
      if (!returnsEarly) {
        cluster.restart(absent);
      }
      cluster.advance(Duration.ofSeconds(15));
      assertThat(requests).allMatch(CompletableFuture::isDone);

      List<NodeId> members = List.of(absent, leader, follower);
      members.forEach(cluster::crash);
      members.forEach(server -> cluster.install(server, Sum::correct, Codec.int64()));
      members.forEach(cluster::restart);
      cluster.advance(Duration.ofSeconds(15));
      long sum = cluster.propose(1L).result();
      cluster.settle();
      assertThat(members)
          .map(server -> cluster.stateMachine(server).state().value())
          .containsOnly(sum);
      assertThat(sum).isIn(1L, 1 + DISPUTED);
      assertThat(confirmed).isSubsetOf(sum == 1 ? CommandDecision.FAILED : CommandDecision.APPLIED);
    }
  }

  /**
   * Lets a command fail on two of four voters, and returns its index. The other two crash before
   * they hear of that, but a removal has made the first two a quorum.
   */
  private static long leaveOpen(
      TestCluster<Long, Long, Sum> cluster, List<NodeId> failing, NodeId removed) {
    NodeId leader = cluster.leader();
    for (NodeId server : failing) {
      cluster.crash(server);
      cluster.install(server, () -> Sum.of(DecisionCampaignTest::refuseDisputed), Codec.int64());
      cluster.restart(server);
    }
    cluster.advance(Duration.ofSeconds(3));
    long index = cluster.propose(DISPUTED).index();
    failing.forEach(server -> cluster.cut(server, leader));
    var _ =
        cluster.node(leader).changeUnchecked(change -> change.remove(removed).simple());
    cluster.advance(Duration.ofMillis(100));
    cluster.crash(leader);
    cluster.crash(removed);
    cluster.heal();
    cluster.advance(Duration.ofSeconds(15));
    assertThat(cluster.node(cluster.leader()).health().findings())
        .anyMatch(finding -> finding.kind().equals("undecided-command"));
    return index;
  }

  private static long refuseDisputed(long command) {
    if (command == DISPUTED) {
      throw new IllegalStateException("unknown command");
    }
    return command;
  }

  private void decide(
      TestCluster<Long, Long, Sum> cluster, NodeId server, long index, SplittableRandom random) {
    var decision = random.nextBoolean() ? CommandDecision.APPLIED : CommandDecision.FAILED;
    var misplaced = cluster.node(server).decideCommand(index + 1, decision);
    cluster.runUntil(misplaced::isDone);
    assertThat(misplaced).isCompletedExceptionally();
    requests.add(
        cluster.node(server).decideCommand(index, decision).thenRun(() -> confirmed.add(decision)));
  }
}
