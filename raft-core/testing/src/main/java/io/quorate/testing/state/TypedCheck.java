// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import io.quorate.Entry;
import io.quorate.testing.state.TypedProbe.Reply;
import io.quorate.text.SafeLogger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** The replays that show what a typed service meets only after a restart or an upgrade. */
final class TypedCheck<C, R> {
  static final String RESTORE =
      "A restore drops the transient fields, so rebuild in withSetup each one that a call reads.";

  private static final SafeLogger LOG = SafeLogger.limited(TypedCheck.class);

  /** Number of places at which the whole state is copied or compared. */
  private static final int MAX_PROBES = 200;

  private static final int MAX_VERSIONS = 8;
  private static final int MAX_TIMERS = 10;

  /** Number of equal answers after which a query counts as independent of clocks and chance. */
  private static final int REPEATS = 30;

  /** The exceptions of code that meets a null or a 0. Any other one may be intended. */
  private static final Set<Object> MISSED_DEFAULTS = Set.of(
      new Specimen.Thrown(NullPointerException.class.getName()),
      new Specimen.Thrown(ArithmeticException.class.getName()));

  private final Callable<Specimen<C, R>> specimens;
  private final StateComparison states;
  private final List<Entry<C>> entries;
  private final int step;

  TypedCheck(Callable<Specimen<C, R>> specimens, StateComparison states, List<Entry<C>> entries) {
    this.specimens = specimens;
    this.states = states;
    this.entries = entries;
    step = 1 + entries.size() / MAX_PROBES;
  }

  /**
   * Restores a replica again and again, and compares it with one that is never restored.
   *
   * @param queries the test's queries, by the index of the last command before them
   * @param period number of steps between two restores. Some mistakes need two commands to show.
   */
  void replayRestored(Map<Long, Set<Object>> queries, int period) throws Exception {
    Specimen<C, R> live = specimens.call();
    StateMachineCheck.awaitNextMillisecond();
    Specimen<C, R> twin = specimens.call();
    Specimen<C, R> restored = specimens.call();
    for (int i = 0; i < entries.size(); i++) {
      Entry<C> entry = entries.get(i);
      String name = StateMachineCheck.nameOf(entry);
      twin.apply(entry);
      states.requireEqualResults(
          live.apply(entry),
          restored.apply(entry),
          "a restored replica gives a different result for " + name,
          RESTORE);
      for (Object query : queries.getOrDefault(entry.index(), Set.of())) {
        compareAnswers(query, live, twin, restored);
      }
      if (i % (step * period) == 0 || i == entries.size() - 1) {
        states.requireEqualDigests(
            live.machine, restored.machine, "a restored replica differs after " + name, RESTORE);
        restored.restoreFrom(live);
        states.requireEqualResults(
            live.deadline(),
            restored.deadline(),
            "a restored replica has another next deadline",
            RESTORE);
      }
    }
    queries.values().stream()
        .flatMap(Set::stream)
        .distinct()
        .limit(MAX_PROBES)
        .forEach(query -> compareAnswers(query, live, twin, restored));
    for (int i = 0; i < MAX_TIMERS && live.fireNextTimer() && restored.fireNextTimer(); i++) {
      states.requireEqualDigests(
          live.machine, restored.machine, "a restored replica differs after a timer", RESTORE);
    }
  }

  private void compareAnswers(
      Object query, Specimen<C, R> live, Specimen<C, R> twin, Specimen<C, R> restored) {
    Reply first = live.probe().answer(query);
    Reply second = restored.probe().answer(query);
    if (first == null
        || second == null
        || first.equals(second)
        || !IntStream.range(0, REPEATS)
            .allMatch(_ -> Objects.equals(first, twin.probe().answer(query)))) {
      return;
    }
    String problem = "a restored replica answers " + FieldComparison.textOf(query) + " with "
        + FieldComparison.textOf(second.json()) + " instead of "
        + FieldComparison.textOf(first.json()) + ". " + RESTORE;
    if (first.content() != second.content()) {
      throw new AssertionError(problem);
    }
    LOG.warn("only in its order, {}", problem); // A caller may not care for the order of a list.
  }

  /** Replays the commands as the logs of the earlier versions would have them. */
  void replayEarlierVersions(int supported) throws Exception {
    for (int version = 1;
        version < supported;
        version = Math.max(version + 1, supported - MAX_VERSIONS)) {
      replayAt(version, specimens.call());
    }
  }

  @SuppressWarnings("unchecked") // The probe returns a command of the same service.
  private void replayAt(int version, Specimen<C, R> replica) throws Exception {
    TypedProbe probe = replica.probe();
    probe.requireVersion(version, "the empty state");
    for (int i = 0; i < entries.size(); i++) {
      Entry<C> entry = entries.get(i);
      C command = (C) probe.atVersion(entry.command(), version);
      if (command == null) {
        continue;
      }
      Entry<C> old = new Entry<>(entry.index(), entry.term(), entry.time(), command, version);
      Object outcome = replica.apply(old);
      // If the whole command throws too, a command that is left out has prepared its state.
      if (outcome instanceof Specimen.Thrown thrown
          && MISSED_DEFAULTS.contains(thrown)
          && !(replica.apply(entry) instanceof Specimen.Thrown)) {
        throw new AssertionError("at version " + version + ", " + StateMachineCheck.nameOf(old)
            + " throws a " + thrown.exception() + ". A field with @Since is null, 0 or false in old"
            + " logs and for old clients, and that must mean \"as before\".");
      } else if (i % step == 0) {
        probe.requireVersion(version, "the state after " + StateMachineCheck.nameOf(old));
      }
    }
    Specimen<C, R> restored = specimens.call();
    restored.restoreFrom(replica);
    restored.probe().requireVersion(version, "a restored state");
    for (int i = 0; i < MAX_TIMERS && replica.fireNextTimer(); i++) {
      probe.requireVersion(version, "the state after a timer");
    }
  }
}
