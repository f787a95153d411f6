// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.history;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The search for a possible order of the operations on one key. It is the algorithm of Wing and
 * Gong (1993): it places one operation after the other, and goes back when no operation is
 * possible. Following Lowe (2017), it remembers the configurations that it has tried.
 *
 * <p>An operation can be placed next if its call is before the first return in the list of events.
 * When an operation is placed, its call and its return leave the list. When the list is empty, the
 * search has succeeded.
 *
 * <p>Operations with an unknown outcome have no return and need not be placed. Their calls are in a
 * separate list. The search tries them last, because most of them had no visible effect.
 */
final class Search<S> {
  /**
   * The set of placed operations and the state after them. Two orders that lead to the same
   * configuration can continue in the same ways.
   *
   * @param settled number of operations that are placed without a gap, in the order of their
   *     returns
   * @param beyond placed operations after that gap
   * @param open placed operations without a return
   */
  private record Configuration<S>(int settled, BitSet beyond, BitSet open, S state) {}

  /**
   * A placed operation.
   *
   * @param before the state before the operation
   * @param isChoice whether another operation could have been placed here
   */
  private record Placed<S>(Event call, S before, boolean isChoice) {}

  private final SequentialModel<S> model;
  private final Object key;
  private final EventList events = new EventList();
  private final EventList openCalls = new EventList();

  private final BitSet placed = new BitSet();
  private final BitSet placedOpen = new BitSet();
  private final List<Placed<S>> order = new ArrayList<>();
  private S state;
  private long steps;
  private final Set<Configuration<S>> seen = new HashSet<>();

  private final List<Operation> longest = new ArrayList<>();
  private S stateAtLongest;
  private @Nullable Operation stuck;

  /** Number of operations at the start that {@link #longest} and {@link #order} share. */
  private int common;

  Search(SequentialModel<S> model, Object key, List<Operation> operations) {
    this.model = model;
    this.key = key;
    this.state = model.initialState();
    this.stateAtLongest = state;
    List<Event> all = new ArrayList<>();
    for (Operation operation : operations) {
      boolean isRead = model.isReadOnly(operation.input(), operation.outcome());
      Event call = Event.callOf(operation, isRead);
      all.add(call);
      if (call.end != null) {
        all.add(call.end);
      }
    }
    // At the same time, calls come before returns, because such operations are concurrent.
    all.sort(Comparator.comparingLong(Event::time).thenComparing(event -> !event.isCall));
    link(all);
  }

  private void link(List<Event> all) {
    Map<Object, Event> newestByInput = new HashMap<>();
    int returns = 0;
    int opens = 0;
    for (int order = 0; order < all.size(); order++) {
      Event event = all.get(order);
      event.order = order;
      if (event.isOpenCall()) {
        event.number = opens++;
        event.twin = newestByInput.put(event.operation.input(), event);
        openCalls.add(event);
      } else {
        event.number = event.isCall ? -1 : returns++;
        events.add(event);
      }
    }
  }

  Verdict run(long maxSteps) {
    placeReads();
    Event candidate = events.first;
    while (events.first != null) {
      if (steps >= maxSteps) {
        return new Verdict.Undecided(key, steps);
      } else if (candidate != null) {
        candidate = place(candidate) ? events.first : after(candidate);
      } else {
        noteDeadEnd();
        Event last = takeBackChoice();
        if (last == null) {
          return notLinearizable();
        }
        candidate = after(last);
      }
    }
    return new Verdict.Linearizable(steps);
  }

  /** Returns the candidate to try after this one, or null if there is none. */
  private @Nullable Event after(Event candidate) {
    Event next = candidate.next;
    if (!candidate.isOpenCall() && next != null && next.isCall) {
      return next;
    }
    if (!candidate.isOpenCall()) {
      next = openCalls.first;
    }
    // Of several equal operations, it is enough to try the one that started first.
    while (next != null && next.twin != null && !placedOpen.get(next.twin.number)) {
      next = next.next;
    }
    return next != null && next.order < firstReturn().order ? next : null;
  }

