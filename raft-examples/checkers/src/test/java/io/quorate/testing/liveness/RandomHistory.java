// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import static java.util.stream.Collectors.joining;

import io.quorate.message.Message;
import io.quorate.message.types.CheckMessage;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.ClusterConfiguration;
import io.quorate.testing.scenario.cluster.MessageInFlight;
import io.quorate.testing.scenario.cluster.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Draws a history while it plays it, so that each step fits the state of the cluster. Each seed has
 * its own weights for the kinds of events, and leaves some kinds out.
 */
final class RandomHistory {
  private static final List<String> ELECTION =
      List.of("PreVote", "PreVoteResponse", "RequestVote", "RequestVoteResponse");

  private final SplittableRandom random;
  private final List<String> setup = new ArrayList<>();
  private final List<String> steps = new ArrayList<>();
  private final List<String> down = new ArrayList<>();

  /** The kinds of events, each as often as its weight says. */
  private final List<Runnable> events = new ArrayList<>();

  private final Play play;

  /**
   * A restarted voter waits for ever, so no end of the wait hides a fault while all servers run.
   */
  private final boolean waitsForAll;

  RandomHistory(long seed) {
    random = new SplittableRandom(seed);
    waitsForAll = seed % 4 == 0;
    // Without the wait, more of the interrupted elections of a history succeed.
    declareCluster(waitsForAll ? " restart-wait=3600s" : seed % 4 == 1 ? " restart-wait=0ms" : "");
    play = new Play(setup);
    weigh(16, this::moveMessages);
    weigh(12, () -> onLeader(this::exchange));
    weigh(14, () -> onLeader(this::change));
    weigh(10, () -> onRunning(this::elect));
    weigh(8, this::passTime);
    weigh(5, () -> onVictim(this::crash));
    weigh(5, () -> onVictim(this::cut));
    weigh(5, () -> repeat(message -> true));
    weigh(8, () -> onLeader(this::depose));
    weigh(2, () -> onLeader(this::isolate));
    weigh(4, () -> onVictim(this::slowDown));
    weigh(4, () -> onLeader(leader -> step("propose " + leader + " \"c" + steps.size() + "\"")));
    weigh(4, () -> on(node -> !node.isUp(), node -> step("restart " + node)));
    weigh(3, () -> step("deliver"));
    weigh(3, () -> step(Play.NOTICE));
    weigh(2, () -> step("heal"));
    weigh(2, () -> onRunning(this::compact));
    weigh(2, () -> onVictim(node -> step("read " + node + " r" + steps.size() + " lease")));
    weigh(2, () -> onLeader(leader -> step("transfer " + leader + "->" + pick(play.nodes()))));
    weigh(2, () -> onRunning(node -> step("forget-leader " + node)));
    weigh(1, () -> on(node -> true, this::wipe));
    weigh(10, () -> onLeader(this::leadAgain));
    weigh(6, () -> onRunning(this::read));
    weigh(6, () -> onRunning(this::repeatAround));
    weigh(6, () -> onLeader(this::split));
    events.add(this::passTime);
  }

  /** Returns the steps so far. */
  History history() {
    return new History(setup, steps, down);
  }

  /** Plays the history and its ending. */
  Verdict play() {
    try {
      step("elect n1");
      step("run " + pick(List.of(10, 300, 1500)) + "ms");
      for (int left = random.nextInt(2, pick(List.of(10, 30, 60))); left > 0; left--) {
        pick(events).run();
      }
      sometimes(() -> onLeader(oneIn(3) ? this::isolate : this::depose));
      sometimes(() -> onLeader(this::split));
      if (!waitsForAll) {
        chooseMinority();
      }
      return new Ending(play, down).judge();
    } catch (Play.Broken e) {
      return e.verdict;
    }
  }

  private void declareCluster(String restartWait) {
    int voters = pick(List.of(1, 1, 2, 2, 3, 3, 3, 3, 4, 5));
    int members = voters + random.nextInt(voters == 1 ? 1 : 0, 3);
    int all = members + random.nextInt(2);
    StringBuilder line = new StringBuilder("cluster " + names(1, voters, " "));
    line.append(" learners=").append(names(voters + 1, members, ","));
    line.append(" production=on seed=").append(random.nextInt(1, 1000));
    line.append(restartWait);
    line.append(oneIn(2) ? " lease=on" : "");
    line.append(oneIn(3) ? " quiescence=on" : "");
    line.append(oneIn(4) ? " max-batch=1" : "");
    line.append(oneIn(10) ? " autoleave=off" : "");
    boolean hasWitnesses = oneIn(3);
    boolean hasPriorities = oneIn(4);
    for (int n = 1; n <= all; n++) {
      line.append(hasWitnesses && n != voters && oneIn(2) ? " witness.n" + n + "=on" : "");
      line.append(hasPriorities && oneIn(2) ? " priority.n" + n + "=" + random.nextInt(1, 4) : "");
      line.append(n > 1 && oneIn(20) ? " copy-from.n" + n + "=n" + random.nextInt(1, n) : "");
    }
    setup.add(line.toString());
    if (all > members) {
      setup.add("node n" + all);
    }
  }

