// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.message.Message;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.HardState;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.invariant.DurablePromises;
import io.quorate.testing.invariant.InvariantViolation;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.scenario.cluster.NumberedEntries;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The states of a cluster and the transitions between them.
 *
 * <p>A state is an array of numbers: the state of each server, the history for the invariants, the
 * used part of the bounds, and the messages in flight in ascending order. The order of sending does
 * not matter. Two cluster states are therefore equal if and only if their arrays are equal.
 */
final class StateSpace {
  /** Receives the transitions from a state. */
  interface Visitor {
    /**
     * Called for each transition.
     *
     * @param next the state after the transition
     */
    void visit(Transition transition, int[] next);
  }

  private final SearchBounds bounds;
  private final List<NodeId> ids;
  private final ServerSteps servers;
  private final Histories histories = new Histories();
  private final Interner<ServerEvent> events = new Interner<>();
  private final List<int[]> links = new ArrayList<>();
  private final int timeout;
  private final int heartbeat;
  private final int writeEnds;
  private final int restart;
  private final int[] proposals;
  private final int[] reads;
  private final int[] changes;
  private final int[] fresh;
  private @Nullable Transition violating;

  StateSpace(SearchBounds bounds) {
    this.bounds = bounds;
    this.ids = bounds.servers();
    this.servers = new ServerSteps(bounds.options(), this::number, histories::number);
    fresh = new int[ids.size()];
    timeout = number(new ServerEvent.Timeout());
    heartbeat = number(new ServerEvent.Heartbeat());
    writeEnds = number(new ServerEvent.WriteEnds());
    restart = number(new ServerEvent.Restart());
    proposals = new int[bounds.commands()];
    for (int i = 0; i < proposals.length; i++) {
      proposals[i] = number(new ServerEvent.Propose("c" + (i + 1)));
    }
    reads = new int[bounds.reads()];
    Arrays.setAll(reads, i -> number(new ServerEvent.Read(i + 1)));
    List<MembershipChange> asked = bounds.membershipChanges();
    changes = new int[asked.size()];
    for (int i = 0; i < changes.length; i++) {
      changes[i] = number(new ServerEvent.Change(asked.get(i)));
    }
  }

  /** Returns the number of an event. A message has the number of the event in which it arrives. */
  private int number(ServerEvent event) {
    int number = events.number(event);
    if (number == links.size()) {
      links.add(
          event instanceof ServerEvent.Receive received
              ? new int[] {
                ids.indexOf(received.message().from()),
                ids.indexOf(received.message().to())
              }
              : new int[0]);
    }
    return number;
  }

  ServerEvent event(int number) {
    return events.value(number);
  }

  /** Returns the message with the given number. */
  Message message(int number) {
    return ((ServerEvent.Receive) events.value(number)).message();
  }

  ServerSteps servers() {
    return servers;
  }

  /** Returns the state of one server in a state of the cluster. */
  ServerState server(int[] state, int server) {
    return servers.state(state[server]);
  }

  private int history() {
    return ids.size();
  }

  private int spent() {
    return ids.size() + 1;
  }

  private int firstMessage() {
    return ids.size() + 2;
  }

  /** Returns the initial state. */
  int[] first() {
    int[] state = new int[firstMessage()];
    state[history()] = histories.none();
    for (int i = 0; i < ids.size(); i++) {
      ServerSteps.Step step = servers.start(ids.get(i), disk(i));
      state[i] = step.next;
      state[history()] = historyAfter(state[history()], step);
    }
    System.arraycopy(state, 0, fresh, 0, fresh.length);
    if (bounds.elected()) {
      electFirst(state);
    }
    return state;
  }

  /** Lets n1 campaign, and delivers all messages in their order, as a scenario's "elect" does. */
  private void electFirst(int[] state) {
    Deque<Integer> due = new ArrayDeque<>(List.of(timeout));
    while (!due.isEmpty()) {
      int event = due.remove();
      int server = event == timeout ? 0 : links.get(event)[1];
      ServerSteps.Step step = servers.step(state[server], event(event), event, false);
      check(state, step);
      state[server] = step.next;
      state[history()] = historyAfter(state[history()], step);
      Arrays.stream(step.arrivals).forEach(due::add);
    }
  }

