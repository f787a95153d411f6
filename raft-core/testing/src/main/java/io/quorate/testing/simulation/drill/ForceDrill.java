// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.StateMachine;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ForcedConfigurationCandidate;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.SimulatedServers;
import io.quorate.testing.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A minority is cut off in the middle of some commands. The others go on through further terms, and
 * are then lost for good. An operator forces a configuration on the minority, which must keep all
 * that it knew as committed, continue with higher tokens, and grow again.
 */
final class ForceDrill<C, R, S extends StateMachine<C, R>> {
  private static final int COMMANDS = 5;

  /** Servers refuse the operator while they still look for a leader. */
  private static final int TIMEOUTS_TO_GIVE_UP = 30;

  private final World<C, R, S> world;
  private final SimulatedServers<C, R, S> servers;
  private final RandomGenerator random;
  private final long timeout;
  private boolean misnamesVoter;

  ForceDrill(World<C, R, S> world, RandomGenerator random) {
    this.world = world;
    this.servers = world.servers();
    this.random = random;
    this.timeout = world.settings().electionNanos();
    this.misnamesVoter = world.settings().has(RunFeature.REVERSALS) && random.nextBoolean();
  }

  /** Returns the cluster that remains. */
  HealthyCluster<C, R, S> run(HealthyCluster<C, R, S> cluster) {
    cluster.awaitAgreement();
    List<NodeId> survivors = survivors(cluster);
    if (survivors.isEmpty()) {
      return cluster;
    }
    world.clients().run().tally().outcome("drill: forced configuration");
    NodeId first = survivors.get(0);
    requireRefused(
        first,
        world.group().oracle().stateOf(first).disk().last(),
        survivors,
        "beside a working leader");
    for (int i = 0; i < COMMANDS; i++) {
      var _ = world.clients().propose(cluster.leader(), i);
    }
    if (world.settings().has(RunFeature.REVERSALS) && survivors.size() > 1) {
      // The leader survives with entries that the fork will replace by those of its successor.
      NodeId leader = cluster.leader().node().id();
      survivors.set(Math.max(0, survivors.indexOf(leader)), leader);
      world
          .network()
          .cut(List.of(leader), servers.all().stream().map(Server::id).toList());
      world.runFor(4 * timeout);
    }
    world.runFor(
        random.nextLong(1, MICROSECONDS.toNanos(2 * world.settings().diskMicros() + 2000)));
    world.network().cut(survivors, servers.all().stream().map(Server::id).toList());
    world.runFor(3 * timeout);
    cluster.moveLeadership();
    HealthyCluster<C, R, S> rest = cluster.loseAllBut(survivors);
    world.network().mend();
    world.clients().beginAnew(kept(survivors));
    force(survivors);
    rest.awaitNewService();
    if (!Set.copyOf(rest.configuration().members()).equals(Set.copyOf(survivors))) {
      throw new InvariantViolation(
          Property.CONVERGENCE, survivors + " were forced, but use " + rest.configuration());
    }
    rest.addNewVoter();
    rest.awaitReads();
    return rest;
  }

  /** Returns voters that are no majority. The first one has a state machine. */
  private List<NodeId> survivors(HealthyCluster<C, R, S> cluster) {
    ClusterConfiguration configuration = cluster.configuration();
    List<NodeId> voters = new ArrayList<>(configuration.voters());
    voters.removeIf(
        id -> !cluster.runs(id) || !world.diskLossBudget().isReliable(id, configuration));
    Collections.shuffle(voters, new Random(random.nextLong()));
    if (world.settings().isWitness(voters.get(0))) {
      Collections.rotate(voters, -1);
    }
    int most = configuration.voters().size() / 2;
    return most == 0 ? List.of() : voters.subList(0, 1 + random.nextInt(most));
  }

  /** Returns the highest index that a survivor knows as committed. */
  private long kept(List<NodeId> survivors) {
    long[] kept = {0};
    survivors.forEach(id -> servers.ifUp(
        id,
        incarnation -> kept[0] = Math.max(kept[0], incarnation.node().status().commitIndex())));
    return kept[0];
  }

