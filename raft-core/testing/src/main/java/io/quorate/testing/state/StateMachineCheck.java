// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.state;

import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
import io.quorate.StateMachine.Capture;
import io.quorate.StatePosition;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A search for the usual bugs of a state machine. It replays the commands of a test on new state
 * machines, because the servers apply a command within the same millisecond, and write each capture
 * before the next command.
 */
public final class StateMachineCheck<C, R> {
  /** Number of commands around which snapshots are tried, because each costs the whole state. */
  private static final int PROBES_IN_MEMORY = 200;

  private static final int PROBES_ON_DISK = 8;

  private static final String DETERMINISM =
      "apply must not depend on a clock, random numbers, a static field or anything else outside the entry and the state; use Entry.time(), or context.time() in a typed command.";
  private static final String COMPLETENESS =
      "snapshot must write each field, and restore must read it.";
  static final String NO_STATE = " If this field is no part of the state, declare it transient.";
  private static final String COPYING =
      "snapshot must copy the state before it returns, because commands go on until writeTo.";

  private final Callable<? extends StateMachine<C, R>> machines;
  private final Codec<C> codec;
  private final StateComparison states;
  private final StateMachine<C, R> sample;

  /** The advice if a restored state differs. */
  private final String completeness;

  /**
   * Creates a check.
   *
   * @param machines creates empty state machines
   * @param sample the state machine of a server
   */
  public StateMachineCheck(
      Callable<? extends StateMachine<C, R>> machines, Codec<C> codec, StateMachine<C, R> sample) {
    this.machines = machines;
    this.codec = codec;
    this.states = new StateComparison(sample.getClass());
    this.sample = sample;
    completeness =
        JsonStateMachines.probeOf(sample).isPresent() ? TypedCheck.RESTORE : COMPLETENESS;
    states.lookForDigest(sample);
    if (isOnDisk(sample) && !states.hasDigest()) {
      note("the states are on disk, and have no digest()");
    }
  }

  /** Returns whether a state is not in the fields of its state machine. */
  public static boolean isOnDisk(StateMachine<?, ?> machine) {
    return StateComparison.isOnDisk(machine);
  }

  private Specimen<C, R> create() throws Exception {
    return new Specimen<>(machines.call(), codec);
  }

  /** Takes a snapshot of the last state, which shows more mistakes at once than an earlier one. */
  public void requireJsonSnapshot() throws IOException {
    if (JsonStateMachines.probeOf(sample).isPresent()) {
      bytesOf(requireNonNull(sample.snapshot()));
    }
  }

  /**
   * Applies the commands to two state machines at different times, and tries snapshots between
   * them.
   */
  public void replay(List<Entry<C>> entries) throws Exception {
    try (Specimen<C, R> original = create();
        Specimen<C, R> lagging = create()) {
      awaitNextMillisecond();
      try (Specimen<C, R> twin = create()) {
        states.calibrate(original.machine, twin.machine);
        List<Entry<C>> shuffled = new ArrayList<>(entries);
        Collections.shuffle(shuffled, new Random(1));
        Set<Long> probed = shuffled.stream()
            .limit(isOnDisk(original.machine) ? PROBES_ON_DISK : PROBES_IN_MEMORY)
            .map(Entry::index)
            .collect(Collectors.toSet());
        for (Entry<C> entry : entries) {
          if (probed.contains(entry.index())) {
            Object result = applyBesideSnapshots(entry, original, lagging);
            awaitNextMillisecond();
            applyToTwin(entry, result, twin);
            requireTwins(
                original,
                twin,
                Specimen.before(entry),
                "two replicas differ after " + nameOf(entry));
          } else {
            applyToTwin(entry, original.apply(entry), twin);
          }
        }
        if (probed.size() < entries.size()) {
          note("snapshots were tried at only " + probed.size() + " of " + entries.size()
              + " commands");
        }
        states.requireEqual(
            original.machine, twin.machine, "two replicas differ after the replay", DETERMINISM);
        fireNextTimer(original, twin);
      }
    }
  }

