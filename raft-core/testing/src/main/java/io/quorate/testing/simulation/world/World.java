// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.world;

import io.quorate.StateMachine;
import io.quorate.message.Message;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.start.StartMode;
import io.quorate.testing.DurableWorkload;
import io.quorate.testing.Workload;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.Property;
import io.quorate.testing.simulation.client.Clients;
import io.quorate.testing.simulation.disk.SimulatedDisk;
import io.quorate.testing.simulation.machine.StateDirectories;
import io.quorate.testing.simulation.network.SimulatedNetwork;
import io.quorate.testing.simulation.oracle.ObservedServer;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.ActionText;
import io.quorate.testing.simulation.plan.Plan;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import io.quorate.testing.simulation.plan.VersionScripts;
import io.quorate.testing.simulation.run.Run;
import io.quorate.testing.simulation.run.Tally;
import io.quorate.testing.simulation.run.Trace;
import io.quorate.testing.simulation.store.StoreWorkload;
import io.quorate.testing.simulation.time.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The servers, network and clients of one run, in which the events of a plan happen on the caller's
 * thread. Methods that let time pass throw an {@link InvariantViolation} if a property does not
 * hold.
 */
public final class World<C, R, S extends StateMachine<C, R>> {
  /** A hundred times the steps of a normal run. */
  private static final long MAX_STEPS = 10_000_000;

  private final Plan plan;
  private final Workload<C, R, S> workload;
  private final Run run;
  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final WaitingEvents waitingEvents;
  private final List<Group<C, R, S>> groups;
  private final SimulatedServers<C, R, S> servers;
  private final MembershipChanges<C, R, S> changes;
  private final PlannedRequests<C, R, S> operations;
  private final Faults<C, R, S> faults;
  private final @Nullable StateDirectories directories;
  private final @Nullable ResidentHost<C, R, S> residents;
  private long steps;

  /** Prepares a run, which will add to the tally and write the trace. */
  public World(Plan plan, Workload<C, R, S> workload, Tally tally, Trace trace) {
    this.plan = plan;
    this.workload = workload;
    Settings settings = plan.settings();
    time = new VirtualTime();
    directories =
        workload instanceof DurableWorkload ? new StateDirectories(settings.seed()) : null;
    run = new Run(settings, time, tally, trace);
    waitingEvents = new WaitingEvents(this::performAtMoment);
    Map<NodeId, Server<C, R, S>> all = new TreeMap<>();
    groups = new ArrayList<>();
    groups.add(new Group<>(run, workload, directories, all, waitingEvents, this::isChanging));
    Function<GroupId, Group<C, R, S>> further = id -> new Group<>(
        run.of(id),
        workload,
        directories,
        all,
        new WaitingEvents((event, server) -> {}),
        () -> false);
    for (int i = 1; i <= settings.groups(); i++) {
      groups.add(further.apply(new GroupId(i)));
    }
    network = new SimulatedNetwork(time, settings.seed(), networkObserver());
    if (settings.has(RunFeature.OLD_FORMS)) {
      network.useOldForms(Settings.server(1 + Math.floorMod(settings.seed(), settings.voters())));
    }
    servers = new SimulatedServers<>(run, network, all, groups);
    changes = new MembershipChanges<>(
        servers, group().clients().requests(), diskLossBudget(), run.violations());
    operations = new PlannedRequests<>(
        settings,
        servers,
        groups,
        changes,
        network,
        new GroupLifecycle<>(settings, servers, groups, further));
    faults = new Faults<>(run, servers, network);
    residents =
        workload instanceof Resident<C, R, S> resident ? new ResidentHost<>(this, resident) : null;
  }

  private SimulatedNetwork.Observer networkObserver() {
    return new SimulatedNetwork.Observer() {
      @Override
      public void sent(Message message) {
        run.trace().sent(message);
        if (!message.group().equals(GroupId.OF_SERVER)) {
          groups.get((int) message.group().value()).sent(message);
        }
        if (run.trace().isRead()
            && (message instanceof SnapshotChunk || message instanceof SnapshotChunkResponse)) {
          // The trace of the cores does not contain these messages.
          run.trace().say(run.time().now(), message.toString());
        }
      }

      @Override
      public void disturbed(String how) {
        run.tally().fault(how);
      }
    };
  }

  private boolean isChanging() {
    return changes.areUnderWay();
  }

  /** Starts the first servers. */
  public void start() {
    ClusterConfiguration first = ClusterConfiguration.ofVoters(plan.settings().firstVoters());
    for (NodeId id : first.voters()) {
      servers.add(
          id,
          plan.settings().seeded() ? new StartMode.Seeds(first) : new StartMode.Bootstrap(first));
    }
    if (residents != null) {
      residents.begin();
    }
  }

  /** Lets the events of the plan happen. */
  public void runChaos() {
    schedule(plan.events());
    schedule(VersionScripts.draw(plan.settings(), neededVersion()));
    runFor(plan.settings().chaosNanos());
    waitingEvents.clear();
  }

  /** Checks all that the clients have seen. */
  public void checkHistories() {
    groups.forEach(group -> group.check(group.clients()::checkHistory));
    throwViolation();
  }