  private void force(List<NodeId> survivors) {
    String refusal = null;
    for (int i = 0; i < TIMEOUTS_TO_GIVE_UP; i++) {
      if (!world.settings().timers() || !world.settings().checkQuorum()) {
        // These servers do not notice by themselves that their leadership or their leader is gone.
        survivors.forEach(id -> servers.ifUp(id, incarnation -> {
          incarnation.node().stepDown();
          // An order restarts the election timer, and the long one of a witness would never end.
          if (!world.settings().timers()) {
            incarnation.node().campaign();
          }
        }));
      }
      world.runFor(3 * timeout);
      refusal = tryToForce(survivors);
      if (refusal == null) {
        return;
      }
    }
    throw new InvariantViolation(
        Property.LEADER_AFTER_HEALING, "no configuration can be forced: " + refusal);
  }

  /** Takes the steps of {@code RaftClient}. Returns why a server refuses, or null. */
  private @Nullable String tryToForce(List<NodeId> survivors) {
    NodeId chosen = null;
    ForcedConfigurationCandidate best = null;
    for (NodeId server : survivors) {
      ClientResponse response = ask(server, new ClientRequest.OfferFork(server));
      if (response.outcome() != Outcome.DONE) {
        return response.content().toUtf8();
      }
      ForcedConfigurationCandidate candidate = ForcedConfigurationCandidate.of(response);
      if (best == null || candidate.isBetterThan(best)) {
        chosen = server;
        best = candidate;
      }
    }
    requireRefused(requireNonNull(chosen), EntryId.NONE, survivors, "for another log than its own");
    EntryId last = requireNonNull(best).last();
    requireRefused(chosen, last, servers.all().stream().map(Server::id).toList(), "on a majority");
    if (misnamesVoter) {
      // Nobody can be elected with this configuration, so the next attempt must correct it.
      List<NodeId> wrong = List.of(chosen, servers.unusedId());
      var mistake = new ClientRequest.ForceConfiguration(chosen, last, wrong, List.of());
      misnamesVoter = ask(chosen, mistake).outcome() != Outcome.UNKNOWN;
      // The correction has the same index and term as this entry, which no other server has got.
      world.group().oracle().continueAfter(world.group().oracle().committed());
      return "the operator has named " + wrong;
    }
    ClientResponse response =
        ask(chosen, new ClientRequest.ForceConfiguration(chosen, last, survivors, List.of()));
    // The outcome is unknown if the election takes longer than the request.
    return response.outcome() == Outcome.DONE || response.outcome() == Outcome.UNKNOWN
        ? null
        : response.content().toUtf8();
  }

  /** Lets the operator of some runs make a mistake that could lose committed entries. */
  private void requireRefused(NodeId server, EntryId last, List<NodeId> voters, String mistake) {
    if (world.settings().has(RunFeature.REVERSALS)) {
      Outcome outcome = ask(
              server, new ClientRequest.ForceConfiguration(server, last, voters, List.of()))
          .outcome();
      if (outcome == Outcome.DONE || outcome == Outcome.UNKNOWN) {
        throw new InvariantViolation(
            Property.ONE_CHANGE, server + " has forced a configuration " + mistake);
      }
    }
  }

  private ClientResponse ask(NodeId server, ClientRequest.Action action) {
    long millis = Math.min(world.settings().requestMillis(), ClientRequest.MAX_TIMEOUT_MILLIS);
    CompletableFuture<Bytes> answer = world
        .network()
        .askAsOperator(server, new ClientRequest(GroupId.FIRST, millis, action).toBytes());
    if (!world.runUntil(answer::isDone, 2 * MILLISECONDS.toNanos(millis))) {
      throw new InvariantViolation(Property.FUTURES, server + " does not answer " + action);
    }
    return ClientResponse.fromBytes(answer.join());
  }
}