  /**
   * Gives the failed commands to only one of two state machines, because a restarted server leaves
   * them out. Ends at a command that is not refused again, as after the repair of a release.
   */
  public void replayFailed(List<Entry<C>> applied, List<Entry<C>> failed) throws Exception {
    if (failed.isEmpty()) {
      return;
    }
    try (Specimen<C, R> trying = create();
        Specimen<C, R> restarted = create()) {
      states.calibrate(restarted.machine, trying.machine);
      SuspectFields suspects = new SuspectFields(states, restarted.machine, trying.machine);
      int next = 0;
      for (Entry<C> entry : failed) {
        for (; next < applied.size() && applied.get(next).index() < entry.index(); next++) {
          applyToBoth(applied.get(next), trying, restarted, suspects);
        }
        requireEqualExceptScratch(
            restarted,
            trying,
            Specimen.before(entry),
            "two replicas differ before " + nameOf(entry),
            DETERMINISM,
            suspects);
        if (!trying.refuses(entry)) {
          suspects.note();
          return;
        }
        restarted.leaveOut(entry);
        requireEqualExceptScratch(
            restarted,
            trying,
            Specimen.after(entry),
            nameOf(entry) + " changes the state before it throws",
            "apply may throw only before it changes the state, because a restarted server leaves the command out.",
            suspects);
      }
      for (; next < applied.size() && !suspects.isEmpty(); next++) {
        applyToBoth(applied.get(next), trying, restarted, suspects);
      }
      if (!suspects.isEmpty() && !states.hasDigest()) {
        // Commands overwrite a scratch field, so it is equal once both have got the same ones.
        for (Specimen<C, R> each : List.of(trying, restarted)) {
          each.applyAll(applied);
        }
        try (Specimen<C, R> unused = create()) {
          suspects.requireErased(unused.machine);
        }
        for (Specimen<C, R> each : List.of(trying, restarted)) {
          each.applyAll(failed);
        }
        suspects.requireEqual(_ -> true);
      }
      suspects.note();
    }
  }

  /** Finds out which of these commands throw, and checks that they change nothing. */
  public void replayFailed(List<Entry<C>> entries) throws Exception {
    List<Entry<C>> applied = new ArrayList<>();
    List<Entry<C>> failed = new ArrayList<>();
    try (Specimen<C, R> specimen = create()) {
      for (Entry<C> entry : entries) {
        (specimen.apply(entry) instanceof Specimen.Thrown ? failed : applied).add(entry);
      }
    }
    replayFailed(applied, failed);
  }

  private void applyToBoth(
      Entry<C> entry, Specimen<C, R> trying, Specimen<C, R> restarted, SuspectFields suspects)
      throws Exception {
    try {
      applyToTwin(entry, trying.apply(entry), restarted);
    } catch (AssertionError differentResults) {
      throw suspects.explain(differentResults);
    }
  }

  /**
   * A failed command may leave anything in a field that neither snapshot nor digest contains.
   * Without both, only a later result can show that the field is a part of the state.
   */
  private void requireEqualExceptScratch(
      Specimen<C, R> one,
      Specimen<C, R> other,
      StatePosition position,
      String problem,
      String advice,
      SuspectFields suspects)
      throws Exception {
    if (states.differingField(one.machine, other.machine).isEmpty()
        || one.machine.digest() != other.machine.digest()) {
      states.requireEqual(one.machine, other.machine, problem, advice);
      return;
    }
    byte[] first = snapshotOf(one.machine, position);
    byte[] second = snapshotOf(other.machine, position);
    if (first == null || second == null) {
      suspects.addDifferences(problem, advice);
    } else if (!Arrays.equals(first, second)) {
      // Equal states can have different bytes, for example with the time of the snapshot.
      try (Specimen<C, R> fromFirst = create();
          Specimen<C, R> fromSecond = create()) {
        fromFirst.restore(first, position);
        fromSecond.restore(second, position);
        states.requireEqual(fromFirst.machine, fromSecond.machine, problem, advice);
      }
    }
  }