  private static String names(int first, int last, String separator) {
    return IntStream.rangeClosed(first, last).mapToObj(n -> "n" + n).collect(joining(separator));
  }

  private void weigh(int weight, Runnable event) {
    for (int left = weight * pick(List.of(0, 1, 1, 1, 3)); left > 0; left--) {
      events.add(event);
    }
  }

  private void moveMessages() {
    List<MessageInFlight> inFlight = play.cluster().network().inFlight();
    if (!inFlight.isEmpty()) {
      Message message = pick(inFlight).message();
      String verb = oneIn(3) ? pick(List.of("drop", "drop", "duplicate", "delay")) : "deliver";
      step(verb + " " + message.from() + "->" + message.to() + (oneIn(2) ? " count=1" : ""));
    }
  }

  /** Lets a leader exchange messages with one server or with all, often just until it commits. */
  private void exchange(Node leader) {
    Node other = pick(play.nodes());
    String name = other == leader || oneIn(4) ? "*" : other.toString();
    long until = oneIn(2) ? leader.commitIndex() + 1 : Long.MAX_VALUE;
    int turns = until == Long.MAX_VALUE ? random.nextInt(1, 5) : 4;
    for (int turn = 0; turn < turns && leader.commitIndex() < until; turn++) {
      step("deliver " + (turn % 2 == 0 ? leader + "->" + name : name + "->" + leader));
    }
  }

  /** Delivers an earlier message, which may have arrived before or may have been lost. */
  private void repeat(Predicate<Message> fits) {
    List<Message> sent = play.cluster().network().sent().stream()
        .filter(message -> !(message instanceof InstallSnapshot || message instanceof CheckMessage))
        .filter(fits)
        .toList();
    if (sent.isEmpty()) {
      return;
    }
    // Most messages are heartbeats, so the type is drawn first.
    Class<?> type = pick(sent.stream().map(Object::getClass).distinct().toList());
    List<Message> choice = sent.stream().filter(type::isInstance).toList();
    int place = random.nextInt(choice.size());
    Message late = choice.get(place);
    long nth = choice.subList(0, place + 1).stream()
        .filter(message -> message.from().equals(late.from()) && message.to().equals(late.to()))
        .count();
    step("repeat %s->%s type=%s nth=%d"
        .formatted(late.from(), late.to(), type.getSimpleName(), nth));
  }

  private void change(Node leader) {
    ClusterConfiguration now = leader.configuration();
    if (now.isJoint() && !now.autoLeave()) {
      step("change " + leader + " leave");
      return;
    }
    Map<String, String> parts = new TreeMap<>();
    List<Node> unnamed = new ArrayList<>(play.nodes());
    for (int left = pick(List.of(1, 1, 1, 1, 2, 2, 3)); left > 0 && !unnamed.isEmpty(); left--) {
      Node node = parts.isEmpty() && now.voters().size() > 1 && oneIn(3) ? leader : pick(unnamed);
      unnamed.remove(node);
      List<String> kinds = now.isVoter(node.id())
          ? List.of("remove", "demote")
          : now.isMember(node.id())
              ? List.of("promote", "promote", "promote", "remove")
              : List.of("add-learner", "add-voter");
      parts.merge(pick(kinds), node.toString(), (one, other) -> one + "," + other);
    }
    StringBuilder line = new StringBuilder("change " + leader);
    parts.forEach((kind, nodes) -> line.append(" " + kind + "=" + nodes));
    step(line + (oneIn(8) ? " joint=on" : "") + (oneIn(4) ? " checked" : ""));
  }

  /** Plays an election, and leaves the first entries of the winner in flight. */
  private void elect(Node node) {
    if (!oneIn(4)) {
      List.of("drop *->*", "advance 1000ms", "drop *->*").forEach(this::step);
    }
    step("timeout " + node);
    for (String type : ELECTION.subList(0, oneIn(5) ? random.nextInt(4) : 4)) {
      step(
          "deliver " + (type.endsWith("Response") ? "*->" + node : node + "->*") + " type=" + type);
    }
  }

  /** Lets a rival replace a leader in the middle of its work, and be interrupted itself. */
  private void depose(Node leader) {
    if (oneIn(3)) {
      step("run 10ms");
    }
    sometimes(() -> change(leader));
    sometimes(() -> exchange(leader));
    if (oneIn(2)) {
      step(pick(List.of("restart ", "step-down ")) + leader);
    }
    on(node -> node.isUp() && node != leader && node.configuration().isVoter(node.id()), rival -> {
      elect(rival);
      for (int left = random.nextInt(1, 3); left > 0; left--) {
        if (oneIn(2)) {
          change(rival);
        }
        exchange(rival);
      }
      sometimes(() -> crash(rival));
    });
  }

