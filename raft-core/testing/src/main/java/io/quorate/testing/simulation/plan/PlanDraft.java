// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import io.quorate.testing.simulation.plan.Plan.Event;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/** A plan that is being drawn, with its random numbers. */
final class PlanDraft {
  /** One millisecond. All times and durations of a draft are in microseconds. */
  static final long MILLI = 1000;

  private SplittableRandom random;
  private final Settings settings;
  private final List<Event> events = new ArrayList<>();
  private final List<NodeId> servers = new ArrayList<>();
  private int joined;

  PlanDraft(SplittableRandom random, Settings settings) {
    this.random = random;
    this.settings = settings;
    servers.addAll(settings.firstVoters());
    joined = servers.size();
  }

  Plan plan() {
    List<Event> inOrder = new ArrayList<>(events);
    inOrder.sort(Comparator.comparingLong(Event::micros));
    return new Plan(settings, inOrder);
  }

  Settings settings() {
    return settings;
  }

  SplittableRandom random() {
    return random;
  }

  /** Draws all further events from other random numbers. */
  void continueWith(SplittableRandom others) {
    random = others;
  }

  void at(long micros, Action action) {
    events.add(new Event(Math.max(0, micros), action));
  }

  /** Adds an event that waits for a moment from this time on, and happens so long after it. */
  void atMoment(long micros, Moment moment, long afterMicros, Action action) {
    events.add(new Event(Math.max(0, micros), moment, afterMicros, action));
  }

  /** Returns a random time of the first phase, after the time reserved for a slow leader. */
  long anyTime() {
    long reserved = SlowLeaderScripts.reservedMillis(
        settings.features(), settings.electionMillis(), settings.requestMillis());
    return reserved * MILLI + random.nextLong((settings.chaosMillis() - reserved) * MILLI);
  }

  /** Returns the election timeout. */
  long timeout() {
    return settings.electionMillis() * MILLI;
  }

  /** Returns a random duration between a fraction of an election timeout and six of them. */
  long someDelay() {
    return chance(0.5) ? random.nextLong(timeout()) : random.nextLong(6 * timeout());
  }

  /** Returns a random duration that is mostly long enough to elect another leader. */
  long longDelay() {
    return 2 * timeout() + random.nextLong(3 * timeout());
  }

  /** Returns a random duration in which a few messages can travel. */
  long shortDelay() {
    return random.nextLong(3 * MILLI);
  }

  boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  /**
   * Returns how often something happens in this plan. Often this is 0.
   *
   * @param share share of the plans in which it happens at all
   */
  int times(double share, int most) {
    return chance(share) ? 1 + random.nextInt(most) : 0;
  }

  void repeat(int times, Runnable draw) {
    for (int i = 0; i < times; i++) {
      draw.run();
    }
  }

  /** Returns a random seed from which a command or a query is drawn. */
  long anySeed() {
    return random.nextLong(1 << 30);
  }

  NodeId anyServer() {
    return servers.get(random.nextInt(servers.size()));
  }

  /** Returns all servers, including those that join later. */
  List<NodeId> servers() {
    return List.copyOf(servers);
  }

  /** Returns a random subset of the servers. */
  List<NodeId> someServers() {
    List<NodeId> side = new ArrayList<>();
    for (NodeId server : servers) {
      if (random.nextBoolean()) {
        side.add(server);
      }
    }
    return side.isEmpty() ? List.of(anyServer()) : side;
  }

  /** Returns every second server. */
  List<NodeId> half() {
    List<NodeId> half = new ArrayList<>();
    for (int i = 0; i < servers.size(); i += 2) {
      half.add(servers.get(i));
    }
    return half;
  }

  /** Mends the network and restarts all servers that are down. */
  void repairAll(long time) {
    at(time, new Action.Mend());
    at(time, new Action.RestartAll());
    at(time, new Action.Weather(0, 0, 0, MILLI));
  }

  /** Adds a server that joins at this time. */
  NodeId join(long time) {
    joined++;
    NodeId server = Settings.server(joined);
    at(time, new Action.Join(server));
    servers.add(server);
    return server;
  }

  /** Returns the part of the unsynced bytes that survives a crash. Often this is all or nothing. */
  double keep() {
    return switch (random.nextInt(3)) {
      case 0 -> 0;
      case 1 -> 1;
      default -> random.nextDouble();
    };
  }

  /** Adds some proposals that are close to each other. */
  void burst(long time, int proposals, long within, NodeId to) {
    repeat(proposals, () -> at(time + random.nextLong(within), new Action.Propose(to, anySeed())));
  }

  /** Adds a command that only servers from this release on can apply. */
  void proposeNew(long time, int release) {
    NodeId to = chance(0.5) ? Action.LEADER : anyServer();
    at(time, new Action.ProposeNew(to, anySeed(), release));
  }

  /** Replaces a server by an empty one, then removes the old member and adds the new one. */
  void replace(NodeId server, long time) {
    at(time, new Action.Wipe(server));
    long removed = time + someDelay();
    at(removed, change().removed(server).build());
    at(removed + someDelay(), change().voter(server).build());
  }

  ChangeDraft change() {
    return new ChangeDraft();
  }

  /** Builds a membership change. */
  final class ChangeDraft {
    private final List<NodeId> voters = new ArrayList<>();
    private final List<NodeId> learners = new ArrayList<>();
    private final List<NodeId> promoted = new ArrayList<>();
    private final List<NodeId> demoted = new ArrayList<>();
    private final List<NodeId> removed = new ArrayList<>();
    private boolean joint = chance(0.3);
    private boolean catchUp = chance(0.7);

    ChangeDraft voter(NodeId server) {
      voters.add(server);
      return this;
    }

    ChangeDraft learner(NodeId server) {
      learners.add(server);
      return this;
    }

    ChangeDraft promoted(NodeId server) {
      promoted.add(server);
      return this;
    }

    ChangeDraft withoutCatchingUp() {
      catchUp = false;
      return this;
    }

    ChangeDraft joint() {
      joint = true;
      return this;
    }

    ChangeDraft demoted(NodeId server) {
      demoted.add(server);
      return this;
    }

    ChangeDraft removed(NodeId server) {
      removed.add(server);
      return this;
    }

    Action build() {
      return new Action.Change(
          List.copyOf(voters),
          List.copyOf(learners),
          List.copyOf(promoted),
          List.copyOf(demoted),
          List.copyOf(removed),
          joint,
          catchUp);
    }
  }
}