  /**
   * Replays the commands of a typed service with many restores, and at its earlier versions.
   *
   * @param queries the test's queries, by the index of the last command before them
   */
  public void replayTyped(List<Entry<C>> entries, Map<Long, Set<Object>> queries) throws Exception {
    if (JsonStateMachines.probeOf(sample).isPresent()) {
      TypedCheck<C, R> typed = new TypedCheck<>(this::create, states, entries);
      typed.replayRestored(queries, 1);
      typed.replayRestored(queries, 3);
      typed.replayEarlierVersions(sample.version());
    }
  }

  /** Applies the commands to two state machines in different seconds of the wall clock. */
  public void replayInNextSecond(List<Entry<C>> entries) throws Exception {
    try (Specimen<C, R> early = create();
        Specimen<C, R> late = create()) {
      states.calibrate(early.machine, late.machine);
      // A result may be a view of the state, so both must have reached the end for the comparison.
      List<@Nullable Object> first = early.applyAll(entries);
      awaitNext(1000);
      List<@Nullable Object> second = late.applyAll(entries);
      requireTwins(
          early,
          late,
          Specimen.after(entries.getLast()),
          "two replicas differ if they apply the commands a second apart");
      for (int i = 0; i < entries.size(); i++) {
        try {
          states.requireEqualResults(
              first.get(i),
              second.get(i),
              "a second later, a replica gives a different result for " + nameOf(entries.get(i)),
              DETERMINISM);
        } catch (RuntimeException _) {
          // A later command has invalidated this view. The first replay has compared it.
        }
      }
    }
  }

  private void applyToTwin(Entry<C> entry, @Nullable Object result, Specimen<C, R> twin)
      throws Exception {
    if (result instanceof Specimen.Thrown thrown) {
      note("apply throws a " + thrown.exception() + " only in the replay");
    }
    states.requireEqualResults(
        result,
        twin.apply(entry),
        "two replicas give different results for " + nameOf(entry),
        DETERMINISM);
  }

  private void fireNextTimer(Specimen<C, R> original, Specimen<C, R> twin) {
    if (!isOnDisk(original.machine) && original.fireNextTimer()) {
      awaitNextMillisecond();
      twin.fireNextTimer();
      states.requireEqual(
          original.machine,
          twin.machine,
          "two replicas differ after onTime",
          "onTime must depend only on its argument and the state.");
    }
  }

  /** A field that the digest lacks still belongs to the state if it changes the snapshot. */
  private void requireTwins(
      Specimen<C, R> one, Specimen<C, R> other, StatePosition position, String problem)
      throws IOException {
    var field = states.differingField(one.machine, other.machine);
    if (field.isPresent()
        && !Arrays.equals(snapshotOf(one.machine, position), snapshotOf(other.machine, position))
        && hasStableBytes(one, position)) {
      throw new AssertionError(problem + ": " + field.get() + ". " + DETERMINISM + NO_STATE);
    }
    states.requireEqual(one.machine, other.machine, problem, DETERMINISM);
  }

  /**
   * Applies a command while a capture waits, and also to a restored state. Returns its outcome.
   *
   * @param lagging has an earlier state, as a follower that gets a snapshot
   */
  private @Nullable Object applyBesideSnapshots(
      Entry<C> entry, Specimen<C, R> original, Specimen<C, R> lagging) throws Exception {
    StatePosition position = Specimen.before(entry);
    original.endBatch(position);
    byte[] prompt = snapshotOf(original.machine, position);
    if (prompt == null) {
      return original.apply(entry);
    }
    String snapshot = "a snapshot from before " + nameOf(entry);
    try (Specimen<C, R> restored = create();
        Capture waiting = requireNonNull(original.machine.snapshot(position))) {
      restored.restore(prompt, position);
      states.requireEqual(
          original.machine,
          restored.machine,
          "the state differs after the restore of " + snapshot,
          completeness);
      lagging.restore(prompt, position);
      states.requireEqual(
          restored.machine,
          lagging.machine,
          "the state differs if " + snapshot + " replaces an earlier state",
          "restore must first clear the old state.");
      Object result = original.apply(entry);
      requireUnchanged(waiting, prompt, restored, entry);
      states.requireEqualResults(
          result,
          restored.apply(entry),
          "a restored replica gives a different result for " + nameOf(entry),
          completeness + " Also, " + DETERMINISM);
      return result;
    }
  }

