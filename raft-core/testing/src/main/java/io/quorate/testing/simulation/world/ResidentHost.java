// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.Applied;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.testing.Workload;
import io.quorate.testing.simulation.client.Clients;
import io.quorate.testing.simulation.client.RemoteClient;
import io.quorate.testing.simulation.machine.Incarnation;
import io.quorate.testing.simulation.machine.NumberedCommand;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.time.Clock;
import io.quorate.testing.simulation.time.SimulatedWorkers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The simulated world, as a {@link Resident} sees it. */
public final class ResidentHost<C, R, S extends StateMachine<C, R>> {
  /** The remote clients of a plan have lower numbers. */
  private static final int FIRST_CLIENT = 1000;

  private final World<C, R, S> world;
  private final Resident<C, R, S> resident;
  private final Run run;
  private final Map<NodeId, Incarnation<C, R, S>> lives = new HashMap<>();
  private int clients = FIRST_CLIENT;

  public ResidentHost(World<C, R, S> world, Resident<C, R, S> resident) {
    this.world = world;
    this.resident = resident;
    this.run = world.clients().run();
  }

  /** Returns the condition of {@link RemoteClient#RESIDENT_WATCH}. */
  public static <C, R, S extends StateMachine<C, R>> Function<Bytes, Optional<Bytes>> condition(
      Workload<C, R, S> workload, S machine) {
    return question -> ((Resident<C, R, S>) workload).answer(machine, question);
  }

  public void begin() {
    resident.begin(this);
    watchLives();
  }

  public void drill() {
    findNewLives(); // The cluster may have healed since the last look.
    resident.drill();
  }

  /** Returns the settings of the run. */
  public Settings settings() {
    return run.settings();
  }

  /** Returns the true time, in nanoseconds since the beginning of the run. */
  public long now() {
    return run.time().now();
  }

  /** Runs an action after a delay, outside all processes. An exception ends the run. */
  public void after(long nanos, Runnable action) {
    run.time().at(now() + nanos, action);
  }

  /** Lets time pass in a drill. Returns false if the condition does not hold in time. */
  public boolean runUntil(BooleanSupplier condition, long nanos) {
    return world.runUntil(condition, nanos);
  }

  /** Counts something that has happened, for the summary of the runs. */
  public void count(String outcome) {
    run.tally().outcome(outcome);
  }

  /** Returns the state machine of the leader, or null if there is no leader. */
  public @Nullable S leaderState() {
    Incarnation<C, R, S> leader = world.group().leader();
    return leader == null ? null : leader.machine().machine();
  }

  /** Returns whether a member stays down without having announced this version. */
  public boolean isVersionBlocked(int version) {
    Incarnation<C, R, S> leader = world.group().leader();
    if (leader == null) {
      return false;
    }
    ClusterConfiguration members = leader.node().status().configuration();
    return members.version() < version
        && settings().stayDown().stream()
            .anyMatch(id -> members.isMember(id) && members.member(id).version() < version);
  }

  /** Returns whether the server of this process believes that it leads. */
  public boolean leads(ResidentProcess<C, R> process) {
    Incarnation<C, R, S> incarnation = lives.get(NodeId.of(process.toString()));
    return incarnation != null && incarnation.node().status().role() == RaftRole.LEADER;
  }

  /** Returns whether this is the process of a server that is a member and runs. */
  public boolean isMember(ResidentProcess<C, R> process) {
    Incarnation<C, R, S> leader = world.group().leader();
    return leader != null
        && process.isAlive()
        && leader.node().status().configuration().members().stream()
            .anyMatch(id -> id.value().equals(process.toString()));
  }

  /** Returns by how many milliseconds a timer can have fired early so far, in true time. */
  public long largestGainMillis() {
    return world.group().times().largestGain();
  }

  /**
   * Returns whether the servers have disagreed about a command, and some have undone their state.
   */
  public boolean hasUndoneCommands() {
    return !run.oracle().failures().undone().isEmpty();
  }