  private CheckedServer.DiskState disk(int server) {
    boolean member = server < bounds.members();
    LogImage log = new LogImage(
        SnapshotMetadata.bootstrap(member ? bounds.configuration() : ClusterConfiguration.EMPTY));
    log.append(NumberedEntries.entriesAfter(0, bounds.log(server)));
    long term = server < bounds.nodes() ? bounds.firstTerm() : 0;
    long diskId = member ? SearchBounds.DISK : Member.ANY_DISK;
    return new CheckedServer.DiskState(new HardState(term, null, 0, diskId), log);
  }

  /**
   * Visits all transitions from a state, always in the same order.
   *
   * @throws InvariantViolation if a transition violates a property; see {@link #violating}
   */
  void expand(int[] state, Visitor visitor) {
    for (int server = 0; server < ids.size(); server++) {
      ServerState at = servers.state(state[server]);
      if (!at.leads() && at.term() < bounds.terms() && mayCampaign(state, server)) {
        visitEvent(state, server, timeout, null, visitor);
      }
      if (at.writes() > 0) {
        visitEvent(state, server, writeEnds, null, visitor);
      }
      if (at.leads()) {
        visitLeaderEvents(state, server, visitor);
      }
      if (isLeft(state, Budget.READS)) {
        visitEvent(state, server, reads[Budget.READS.in(state[spent()])], Budget.READS, visitor);
      }
      visitEvent(state, server, restart, Budget.CRASHES, visitor);
    }
    for (int i = firstMessage(); i < state.length; i++) {
      if (i == firstMessage() || state[i] != state[i - 1]) {
        visitMessage(state, state[i], visitor);
      }
    }
  }

  private boolean mayCampaign(int[] state, int server) {
    return bounds.elected() ? server < 2 : server == 0 || !isFresh(state);
  }

  /**
   * Returns whether no server has campaigned yet and all voters started with equal logs. The first
   * candidate can then be n1 without loss of generality, because cores use names only for sorting.
   */
  private boolean isFresh(int[] state) {
    for (int server = 0; server < ids.size(); server++) {
      if (!bounds.log(server).isEmpty() || state[server] != fresh[server]) {
        return false;
      }
    }
    return true;
  }

  private void visitLeaderEvents(int[] state, int server, Visitor visitor) {
    int proposed = Budget.COMMANDS.in(state[spent()]);
    if (proposed < proposals.length) {
      visitEvent(state, server, proposals[proposed], Budget.COMMANDS, visitor);
    }
    visitEvent(state, server, heartbeat, Budget.HEARTBEATS, visitor);
    for (int change : changes) {
      visitEvent(state, server, change, Budget.CHANGES, visitor);
    }
  }

  private void visitEvent(
      int[] state, int server, int event, @Nullable Budget budget, Visitor visitor) {
    if (budget == null || isLeft(state, budget)) {
      step(new Transition(Transition.Kind.EVENT, server, event, false), state, budget, visitor);
    }
  }

  private void visitMessage(int[] state, int message, Visitor visitor) {
    int to = links.get(message)[1];
    step(new Transition(Transition.Kind.DELIVER, to, message, false), state, null, visitor);
    if (isLeft(state, Budget.DUPLICATES)) {
      step(
          new Transition(Transition.Kind.DUPLICATE, to, message, false),
          state,
          Budget.DUPLICATES,
          visitor);
    }
    if (isLeft(state, Budget.DROPS)) {
      int[] next = withoutMessage(state, message);
      next[spent()] = Budget.DROPS.spend(next[spent()]);
      visitor.visit(new Transition(Transition.Kind.DROP, to, message, false), next);
    }
  }

  private boolean isLeft(int[] state, Budget budget) {
    return budget.in(state[spent()]) < budget.limit(bounds);
  }