  private void schedule(List<Plan.Event> events) {
    for (Plan.Event event : events) {
      inChaos(TimeUnit.MICROSECONDS.toNanos(event.micros()), () -> begin(event));
    }
  }

  /** Returns the version at which the state machine under test sees its latest one. */
  private int neededVersion() {
    return servers.all().stream()
        .flatMap(server -> Stream.ofNullable(server.incarnation()))
        .mapToInt(incarnation -> incarnation.machine().hooks().neededClusterVersion())
        .max()
        .orElse(1);
  }

  /** Schedules an action if its time lies in the first phase. */
  private void inChaos(long nanos, Runnable action) {
    if (nanos < plan.settings().chaosNanos()) {
      time.at(nanos, action);
    }
  }

  /** Performs the action of an event, or lets the event wait for its moment. */
  private void begin(Plan.Event event) {
    if (event.moment() == null) {
      perform(event.action());
    } else {
      waitingEvents.add(event, event.moment());
    }
  }

  /** Performs an event whose moment has come for this server. */
  private void performAtMoment(Plan.Event event, NodeId server) {
    inChaos(time.now() + TimeUnit.MICROSECONDS.toNanos(event.afterMicros()), () -> {
      servers.setIt(server);
      perform(event.action());
      servers.setIt(null);
    });
  }

  private void perform(Action action) {
    boolean done = action instanceof Action.Fault fault
        ? faults.inject(fault)
        : operations.request((Action.Operation) action);
    if (run.trace().isRead()) {
      say((done ? "*** " : "(ignored) ") + action);
    }
    if (done && action instanceof Action.Operation operation) {
      run.tally().operation(operation);
    } else if (done && !SimulatedDisk.PENDING_FAULTS.contains(ActionText.kind(action))) {
      run.tally().fault(ActionText.kind(action));
    }
  }

  /** Lets this much time pass. */
  public void runFor(long nanos) {
    runUntil(() -> false, nanos);
  }

  /** Lets time pass until the condition holds. Returns false if it does not hold in time. */
  public boolean runUntil(BooleanSupplier condition, long nanos) {
    long limit = time.now() + nanos;
    while (!condition.getAsBoolean()) {
      boolean more = time.step(limit);
      throwViolation();
      if (!more) {
        return condition.getAsBoolean();
      }
      steps++;
      if (steps > MAX_STEPS) {
        throw new InvariantViolation(
            Property.RESOURCES, "the events do not end; the time is " + time.now() + " ns");
      }
    }
    return true;
  }

  private void throwViolation() {
    InvariantViolation violation = run.violations().get();
    if (violation != null) {
      throw violation;
    }
  }

  public void say(String what) {
    run.trace().say(time.now(), what);
  }

  /** Returns the virtual time since the beginning of the run, in nanoseconds. */
  public long now() {
    return time.now();
  }

  /** Takes a line that a server has logged. */
  public void logged(String line) {
    run.trace().logged(time.now(), line);
  }

  /** Describes the status of each server in a line, and adds the last lines that servers logged. */
  public String describe() {
    StringBuilder text = new StringBuilder();
    for (Group<C, R, S> group : groups) {
      for (ObservedServer server : group.oracle().servers()) {
        text.append("  ").append(groups.size() > 1 ? group.id() + ": " : "");
        text.append(server).append('\n');
      }
    }
    for (String line : run.trace().lastLogged()) {
      text.append("  ").append(line).append('\n');
    }
    return text.toString();
  }

  public Settings settings() {
    return plan.settings();
  }

  public Workload<C, R, S> workload() {
    return workload;
  }

  /**
   * Returns whether the commands are the simulation's own, which are small and never throw. Only
   * then may a drill expect a command to succeed, or limit the time or the space that it needs.
   */
  public boolean hasOwnCommands() {
    return workload instanceof StoreWorkload;
  }

  /** Returns the first group, which most events of a plan concern. */
  public Group<C, R, S> group() {
    return groups.get(0);
  }

  /** Returns all groups, also the deleted ones. */
  public List<Group<C, R, S>> groups() {
    return groups;
  }

  /** Returns the other groups on the same servers, without the deleted ones. */
  public List<Group<C, R, S>> furtherGroups() {
    return groups.stream().skip(1).filter(group -> !group.isDeleted()).toList();
  }

  public SimulatedNetwork network() {
    return network;
  }

  public SimulatedServers<C, R, S> servers() {
    return servers;
  }

  public Clients<C, R, S> clients() {
    return group().clients();
  }

  /** Returns the host of a workload with code of its own, or null for any other workload. */
  public @Nullable ResidentHost<C, R, S> residents() {
    return residents;
  }

  public DiskLossBudget diskLossBudget() {
    return group().diskLossBudget();
  }

  /** Counts the run, and closes the real files of the state machines, if they have any. */
  public void close() {
    long checks = groups.stream().mapToLong(group -> group.oracle().checks()).sum();
    run.tally().ran(time.now(), checks);
    if (directories != null) {
      directories.close();
    }
  }
}