  /** Injects a fault into each server. */
  public void injectEverywhere(Function<NodeId, Action.Fault> fault) {
    Faults<C, R, S> faults = new Faults<>(run, world.servers(), world.network());
    world.servers().all().forEach(server -> faults.inject(fault.apply(server.id())));
  }

  /** Starts a remote process. */
  public ResidentProcess<C, R> startRemote() {
    int number = clients++;
    RemoteClient<C, R> client = world.group().remoteClient(number, world.network());
    SplittableRandom random = new SplittableRandom(settings().seed() * 31 - number);
    SimulatedWorkers workers = new SimulatedWorkers(run.time(), new Clock(run.time()), random);
    client.use((drawn, request, responder) -> {
      if (workers.areAlive()) {
        route(drawn, request, responder);
      }
    });
    return new ResidentProcess<>(
        "remote " + (number - FIRST_CLIENT), run.time(), workers, new ResidentProcess.Access<>() {
          @Override
          public CompletableFuture<Applied<R>> propose(C command) {
            return submit(command, () -> true, numbered -> {
              world.clients().senders.onProposed(client, numbered.number(), command);
              return client.propose(numbered);
            });
          }

          @Override
          public CompletableFuture<Optional<Bytes>> read(Bytes question) {
            return watch(question, Duration.ofMillis(settings().requestMillis()));
          }

          @Override
          public CompletableFuture<Optional<Bytes>> watch(Bytes question, Duration timeout) {
            return client.watch(RemoteClient.RESIDENT_WATCH, question, timeout);
          }
        });
  }

  /** In a healed cluster, a client knows the members, and wastes no attempt on another server. */
  private void route(RandomGenerator random, Bytes request, Consumer<@Nullable Bytes> responder) {
    Incarnation<C, R, S> leader = world.group().leader();
    if (leader == null || now() < settings().chaosNanos()) {
      world.network().request(random, request, responder);
    } else {
      List<NodeId> members = List.copyOf(leader.node().status().configuration().members());
      world.network().request(random, members, request, responder);
    }
  }

  private void watchLives() {
    findNewLives();
    after(settings().electionNanos() / 4, this::watchLives);
  }

  private void findNewLives() {
    for (Server<C, R, S> server : world.servers().all()) {
      Incarnation<C, R, S> incarnation = server.incarnation();
      if (incarnation != null
          && !incarnation.isWitness()
          && !incarnation.equals(lives.put(server.id(), incarnation))) {
        resident.onServerStarted(embedded(incarnation), incarnation.machine().machine());
      }
    }
  }

  private ResidentProcess<C, R> embedded(Incarnation<C, R, S> incarnation) {
    S machine = incarnation.machine().machine();
    return new ResidentProcess<>(
        incarnation.node().id().value(),
        run.time(),
        incarnation.workers(),
        new ResidentProcess.Access<>() {
          @Override
          public CompletableFuture<Applied<R>> propose(C command) {
            return submit(command, incarnation.workers()::areAlive, numbered -> {
              world.clients().senders.onProposed(incarnation, numbered.number(), command);
              return incarnation.node().propose(numbered);
            });
          }

          @Override
          public CompletableFuture<Optional<Bytes>> read(Bytes question) {
            return incarnation.node().read(() -> resident.answer(machine, question));
          }

          @Override
          public CompletableFuture<Optional<Bytes>> watch(Bytes question, Duration timeout) {
            return incarnation.node().readWhen(() -> resident.answer(machine, question), timeout);
          }
        });
  }

  private CompletableFuture<Applied<R>> submit(
      C command,
      BooleanSupplier isAlive,
      Function<NumberedCommand<C>, CompletableFuture<Applied<R>>> proposer) {
    Clients<C, R, S>.Proposed proposed = world.clients().new Proposed(number -> command);
    CompletableFuture<Applied<R>> future =
        proposer.apply(new NumberedCommand<>(proposed.number, 0, command));
    CompletableFuture<?> _ = future.whenComplete((applied, failure) -> {
      if (isAlive.getAsBoolean()) {
        proposed.ended(applied, failure);
      }
    });
    return future;
  }
}
