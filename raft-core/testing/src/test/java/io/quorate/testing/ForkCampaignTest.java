// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ForcedConfigurationCandidate;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Operators force configurations that compete, or that a server must refuse. The simulation cannot
 * draw that, because its oracles know only one log at a time.
 */
@Tag("clockless")
@Tag("slow")
class ForkCampaignTest {
  private enum Objection {
    HAS_LEADER,
    HAS_MORE_ENTRIES,
    IS_EMPTY
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Campaigns.size(3, 150));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void mistakenForceLosesNoWrite(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    Objection objection = Objection.values()[(int) (seed % Objection.values().length)];
    try (var cluster = TestCluster.start(5, seed, Sum::correct, Codec.int64())) {
      List<NodeId> servers = new ArrayList<>(cluster.servers());
      Collections.shuffle(servers, random);
      NodeId forced = servers.get(0);
      NodeId named = servers.get(1);
      List<NodeId> away = objection == Objection.HAS_LEADER ? List.of() : servers.subList(2, 5);
      cluster.propose(1L);
      cluster.settle();
      cluster.crash(forced);
      int missed = objection == Objection.HAS_LEADER ? 0 : 1 + random.nextInt(3);
      cluster.advance(Duration.ofSeconds(5));
      for (int i = 0; i < missed; i++) {
        cluster.await(cluster.node(named).propose(1L));
      }
      away.forEach(cluster::crash);
      if (objection == Objection.IS_EMPTY) {
        cluster.crash(named);
        cluster.restartWiped(named);
      } else if (random.nextBoolean()) {
        cluster.crash(named); // It forgets its leader, and perhaps which entries are committed.
        cluster.restart(named);
      }
      cluster.advance(Duration.ofMillis(random.nextInt(3000)));

      cluster.forceConfiguration(forced, List.of(forced, named));
      cluster.restart(forced);
      cluster.advance(Duration.ofSeconds(10));
      assertThat(cluster.node(forced).status().leader()).as("%s", objection).isNull();

      away.forEach(cluster::restart);
      cluster.advance(Duration.ofSeconds(10));
      NodeId asked = objection == Objection.IS_EMPTY ? away.get(0) : named;
      assertThat(cluster.await(cluster.node(asked).propose(1L)).result()).isEqualTo(missed + 2);
    }
  }

  /** The operator sees only a server that has lost its leader, but the other voters answer it. */
  @ParameterizedTest
  @MethodSource("seeds")
  void answeringVotersPreventForce(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    int size = 3 + random.nextInt(3);
    try (var cluster = TestCluster.start(size, seed, Sum::correct, Codec.int64())) {
      cluster.propose(1L);
      cluster.settle();
      NodeId leader = cluster.leader();
      NodeId asked = cluster.servers().get((cluster.servers().indexOf(leader) + 1) % size);
      var status = cluster.node(asked).status();
      EntryId last = new EntryId(status.lastIndex(), status.term());
      cluster.cut(leader, asked);
      cluster.network().weather(0, 0.2, 0.2, random.nextLong(1, 100) * 1_000_000);

      List<String> refusals = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        cluster.advance(Duration.ofMillis(random.nextInt(600)));
        if (i < 10 && random.nextInt(10) == 0) {
          cluster.crash(asked); // It forgets who has answered.
          cluster.restart(asked);
        }
        ClientResponse response = cluster.await(force(cluster, asked, last, List.of(asked)));
        assertThat(response.outcome()).isNotIn(Outcome.DONE, Outcome.UNKNOWN);
        refusals.add(response.content().toUtf8());
      }
      assertThat(refusals).anyMatch(refusal -> refusal.contains("are a majority"));
    }
  }

  /** Two operators name the same three survivors, but choose different logs. */
  @ParameterizedTest
  @MethodSource("seeds")
  void onlyOneOfCompetingForcesWins(long seed) {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    try (var cluster = TestCluster.start(6, seed, Sum::correct, Codec.int64())) {
      List<NodeId> servers = new ArrayList<>(cluster.servers());
      Collections.shuffle(servers, random);
      List<NodeId> survivors = servers.subList(0, 3);
      cluster.propose(1L);
      cluster.settle();
      servers.subList(3, 6).forEach(cluster::crash);
      cluster.advance(Duration.ofSeconds(15));
      NodeId third = survivors.get(2);
      EntryId last = ForcedConfigurationCandidate.of(
              cluster.await(ask(cluster, third, new ClientRequest.OfferFork(third))))
          .last();

      cluster.network().weather(0.1, 0.2, 0.2, random.nextLong(1, 200) * 1_000_000);
      if (random.nextBoolean()) {
        cluster.cut(survivors.get(0), survivors.get(1));
      }
      List<CompletableFuture<ClientResponse>> forces = new ArrayList<>();
      for (NodeId chosen : survivors.subList(0, 2)) {
        forces.add(force(cluster, chosen, last, survivors));
        cluster.advance(Duration.ofMillis(random.nextInt(1 << random.nextInt(11))));
      }
      if (random.nextBoolean()) {
        cluster.crash(third);
        cluster.restart(third);
      }
      cluster.network().endWeather();

      // The third server is the quorum of either fork, and is left alone with each in turn.
      List<Long> sums = new ArrayList<>();
      for (int turn = 0; turn < 4; turn++) {
        cluster.advance(Duration.ofMillis(random.nextInt(2000)));
        cluster.heal();
        cluster.isolate(survivors.get(turn % 2));
        cluster.advance(Duration.ofSeconds(10));
        var write = cluster.node(survivors.get(1 - turn % 2)).propose(1L, Duration.ofSeconds(1));
        cluster.await(
            write.handle((applied, failure) -> failure == null && sums.add(applied.result())));
      }
      assertThat(sums).isNotEmpty().isSorted().doesNotHaveDuplicates().startsWith(2L);
      assertThat(forces)
          .filteredOn(force -> cluster.await(force).outcome() == Outcome.DONE)
          .hasSizeLessThan(2);
    }
  }

  private static CompletableFuture<ClientResponse> force(
      TestCluster<?, ?, ?> cluster, NodeId server, EntryId last, List<NodeId> voters) {
    return ask(
        cluster, server, new ClientRequest.ForceConfiguration(server, last, voters, List.of()));
  }

  private static CompletableFuture<ClientResponse> ask(
      TestCluster<?, ?, ?> cluster, NodeId server, ClientRequest.Action action) {
    return cluster
        .network()
        .askAsOperator(server, new ClientRequest(GroupId.FIRST, 10_000, action).toBytes())
        .thenApply(ClientResponse::fromBytes);
  }
}
