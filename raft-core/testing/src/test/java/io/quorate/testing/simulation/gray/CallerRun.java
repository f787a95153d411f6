// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.message.Message;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.testing.simulation.gray.CallerPlan.Event;
import io.quorate.testing.simulation.gray.GrayFault.Kind;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Plays a {@link CallerPlan}. */
final class CallerRun implements SimulatedNetwork.Observer {
  private final CallerPlan plan;
  private final Timeline timeline;
  private final GrayCluster cluster;
  private final long scale;

  private CallerRun(CallerPlan plan, Timeline timeline) {
    this.plan = plan;
    this.timeline = timeline;
    GrayPlan.Shape shape = new GrayPlan.Shape(3, 1, GrayPlan.Leaders.TOGETHER);
    GrayServer.Setup setup = GrayServer.Setup.of(plan.profile());
    cluster = new GrayCluster(
        plan.seed(),
        shape,
        plan.event() == Event.LATE_MEMBER ? setup.with(GrayServer.Keys.LATE) : setup,
        this);
    scale = CallerPlan.scaleOf(plan.profile()).toNanos();
  }

  static CallerHistory play(CallerPlan plan, Timeline timeline) {
    CallerRun run = new CallerRun(plan, timeline);
    List<CallerHistory> played = new ArrayList<>();
    SafeLogger.redirect(line -> timeline.add(run.now(), line), () -> played.add(run.playAll()));
    CallerHistory history = played.get(0);
    history.veteran().forEach(call -> timeline.add(call.at(), call.toString()));
    history.newcomer().forEach(call -> timeline.add(call.at(), "new caller: " + call));
    return history;
  }

  private CallerHistory playAll() {
    try (cluster;
        SimulatedCaller veteran = new SimulatedCaller(plan, cluster);
        SimulatedCaller newcomer = new SimulatedCaller(plan, cluster)) {
      startWith(veteran);
      long begin = now();
      timeline.add(begin, "*** the event begins");
      disturb(veteran, begin + plan.duration().toNanos());
      cluster.runFor(plan.duration().toNanos());
      List<NodeId> down =
          cluster.voters().stream().filter(id -> !cluster.server(id).answers()).toList();
      cluster.heal();
      // A restarted server takes calls while its replay has not reached the entry of the keys.
      plant(Kind.HUNG_MACHINE, down, now() + plan.duration().toNanos() / 2);
      timeline.add(now(), "*** the event ends");
      awaitHealth();
      cluster.runFor(scale + TimeUnit.SECONDS.toNanos(1));
      long recoveredAt = now();
      timeline.add(recoveredAt, "*** the new caller begins");
      newcomer.proceed();
      runJobs(veteran);
      return new CallerHistory(plan, begin, recoveredAt, veteran.finish(), newcomer.finish());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void startWith(SimulatedCaller caller) throws IOException {
    cluster.launch();
    if (plan.event() == Event.FIRST_START) {
      caller.proceed();
    } else if (plan.event() == Event.LATE_MEMBER) {
      plant(Kind.HUNG_LINK, List.of(Settings.server(3)), Long.MAX_VALUE);
      awaitCommand(entrance().node(0).propose(GrayServer.command(Long.BYTES, 0)));
      caller.proceed();
    } else {
      awaitHealth();
      cluster.placeLeaders();
      awaitHealth();
      caller.proceed();
      runJobs(caller);
    }
  }

  private void runJobs(SimulatedCaller caller) {
    int goal = caller.jobs() + 3;
    cluster.await("serve three jobs", () -> caller.jobs() >= goal);
  }

  private void disturb(SimulatedCaller caller, long until) {
    List<NodeId> own = List.of(plan.entrance().server());
    switch (plan.event()) {
      case FIRST_START, LATE_MEMBER -> {}
      case RESTART, RESTART_OF_ALL -> {
        plant(Kind.MISSING_SEED, plan.event() == Event.RESTART ? own : cluster.voters(), until);
        caller.loseServer(until);
      }
      case CUT -> {
        if (plan.entrance().isRemote()) {
          caller.loseServer(until);
        } else {
          plant(Kind.HUNG_LINK, own, until);
        }
      }
      case STALL -> plant(Kind.HUNG_MACHINE, cluster.voters(), until);
    }
  }

  private void plant(Kind kind, List<NodeId> servers, long until) {
    GrayFault fault = new GrayFault(kind, 0, GrayFault.Target.ALL, GrayFault.Direction.BOTH);
    servers.forEach(id -> cluster.server(id).plant(fault, until));
  }

  /** Waits until all servers are ready, and the caller's server takes each kind of command. */
  private void awaitHealth() {
    cluster.await("become ready", () -> cluster.probe().areAllReady());
    Bytes command = GrayServer.command(Long.BYTES, 0);
    awaitCommand(
        plan.profile().keyedPercent() > 0
            ? entrance().node(0).proposeOnce("at " + now(), command)
            : entrance().node(0).propose(command));
  }

  private void awaitCommand(CompletableFuture<?> outcome) {
    cluster.await("apply a command", outcome::isDone);
    outcome.join();
  }

  private GrayServer entrance() {
    return cluster.server(plan.entrance().server());
  }

  @Override
  public void sent(Message message) {
    timeline.add(now(), message);
  }

  private long now() {
    return cluster.time().now();
  }
}
