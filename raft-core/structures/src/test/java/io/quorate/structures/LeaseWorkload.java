// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Condition;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import io.quorate.testing.simulation.world.Resident;
import io.quorate.testing.simulation.world.ResidentHost;
import io.quorate.testing.simulation.world.ResidentProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One run with an application on each server and in some remote processes. The remote ones pause,
 * die and close at random. The clients of the plan change the keys to which all of them listen.
 */
final class LeaseWorkload implements Resident<Command, Result, StructuresMachine> {
  private static final int REMOTE_PROCESSES = 2;

  /** What the applications use. Registrations alone make a run much cheaper. */
  enum Scope {
    EVERYTHING,
    REGISTRATIONS
  }

  private final Scope scope;
  private final Codec<Command> codec;
  private final List<SimulatedApplication> embedded = new ArrayList<>();
  private final List<SimulatedApplication> remote = new ArrayList<>();
  private final Map<StructuresMachine, SimulatedServerClock> clocks = new HashMap<>();
  private final SplittableRandom rates = new SplittableRandom(1);
  private ResidentHost<Command, Result, StructuresMachine> host;
  private LeaseOracle oracle;
  private SplittableRandom random;

  LeaseWorkload(Codec<Command> codec, Scope scope) {
    this.scope = scope;
    this.codec = codec;
  }

  @Override
  public StructuresMachine stateMachine() {
    SimulatedServerClock clock =
        new SimulatedServerClock(1 + LeaseOracle.DRIFT * rates.nextDouble(), () -> host);
    StructuresMachine machine = new StructuresMachine(null, clock.observer(() -> oracle));
    clocks.put(machine, clock);
    return machine;
  }

  @Override
  public Codec<Command> codec() {
    return codec;
  }

  @Override
  public Command command(RandomGenerator drawn, long number) {
    return new Command.Write(
        new MapKey(SimulatedApplication.MAP, "k" + drawn.nextInt(SimulatedApplication.KEYS)),
        Condition.ALWAYS,
        drawn.nextInt(4) == 0 ? null : Bytes.utf8("v" + number),
        drawn.nextBoolean() ? drawn.nextInt(1, 5000) : 0,
        /* returnsPrevious= */ false,
        Command.NO_FENCE);
  }

  @Override
  public Object digest(StructuresMachine machine) {
    return machine.digest();
  }

  @Override
  public Optional<Bytes> answer(StructuresMachine machine, Bytes question) {
    return machine
        .answerIfChanged(Formats.WATCH.question().decode(question))
        .map(Formats.RESULTS::encode);
  }

  @Override
  public void begin(ResidentHost<Command, Result, StructuresMachine> world) {
    host = world;
    random = new SplittableRandom(~host.settings().seed());
    // The last 15 % of a lease must cover the margin of the clocks.
    long nanos = Math.max(7 * LeaseOracle.MARGIN_NANOS, 6 * host.settings().electionNanos());
    oracle = new LeaseOracle(host, Duration.ofMillis(nanos / 1_000_000));
    for (int i = 0; i < REMOTE_PROCESSES; i++) {
      disturbLater(startRemote());
    }
    long outage = OutageDrill.drawNanos(random, oracle);
    long room = host.settings().chaosNanos() - outage;
    if (room > 0 && random.nextInt(3) == 0) {
      host.after(random.nextLong(room), () -> OutageDrill.beginOutage(host, random, outage));
    }
  }

  @Override
  public void onServerStarted(ResidentProcess<Command, Result> process, StructuresMachine machine) {
    clocks.get(machine).start(process, oracle);
    embedded.add(start(process));
  }

  @Override
  public void drill() {
    List<SimulatedApplication> members =
        embedded.stream().filter(each -> host.isMember(each.home.process)).toList();
    List<String> orphans = Stream.concat(embedded.stream(), remote.stream())
        .filter(
            each -> !each.home.process.isAlive() || each.home.session.scope().isClosing())
        .flatMap(each -> each.registered.stream())
        .toList();
    new LeaseDrills(host, oracle, members, remote, orphans, this::startRemote).run(scope, random);
  }

  private SimulatedApplication startRemote() {
    remote.add(start(host.startRemote()));
    return remote.getLast();
  }

  private SimulatedApplication start(ResidentProcess<Command, Result> process) {
    SimulatedSession home = new SimulatedSession(host, process, oracle, random.nextLong());
    SimulatedApplication application = new SimulatedApplication(
        home,
        oracle,
        random.split(),
        this::isChaos,
        () -> remote.get(random.nextInt(remote.size())).home.structures);
    if (scope == Scope.EVERYTHING) {
      application.start();
    }
    application.startRegistrations();
    return application;
  }

  private void disturbLater(SimulatedApplication application) {
    long lease = oracle.lease.toNanos();
    host.after(random.nextLong(2 * lease), () -> {
      if (!isChaos()) {
        return;
      }
      ResidentProcess<Command, Result> process = application.home.process;
      switch (random.nextInt(4)) {
        case 0 -> process.kill();
        case 1 -> process.execute(application.home.structures::close);
        default -> {
          long end = host.now() + random.nextLong(2 * lease);
          process.pause(Math.min(end, host.settings().chaosNanos()));
          disturbLater(application);
          return;
        }
      }
      disturbLater(startRemote());
    });
  }

  private boolean isChaos() {
    return host.now() < host.settings().chaosNanos();
  }
}
