// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.ReadRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.Announcement;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.internal.DiskOrigin;
import io.quorate.testing.invariant.LogImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Feeds inputs to the cores of a cluster and carries out their effects, one step at a time.
 *
 * <p>The work of disks and state machines completes before anything else happens. Late work
 * completes after the next message or timer, or at the end of the command.
 */
public final class Driver {
  private static final int MAX_MESSAGES = 100_000;

  /** Stops reads, writes and timers that follow each other forever without any message. */
  private static final int MAX_STEPS = 10 * MAX_MESSAGES;

  private final Cluster cluster;
  private final ClusterObserver observer;
  private final ScenarioEffects effects;
  private final boolean late;
  private final Runnable afterStep;

  /** Number of messages and timers so far. Late work waits until this number has grown. */
  private long moment;

  private int messages;
  private int steps;

  /**
   * Creates a driver for all nodes of a cluster.
   *
   * @param late whether disks and state machines complete their work late
   * @param afterStep called after every step
   */
  public Driver(Cluster cluster, ClusterObserver observer, boolean late, Runnable afterStep) {
    this.cluster = cluster;
    this.observer = observer;
    this.effects = new ScenarioEffects(cluster, observer);
    this.late = late;
    this.afterStep = afterStep;
  }

  /** Starts a node: creates its core from its disk. */
  public void start(Node node) {
    if (!node.isCreated()) {
      node.create(cluster);
    }
    RaftCore core = node.start();
    observer.started(node);
    long previous = node.log().base().lastIncluded().index();
    for (LogEntry entry : node.log().entries()) {
      observer.appended(node, new EntryId(previous, node.log().termAt(previous)), entry);
      previous = entry.index();
    }
    step(node, core, List.of());
    settle();
  }

  /** Crashes a node, which loses its memory. */
  public void crash(Node node) {
    node.crash();
    cluster.network().crashed(node.id());
    afterStep.run();
  }

  /** Crashes a node, which loses its memory and its disk. */
  public void wipe(Node node, DiskOrigin next) {
    node.crash();
    cluster.network().crashed(node.id());
    node.wipe(next);
    observer.wiped(node);
    afterStep.run();
  }

  /** Forces a configuration on a stopped node and restarts the node with it. */
  public void resetConfiguration(Node node, List<NodeId> voters) {
    if (node.isUp()) {
      crash(node);
    }
    node.disk().force(node.id(), voters);
    start(node);
  }

  /** Tells a node that its disk has no room for further commands, or that it has room again. */
  public void fillDisk(Node node, boolean full) {
    feedAndSettle(node, new Input.DiskFull(full));
  }

  /** Feeds one input to a node and completes the work that follows from it. */
  public void feedAndSettle(Node node, Input input) {
    feed(node, input);
    settle();
  }

  /** Takes a snapshot of a node's state machine and tells the core. */
  void takeSnapshot(Node node) {
    feedAndSettle(node, effects.takeSnapshot(node));
  }

  /**
   * Delivers a message that the scenario made up. A paused node receives it later.
   *
   * @param snapshot the snapshot that the message transfers, or null
   */
  public void inject(Node node, Message message, @Nullable Snapshot snapshot) {
    SnapshotInFlight stream = message instanceof InstallSnapshot install && snapshot != null
        ? SnapshotInFlight.injected(install, snapshot)
        : null;
    MessageInFlight injected = new MessageInFlight(message, true, stream);
    if (node.isPaused()) {
      cluster.network().add(injected);
    } else {
      deliver(List.of(injected));
    }
  }

  /** Delivers a late copy of a message that a core has sent. */
  public void repeat(Message message) {
    deliver(List.of(new MessageInFlight(message, false, null)));
  }

  /**
   * Delivers messages in one moment. Each receiver reads all of its messages before it reacts. A
   * message is lost if its receiver is down.
   */
  void deliver(List<MessageInFlight> delivered) {
    messages += delivered.size();
    if (messages > MAX_MESSAGES) {
      throw new ScenarioFailure("more than " + MAX_MESSAGES + " messages in one command");
    }
    moment++;
    Map<Node, List<Input>> inputs = new LinkedHashMap<>();
    for (MessageInFlight message : delivered) {
      cluster.network().remove(message);
      Node node = cluster.find(message.message().to());
      if (node == null || !node.isUp()) {
        cluster.network().lose(message);
      } else {
        List<Input> own = inputs.computeIfAbsent(node, _ -> new ArrayList<>());
        if (message.message() instanceof AppendEntriesResponse answer) {
          announce(node, own);
          announce(cluster.node(answer.from()), own);
        }
        own.add(receive(node, message));
      }
    }
    inputs.forEach(this::feed);
    settle();
  }

