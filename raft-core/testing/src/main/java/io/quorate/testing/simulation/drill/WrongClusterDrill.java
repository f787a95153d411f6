// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.drill;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.StateMachine;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ExpectedIdentity;
import io.quorate.client.ExpectedIdentity.Origin;
import io.quorate.client.StatusFormat;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.ServerRuntime;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import io.quorate.testing.simulation.world.Server;
import io.quorate.testing.simulation.world.World;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.SplittableRandom;

/**
 * A caller with three addresses, which runs the {@link ExpectedIdentity} of {@code RaftClient}.
 * During the faults, a second cluster answers at one address for long, and at all of them for some
 * surveys. That cluster must refuse the caller. At the end, the caller must find the leader, also
 * after a forced configuration. After a restore, it must restart for that.
 */
public final class WrongClusterDrill {
  private static final List<Integer> GIVEN = List.of(0, 1, 2);
  private static final NodeId TWIN = NodeId.of("twin");

  /** Time of the DNS cache, in surveys. */
  private static final int CACHE = 4;

  private final World<?, ?, ?> world;
  private final Run run;
  private final SplittableRandom random;
  private final long surveyNanos;
  private ExpectedIdentity<Integer> expected = new ExpectedIdentity<>(GIVEN);
  private final SimulatedNetwork twinNetwork;
  private final SimulatedWorkers twinWorkers;

  /** Number of further surveys in which all addresses lead to the twin. */
  private int staleSurveys;

  private boolean isHealed;

  public WrongClusterDrill(World<?, ?, ?> world) {
    this.world = world;
    this.run = world.clients().run();
    this.random = new SplittableRandom(~run.settings().seed());
    this.surveyNanos = run.settings().electionNanos() / 2;

    this.twinNetwork =
        new SimulatedNetwork(run.time(), random.nextLong(), new SimulatedNetwork.Observer() {});
    this.twinWorkers = new SimulatedWorkers(run.time(), new Clock(run.time()), random.split());
  }

  /** Starts the second cluster, and the caller's surveys during the faults. */
  public void begin() {
    RaftConfig config = RaftConfig.DEFAULT;
    StartMode mode = new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(TWIN)));
    StateMachine<Long, Long> machine = entry -> entry.index();
    ServerResources resources =
        new ServerResources(twinNetwork.transport(TWIN), MemoryLogStorage.create(), null);
    try {
      NodeStarter.start(
              ServerRuntime.forOneNode(resources, twinWorkers),
              new NodeSettings<>(run.group(), machine, Codec.int64(), config, mode, List.of()),
              NodeStarter.coreOptions(config),
              random.split(),
              CoreObserver.NONE)
          .campaign();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    keepSurveying();
  }

  private void keepSurveying() {
    if (world.now() + surveyNanos >= run.settings().chaosNanos()) {
      twinWorkers.die();
      return;
    }
    staleSurveys = staleSurveys > 0 ? staleSurveys - 1 : random.nextInt(CACHE + 1);
    List<NodeId> servers = world.servers().all().stream().map(Server::id).toList();
    Survey survey = new Survey();
    for (int address : GIVEN) {
      // A caller that meets the twin first cannot know better.
      if (expected.identity().isKnown() && (address == 0 || staleSurveys > 0)) {
        survey.ask(address, List.of(TWIN), new ClientRequest.Status());
        survey.ask(address, List.of(TWIN), new ClientRequest.OpenSession(1));
      } else {
        survey.ask(address, servers, new ClientRequest.Status());
      }
    }
    run.time().at(world.now() + surveyNanos, this::keepSurveying);
  }

  /** Checks that the caller finds the cluster that has remained. */
  public void finish() {
    isHealed = true;
    for (int i = 0; i < 10 * CACHE; i++) {
      var leader = world.servers().leader();
      if (leader == null) {
        return;
      }
      Survey survey = new Survey();
      GIVEN.forEach(
          address -> survey.ask(address, List.of(leader.node().id()), new ClientRequest.Status()));
      world.runUntil(() -> survey.hasLeader, surveyNanos);
      if (survey.hasLeader) {
        return;
      } else if (survey.hasStranger) {
        expected = new ExpectedIdentity<>(GIVEN);
        run.tally().outcome("drill: new identity");
      }
    }
    throw new InvariantViolation(Property.GROUP_IDENTITY, "a caller does not find its cluster");
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      run.violations().report(new InvariantViolation(Property.GROUP_IDENTITY, problem));
    }
  }

  private final class Survey {
    boolean hasStranger;
    boolean hasLeader;

    void ask(int address, List<NodeId> servers, ClientRequest.Action action) {
      ExpectedIdentity<Integer> asking = expected;
      boolean isTwin = servers.contains(TWIN);
      ClientRequest request =
          new ClientRequest(run.group(), 1_000, action, asking.addTo(Fields.NONE, address));
      (isTwin ? twinNetwork : world.network())
          .request(random, servers, request.toBytes(), bytes -> {
            if (bytes != null) {
              ClientResponse response = ClientResponse.fromBytes(bytes);
              Origin origin = asking.onResponse(address, request, response);
              if (isTwin) {
                checkTwin(action, origin, response);
              } else {
                require(
                    origin != Origin.STRANGER
                        || (isHealed && run.settings().has(RunFeature.RESTORE)),
                    "the servers of a group have named two identities");
              }
              count(origin, response);
            }
          });
    }

    private void checkTwin(ClientRequest.Action action, Origin origin, ClientResponse response) {
      require(origin != Origin.OWN, "a caller takes a second cluster for its own");
      require(
          response.outcome() == Outcome.TRY_AGAIN
              || (origin == Origin.NEW && action instanceof ClientRequest.Status),
          "a second cluster has handled a request that was not meant for it");
    }

    private void count(Origin origin, ClientResponse response) {
      if (origin == Origin.STRANGER) {
        hasStranger = true;
      } else if (origin == Origin.OWN && response.outcome() == Outcome.DONE) {
        hasLeader |= StatusFormat.read(response.content()).status().leader() != null;
      }
    }
  }
}