  private void requireUnchanged(
      Capture waiting, byte[] prompt, Specimen<C, R> restored, Entry<C> entry) throws Exception {
    String problem = "a capture differs if it is written after " + nameOf(entry);
    try {
      byte[] late = bytesOf(waiting);
      if (Arrays.equals(prompt, late)) {
        return;
      }
      // Equal states can have different bytes, for example with the time of the snapshot.
      try (Specimen<C, R> fromLate = create()) {
        fromLate.restore(late, Specimen.before(entry));
        var field = states.differingField(restored.machine, fromLate.machine);
        if (field.isPresent() && hasStableBytes(restored, Specimen.before(entry))) {
          throw new AssertionError(problem + ": " + field.get() + ". " + COPYING + NO_STATE);
        }
        states.requireEqual(restored.machine, fromLate.machine, problem, COPYING);
      }
    } catch (IOException | RuntimeException e) {
      throw new AssertionError(problem + ": " + e + ". " + COPYING, e);
    }
  }

  /** Restores the present state of a server into a new state machine, and compares the two. */
  public void restoreFrom(StateMachine<C, R> server, StatePosition position) throws Exception {
    byte[] snapshot = snapshotOf(server, position);
    if (snapshot == null) {
      note("the state machine takes no snapshots");
      return;
    }
    try (Specimen<C, R> restored = create()) {
      restored.restore(snapshot, position);
      states.requireEqual(
          server,
          restored.machine,
          "the state differs after the restore of a snapshot",
          completeness);
    }
  }

  /** Compares the state machines of two servers that have applied the same entries. */
  public void compare(StateMachine<C, R> one, StateMachine<C, R> other, String servers) {
    if (one.getClass() != other.getClass() && !states.hasDigest()) {
      note(servers + " run different classes, which have no digest()");
    }
    states.requireEqual(one, other, "the states of " + servers + " differ", DETERMINISM);
  }

  /** Adds a reason why something was not compared. */
  public void note(String notCompared) {
    states.note(notCompared);
  }

  public List<String> notes() {
    return states.notes();
  }

  private static byte @Nullable [] snapshotOf(StateMachine<?, ?> machine, StatePosition position)
      throws IOException {
    try (Capture capture = machine.snapshot(position)) {
      return capture == null ? null : bytesOf(capture);
    }
  }

  private static boolean hasStableBytes(Specimen<?, ?> specimen, StatePosition position)
      throws IOException {
    byte[] first = snapshotOf(specimen.machine, position);
    awaitNextMillisecond();
    return Arrays.equals(first, snapshotOf(specimen.machine, position));
  }

  private static byte[] bytesOf(Capture capture) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    capture.writeTo(out);
    return out.toByteArray();
  }

  static String nameOf(Entry<?> entry) {
    return "entry " + entry.index() + " (" + FieldComparison.textOf(entry.command()) + ")";
  }

  static void awaitNextMillisecond() {
    awaitNext(1);
  }

  /** Waits until a wall clock with this resolution shows another time. */
  private static void awaitNext(long unitMillis) {
    long now = System.currentTimeMillis() / unitMillis;
    while (System.currentTimeMillis() / unitMillis == now) {
      LockSupport.parkNanos(Math.min(unitMillis, 50) * 200_000);
    }
  }
}