  /**
   * Tells a leader that a real server is a witness, which its runtime repeats until it is known.
   */
  private static void announce(Node member, List<Input> toLeader) {
    if (member.setup().config().production && member.setup().config().witness) {
      toLeader.add(new Input.Announced(
          member.id(), new Announcement("", new TreeMap<>(), Member.EVERY_VERSION)));
    }
  }

  private Input receive(Node node, MessageInFlight received) {
    SnapshotInFlight stream = received.stream();
    if (stream != null) {
      stream.arrived();
      node.receive(stream.snapshot());
    }
    if (received.isInjected()) {
      observer.injected(node, received.message(), stream == null ? null : stream.snapshot());
    }
    return new Input.Received(received.message());
  }

  /** Fires a timer of a node. */
  void fire(Node node, Input input) {
    moment++;
    feed(node, input);
    if (input instanceof Input.TimePassed && node.untilDeadline() == 0) {
      throw new ScenarioFailure(node + " handled its timer but left the deadline in the past");
    }
    settle();
  }

  /** Completes the next write of a node's disk. */
  public void completeWrite(Node node) {
    feed(node, effects.completeWrite(node));
  }

  /** Completes the next piece of work of a node's state machine. */
  public void completeApply(Node node) {
    feed(node, effects.completeApply(node));
    List<ReadRequest> expired = node.requests().expiredReads(node.clock());
    if (!expired.isEmpty()) {
      feed(node, new Input.Reads(expired));
    }
  }

  /** Completes all work that is not held, even late work. Returns whether there was any. */
  boolean completeAll() {
    boolean any = false;
    while (completeOne(Long.MAX_VALUE)) {
      any = true;
    }
    return any;
  }

  /** Ends a command: completes late work and resets the limits. */
  public void endCommand() {
    completeAll();
    messages = 0;
    steps = 0;
  }

  /** Completes all work that is due, including work that follows from it. */
  private void settle() {
    long before = late ? moment : Long.MAX_VALUE;
    while (completeOne(before)) {
      // Each completion is a step, which may cause more work.
    }
  }

  /** Completes one piece of work that was requested before the given moment. */
  private boolean completeOne(long before) {
    SnapshotInFlight lost = cluster.network().nextLostSnapshot();
    if (lost != null) {
      Node sender = lost.waitingSender();
      if (sender != null) {
        feed(sender, lost.failure());
      }
      return true;
    }
    for (Node node : cluster.real()) {
      if (!node.replies().isEmpty()) {
        feed(node, node.replies().removeFirst().get());
        return true;
      }
      if (node.writes().isDue(before)) {
        completeWrite(node);
        return true;
      }
      if (node.applies().isDue(before)) {
        completeApply(node);
        return true;
      }
    }
    return false;
  }

  private void feed(Node node, Input input) {
    feed(node, List.of(input));
  }

  private void feed(Node node, List<Input> inputs) {
    RaftCore core = node.core();
    if (core != null) {
      step(node, core, inputs);
    }
  }

  private void step(Node node, RaftCore core, List<Input> inputs) {
    if (++steps > MAX_STEPS) {
      throw new ScenarioFailure("more than " + MAX_STEPS + " steps in one command");
    }
    for (Effect effect : run(node, core, inputs)) {
      effects.perform(node, effect, moment);
    }
    requireKnownLog(node, core.status());
    observer.stepped(node);
    if (core.status().role() == RaftRole.STOPPED && !cluster.mayStop(node)) {
      throw new ScenarioFailure(node + " stopped: " + core.status().stopReason());
    }
    afterStep.run();
  }

  private static List<Effect> run(Node node, RaftCore core, List<Input> inputs) {
    try {
      for (Input input : inputs) {
        core.step(node.clock(), input);
      }
      return core.flush(node.clock());
    } catch (RuntimeException | AssertionError | StackOverflowError e) {
      StackTraceElement[] trace = e.getStackTrace();
      throw new ScenarioFailure(
          node + " threw " + e + (trace.length == 0 ? "" : " at " + trace[0]) + " on " + inputs, e);
    }
  }

  /** Requires that the core's log is exactly the log that the core has asked to write. */
  private static void requireKnownLog(Node node, CoreStatus status) {
    LogImage log = node.log();
    boolean same =
        status.last().equals(log.last()) && status.base().equals(log.base().lastIncluded());
    if (!same && !node.isStopped()) {
      throw new ScenarioFailure(node + " has a log after " + status.base() + " up to "
          + status.last() + " but asked to write one after " + log.base().lastIncluded()
          + " up to " + log.last());
    }
  }
}
