// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.data.StateFile;
import io.quorate.rehearsal.driver.Outcome;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.RunningRelease;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A state machine that is restored from snapshots, and must then behave as the main one of its
 * release does.
 *
 * <p>A twin with the snapshots of its own release takes each further snapshot from itself. So what
 * an early snapshot has lost stays lost until a command shows it.
 */
final class RestoredTwin {
  private final ReleasePair releasePair;
  private final RunningRelease writer;
  private final RunningRelease reader;
  private final Slot slot;
  private boolean isRunning;

  /** The last checkpoint that the twin has passed. */
  private long goodIndex;

  /** The last index whose snapshot was restored without a fault, also by {@link #probe}. */
  private long probedIndex;

  private @Nullable RehearsalProblem problem;
  private boolean canNarrow;

  private RestoredTwin(ReleasePair releasePair, RunningRelease writer, RunningRelease reader) {
    this.releasePair = releasePair;
    this.writer = writer;
    this.reader = reader;
    this.slot = writer.equals(reader) ? Slot.OWN : Slot.FOREIGN;
  }

  /** Returns the twins, first those that can only blame their own release. */
  static List<RestoredTwin> all(ReleasePair releasePair) {
    RestoredTwin own = new RestoredTwin(releasePair, releasePair.next, releasePair.next);
    RestoredTwin forward = new RestoredTwin(releasePair, releasePair.old, releasePair.next);
    return releasePair.isTwice
        ? List.of(own, forward)
        : List.of(
            own,
            new RestoredTwin(releasePair, releasePair.old, releasePair.old),
            new RestoredTwin(releasePair, releasePair.next, releasePair.old),
            forward);
  }

  RunningRelease writer() {
    return writer;
  }

  /** Replaces the twin by a restored one. Returns false if the writer has no snapshots. */
  boolean renew() throws IOException {
    if (problem != null) {
      return true;
    }
    StateFile state =
        releasePair.snapshot(writer, isRunning && slot == Slot.OWN ? slot : Slot.MAIN, "twin");
    isRunning = false;
    if (state == null) {
      return false;
    }
    String fault = restore(slot, state);
    if (fault == null) {
      isRunning = true;
      goodIndex = releasePair.place().index();
      probedIndex = goodIndex;
    } else {
      fail(fault);
    }
    return true;
  }

  /**
   * Restores a snapshot of the present state beside the twin. The twin itself continues, because
   * some faults show only after several commands.
   */
  void probe() throws IOException {
    if (problem != null) {
      return;
    }
    String fault = presentFault();
    if (fault == null) {
      probedIndex = releasePair.place().index();
    } else {
      fail(fault);
    }
  }

  private @Nullable String presentFault() throws IOException {
    StateFile state = releasePair.snapshot(writer, Slot.MAIN, "twin");
    return state == null ? null : restore(Slot.SCRATCH, state);
  }

  private void fail(String fault) throws IOException {
    problem = releasePair.problem(RehearsalProblem.SNAPSHOT, fault);
    canNarrow = true;
    isRunning = false;
    reader.discard(slot);
  }

  private @Nullable String restore(Slot target, StateFile state) throws IOException {
    String failure = reader.restore(target, state);
    if (failure != null) {
      return reader + " cannot restore " + snapshot() + ": " + failure + "." + formatAdvice();
    }
    if (reader.digest(target) == reader.digest(Slot.MAIN)) {
      return null;
    }
    JsonDifference difference = JsonDifference.of(
        releasePair.snapshot(reader, Slot.MAIN, "expected"),
        releasePair.snapshot(reader, target, "restored"));
    return reader + " has another digest after it has restored " + snapshot()
        + (difference == null ? "." : ": " + difference.describe("without the restore", "with it"))
        + " A part of the state is lost, or digest() depends on more than the state."
        + formatAdvice();
  }

  private String snapshot() {
    return slot == Slot.OWN ? "its own snapshot" : "a snapshot of " + writer;
  }

  private String formatAdvice() {
    if (slot == Slot.OWN || releasePair.isTwice) {
      return "";
    }
    String repair = releasePair.next.traits().isTyped()
        ? releasePair.keepAdvice()
        : "Write a new format only when position.version() has risen.";
    return reader.equals(releasePair.old)
        ? " So there is no rollback. " + repair
        : " The new release must read the old format too.";
  }

  /** Applies the batch that the main state machines have just applied. */
  void follow(ReleasePair.Played played) throws IOException {
    if (!isRunning) {
      return;
    }
    List<Outcome> expected = reader.equals(releasePair.old) ? played.old() : played.next();
    List<Outcome> actual = reader.apply(slot).all();
    for (int i = 0; i < actual.size() && isRunning; i++) {
      boolean hasSameResult = actual.get(i).agreesWith(expected.get(i));
      if (!hasSameResult || actual.get(i).digest() != expected.get(i).digest()) {
        problem = releasePair.problem(
            RehearsalProblem.SNAPSHOT,
            i,
            reader + " has another " + (hasSameResult ? "digest" : "result")
                + " if it has restored " + snapshot() + " before, last at index " + goodIndex
                + ". A part of the state is missing from the snapshot, or is in a static field,"
                + " or apply() is not deterministic."
                + (hasSameResult ? "" : Replay.codecAdvice(reader, expected.get(i), actual.get(i))),
            releasePair.evidence(i, reader, reader, slot));
        isRunning = false;
      }
    }
  }

  /**
   * Returns the problem of this twin if it comes before this index, or null. It may rewind and
   * replay both releases to find the first entry whose snapshot has the problem.
   */
  @Nullable
  RehearsalProblem problemBefore(long index) throws IOException {
    if (problem == null || problem.index() >= index) {
      return null;
    }
    String fault = !canNarrow
        ? null
        : Bisection.find(releasePair, probedIndex, problem.index(), this::presentFault);
    RehearsalProblem first =
        fault == null ? problem : releasePair.problem(RehearsalProblem.SNAPSHOT, fault);
    return slot == Slot.OWN ? first : first.and(releasePair.jdkAdvice());
  }
}