  /** Cuts the links of a leader one after the other. Each may still deliver an old message. */
  private void isolate(Node leader) {
    sometimes(() -> List.of("heal", "run 200ms").forEach(this::step));
    List<Node> linked = new ArrayList<>(play.nodes());
    linked.remove(leader);
    while (!linked.isEmpty()) {
      Node other = linked.remove(random.nextInt(linked.size()));
      step("block " + leader + "->" + other);
      step("block " + other + "->" + leader);
      sometimes(() ->
          repeat(message -> message.from().equals(leader.id()) && message.to().equals(other.id())));
      sometimes(() -> step("run " + random.nextInt(1, 1000) + "ms"));
    }
    sometimes(() -> step("run 1000ms"));
  }

  private void read(Node node) {
    step("read " + node + " r" + steps.size());
    sometimes(() -> step("deliver"));
  }

  /** Lets a leader restart and lead again, so that it uses the numbers of its rounds twice. */
  private void leadAgain(Node leader) {
    for (int left = random.nextInt(4); left > 0; left--) {
      step("read " + leader + " r" + steps.size());
      step("deliver");
    }
    step("restart " + leader);
    elect(leader);
    sometimes(() -> step("deliver"));
    sometimes(() -> repeatAround(leader));
  }

  /** Delivers earlier messages from and to a server, and often their answers. */
  private void repeatAround(Node node) {
    for (int left = random.nextInt(1, 6); left > 0; left--) {
      repeat(message -> message.from().equals(node.id()) || message.to().equals(node.id()));
    }
    sometimes(() -> step("deliver"));
  }

  /** Cuts a leader off, alone or with one other server, and lets the rest go on. */
  private void split(Node leader) {
    List<Node> inside = Stream.of(leader, pick(play.nodes())).distinct().toList();
    List<Node> outside = new ArrayList<>(play.nodes());
    outside.removeAll(inside);
    for (Node other : outside) {
      for (Node node : inside) {
        step("block " + node + "->" + other);
        step("block " + other + "->" + node);
      }
    }
    if (oneIn(2)) {
      // The others then elect a new leader before the old one steps down.
      outside.stream().filter(Node::isUp).forEach(other -> step("forget-leader " + other));
    }
    for (int left = random.nextInt(2, 8); left > 0; left--) {
      step("run 200ms");
    }
    sometimes(() -> repeatAround(leader));
    sometimes(() -> step("heal"));
  }

  private void passTime() {
    int millis = random.nextInt(1, pick(List.of(150, 800, 800, 2500)));
    step((oneIn(5) ? "advance " : "run ") + millis + "ms");
  }

  private void crash(Node node) {
    step("crash " + node);
    sometimes(() -> step("drop " + node + "->*"));
    if (oneIn(2)) {
      step("restart " + node);
    }
  }

  private void wipe(Node node) {
    step("wipe " + node + (oneIn(3) ? "" : " seeds=on"));
    step("restart " + node);
  }

  /** Cuts the links of a server to another one or to all, in one direction or in both. */
  private void cut(Node node) {
    Object other = oneIn(3) ? "*" : pick(play.nodes());
    int directions = random.nextInt(4);
    if (directions != 0) {
      step("block " + node + "->" + other);
    }
    if (directions != 1) {
      step("block " + other + "->" + node);
    }
  }

  private void slowDown(Node node) {
    step(pick(List.of(
            "disk %s hold",
            "disk %s hold",
            "disk %s hold",
            "disk %s release count=1",
            "disk %s auto",
            "disk %s full",
            "apply %s hold"))
        .formatted(node));
  }

  private void compact(Node node) {
    if (!Play.isWitness(node)) {
      step("snapshot " + node);
    }
    if (node.disk().snapshot() != null) {
      step("compact " + node + " upto=" + node.disk().snapshot().index());
    }
  }

  /** Chooses servers without which the committed voters keep a majority, often the last leader. */
  private void chooseMinority() {
    List<Node> running = new ArrayList<>(play.nodes());
    Node leader = Collections.max(
        running,
        Comparator.comparingLong(Node::term)
            .thenComparing(node -> node.id().equals(node.votedFor())));
    for (int left = random.nextInt(5), turn = 0; left > 0 && running.size() > 1; left--, turn++) {
      Node node = turn == 0 && !oneIn(3) ? leader : pick(running);
      List<Node> others = running.stream().filter(other -> other != node).toList();
      if (Excuse.haveMajority(others, play.committedConfiguration())) {
        running.remove(node);
        down.add(node.toString());
        if (node.isUp() && !oneIn(4)) {
          step("crash " + node);
          step("drop " + node + "->*");
        }
      }
    }
  }

  private void onLeader(Consumer<Node> event) {
    on(Play::leads, event);
  }

  private void onRunning(Consumer<Node> event) {
    on(Node::isUp, event);
  }

  private void onVictim(Consumer<Node> event) {
    on(oneIn(2) ? Play::leads : Node::isUp, event);
  }

  private void on(Predicate<Node> fits, Consumer<Node> event) {
    List<Node> nodes = play.nodes().stream().filter(fits).toList();
    if (!nodes.isEmpty()) {
      event.accept(pick(nodes));
    }
  }

  private void step(String step) {
    steps.add(step);
    play.step(step);
  }

  private void sometimes(Runnable event) {
    if (!oneIn(3)) {
      event.run();
    }
  }

  private boolean oneIn(int cases) {
    return random.nextInt(cases) == 0;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