  private Event firstReturn() {
    Event event = Objects.requireNonNull(events.first);
    while (event.isCall) {
      event = Objects.requireNonNull(event.next, "a call of known outcome has a return");
    }
    return event;
  }

  /** Places an operation if it is possible and leads to a new configuration. */
  private boolean place(Event call) {
    Optional<S> next = step(call);
    // An operation that changes nothing and need not be placed is skipped.
    if (next.isEmpty() || (call.isOpenCall() && next.get().equals(state))) {
      return false;
    }
    if (hidesOpenCall(call, next.get())) {
      return false;
    }
    mark(call, true);
    boolean isNew = seen.add(configuration(next.get()));
    mark(call, false);
    if (isNew) {
      add(new Placed<>(call, state, true), next.get());
      placeReads();
    }
    return isNew;
  }

  /**
   * Returns whether the last placed operation has an unknown outcome, and this one leads to the
   * same state without it. The search also tries the order without it, which can continue in every
   * way that this order can. Otherwise it would try each subset of the unknown writes of a
   * register.
   *
   * <p>This test does not count as a step. Otherwise the models that it cannot help would reach the
   * limit sooner.
   */
  private boolean hidesOpenCall(Event call, S after) {
    Placed<S> last = order.isEmpty() ? null : order.getLast();
    return last != null
        && last.call.isOpenCall()
        && model
            .step(last.before, call.operation.input(), call.operation.outcome())
            .filter(after::equals)
            .isPresent();
  }

  /**
   * Places all reads that are possible now. The search never needs to take them back alone: if a
   * later position is possible for such a read, this one is possible, too.
   */
  private void placeReads() {
    Event event = events.first;
    while (event != null && event.isCall) {
      Event next = event.next;
      if (event.isRead && step(event).isPresent()) {
        add(new Placed<>(event, state, false), state);
        next = next == event.end && next != null ? next.next : next;
      }
      event = next;
    }
  }

  private Optional<S> step(Event call) {
    steps++;
    return model.step(state, call.operation.input(), call.operation.outcome());
  }

  private void add(Placed<S> next, S after) {
    order.add(next);
    state = after;
    mark(next.call, true);
    if (next.call.end == null) {
      openCalls.remove(next.call);
    } else {
      events.remove(next.call);
      events.remove(next.call.end);
    }
  }

  /** Takes back the last choice and the reads after it. Returns null if there is no choice left. */
  private @Nullable Event takeBackChoice() {
    while (!order.isEmpty()) {
      Placed<S> last = order.removeLast();
      common = Math.min(common, order.size());
      state = last.before;
      mark(last.call, false);
      if (last.call.end == null) {
        openCalls.putBack(last.call);
      } else {
        events.putBack(last.call.end);
        events.putBack(last.call);
      }
      if (last.isChoice) {
        return last.call;
      }
    }
    return null;
  }

  private void mark(Event call, boolean isPlaced) {
    if (call.end == null) {
      placedOpen.set(call.number, isPlaced);
    } else {
      placed.set(call.end.number, isPlaced);
    }
  }

  private Configuration<S> configuration(S after) {
    int settled = placed.nextClearBit(0);
    BitSet beyond = placed.get(settled, placed.length());
    return new Configuration<>(settled, beyond, (BitSet) placedOpen.clone(), after);
  }

  /** Keeps the current order if it is the longest dead end so far. */
  private void noteDeadEnd() {
    if (stuck == null || order.size() > longest.size()) {
      // Copies only the changed part. A full copy would take quadratic time for a long history.
      longest.subList(common, longest.size()).clear();
      order.subList(common, order.size()).forEach(done -> longest.add(done.call.operation));
      common = longest.size();
      stateAtLongest = state;
      stuck = firstReturn().operation;
    }
  }

  private Verdict notLinearizable() {
    return new Verdict.NotLinearizable(
        key, longest, String.valueOf(stateAtLongest), Objects.requireNonNull(stuck));
  }
}