  /**
   * Visits a transition in which the writes complete at once. If possible, also visits the one in
   * which the writes wait.
   */
  private void step(Transition transition, int[] state, @Nullable Budget budget, Visitor visitor) {
    int from = state[transition.server()];
    step(
        transition,
        servers.step(from, event(transition.subject()), transition.subject(), false),
        state,
        budget,
        visitor);
    boolean free = servers.state(from).writes() == 0
        || (transition.subject() == writeEnds && servers.state(from).writes() == 1);
    if (free && transition.subject() != restart && isLeft(state, Budget.LATE_WRITES)) {
      ServerSteps.Step late =
          servers.step(from, event(transition.subject()), transition.subject(), true);
      if (late.violation != null || servers.state(late.next).writes() > 0) {
        Transition waiting =
            new Transition(transition.kind(), transition.server(), transition.subject(), true);
        step(waiting, late, state, budget, visitor);
      }
    }
  }

  private void step(
      Transition transition,
      ServerSteps.Step step,
      int[] state,
      @Nullable Budget budget,
      Visitor visitor) {
    try {
      boolean arrives = transition.kind() == Transition.Kind.DELIVER;
      if (transition.kind() == Transition.Kind.EVENT
          && step.next == state[transition.server()]
          && step.violation == null
          && step.sent.isEmpty()) {
        return; // nothing has happened
      }
      check(state, step);
      int[] next = arrives ? withoutMessage(state, transition.subject()) : state.clone();
      next[transition.server()] = step.next;
      next[history()] = historyAfter(state[history()], step);
      next[spent()] = budget == null ? next[spent()] : budget.spend(next[spent()]);
      next[spent()] = transition.late() ? Budget.LATE_WRITES.spend(next[spent()]) : next[spent()];
      for (int arrival : step.arrivals) {
        next = withMessage(next, arrival);
      }
      visitor.visit(transition, next);
    } catch (InvariantViolation e) {
      violating = transition;
      throw e;
    }
  }

  /** Returns the transition that violated a property. */
  @Nullable
  Transition violating() {
    return violating;
  }

  /** Returns the read that violated a property. */
  Optional<Observation.ReadAnswered> staleRead() {
    return histories.staleRead();
  }

  private void check(int[] state, ServerSteps.Step step) {
    if (step.violation != null) {
      historyAfter(state[history()], step); // an observation may have violated a property earlier
      throw step.violation;
    }
    for (int i = 0; i < step.arrivals.length; i++) {
      CheckedServer.DiskState disk = step.sent.get(i).disk();
      if (disk == null) {
        continue;
      }
      Message message = step.sent.get(i).message();
      ServerState receiver = servers.state(state[links.get(step.arrivals[i])[1]]);
      if (receiver.leads() && receiver.term() == message.term()) {
        new DurablePromises(disk.hardState(), disk.log(), receiver.memory()).check(message);
      }
    }
  }

  private int historyAfter(int history, ServerSteps.Step step) {
    int after = history;
    for (int observation : step.observations) {
      after = histories.after(after, observation);
    }
    return after;
  }

  private int[] withoutMessage(int[] state, int message) {
    int at = Arrays.binarySearch(state, firstMessage(), state.length, message);
    int[] less = Arrays.copyOf(state, state.length - 1);
    System.arraycopy(state, at + 1, less, at, state.length - at - 1);
    return less;
  }

  /** Adds a message in flight, unless its link is full. */
  private int[] withMessage(int[] state, int message) {
    int[] link = links.get(message);
    int onLink = 0;
    int at = state.length;
    for (int i = state.length - 1; i >= firstMessage(); i--) {
      int[] other = links.get(state[i]);
      onLink += other[0] == link[0] && other[1] == link[1] ? 1 : 0;
      at = state[i] > message ? i : at;
    }
    if (onLink >= bounds.messages()) {
      return state;
    }
    int[] more = Arrays.copyOf(state, state.length + 1);
    System.arraycopy(state, at, more, at + 1, state.length - at);
    more[at] = message;
    return more;
  }
}
