// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.util.Objects.requireNonNull;

import io.quorate.StateMachine;
import io.quorate.rehearsal.data.StateFile;
import io.quorate.rehearsal.driver.Place;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.RunningRelease;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares the states of the two releases by their snapshots. Equal states can have different
 * bytes, so one release restores both snapshots and describes them in its own way.
 */
final class SnapshotComparison {
  /** The answers, from the weakest to the one that overrules all others. */
  enum Likeness {
    UNKNOWN,
    SAME,
    DIFFERENT
  }

  private static final int PIECE_BYTES = 1 << 16;

  private final ReleasePair releasePair;

  /** The last entry that the main state machines have applied. */
  private final Supplier<Place> place;

  SnapshotComparison(ReleasePair releasePair, Supplier<Place> place) {
    this.releasePair = releasePair;
    this.place = place;
  }

  Likeness compare() throws IOException {
    StateFile old = releasePair.snapshot(releasePair.old, Slot.MAIN, "old", place.get());
    StateFile next = releasePair.snapshot(releasePair.next, Slot.MAIN, "new", place.get());
    if (old == null || next == null) {
      return Likeness.UNKNOWN;
    }
    if (Files.mismatch(old.path(), next.path()) < 0) {
      return Likeness.SAME;
    }
    // Each release may overlook a part that only the other one keeps.
    Likeness ofNew = judge(releasePair.next, next, old);
    Likeness ofOld = judge(releasePair.old, old, next);
    for (RunningRelease release : releasePair.both()) {
      release.discard(Slot.SCRATCH);
    }
    return ofNew.compareTo(ofOld) > 0 ? ofNew : ofOld;
  }

  /** Compares the state of the new release with a snapshot that a server has stored here. */
  Likeness compareWith(StateFile stored) throws IOException {
    StateFile own = releasePair.snapshot(releasePair.next, Slot.MAIN, "new", place.get());
    Likeness likeness = own == null ? Likeness.UNKNOWN : judge(releasePair.next, own, stored);
    releasePair.next.discard(Slot.SCRATCH);
    return likeness;
  }

  /** Returns a sentence about the first path at which the two states differ, or null. */
  @Nullable
  String firstDifference() throws IOException {
    JsonDifference difference = JsonDifference.of(
        releasePair.snapshot(releasePair.old, Slot.MAIN, "old", place.get()),
        releasePair.snapshot(releasePair.next, Slot.MAIN, "new", place.get()));
    if (difference == null) {
      return null;
    }
    return releasePair.isTwice
        ? difference.describe("in one JVM", "in the other")
        : difference.describe("in the old release", "in the new one");
  }

  /** Like {@link #firstDifference()}, for the new release and a stored snapshot. */
  @Nullable
  String firstDifferenceFrom(StateFile stored) throws IOException {
    JsonDifference difference = JsonDifference.of(
        stored, releasePair.snapshot(releasePair.next, Slot.MAIN, "new", place.get()));
    return difference == null ? null : difference.describe("in the snapshot", "in the replay");
  }

  /** Returns why the old release cannot restore the present state of the new one, or null. */
  @Nullable
  String rollbackFailure() throws IOException {
    StateFile next = releasePair.snapshot(releasePair.next, Slot.MAIN, "new", place.get());
    return next == null ? null : releasePair.old.restore(Slot.SCRATCH, next);
  }

  private Likeness judge(RunningRelease judge, StateFile own, StateFile foreign)
      throws IOException {
    if (judge.restore(Slot.SCRATCH, foreign) != null) {
      return Likeness.UNKNOWN;
    }
    long foreignDigest = judge.digest(Slot.SCRATCH);
    StateFile foreignAgain =
        releasePair.snapshot(judge, Slot.SCRATCH, "foreign-again", place.get());
    if (foreignAgain == null || judge.restore(Slot.SCRATCH, own) != null) {
      return Likeness.UNKNOWN;
    }
    long ownDigest = judge.digest(Slot.SCRATCH);
    if (foreignDigest != StateMachine.NO_DIGEST || ownDigest != StateMachine.NO_DIGEST) {
      return foreignDigest == ownDigest || foreignDigest == judge.digest(Slot.MAIN)
          ? Likeness.SAME
          : Likeness.DIFFERENT;
    }
    Path ownAgain = rewrite(judge, "own-again");
    if (Files.mismatch(ownAgain, foreignAgain.path()) < 0) {
      return Likeness.SAME;
    }
    // The order of a hash table moves bytes, but does not change how often each one occurs.
    long[] counts = byteCounts(ownAgain);
    if (Arrays.equals(counts, byteCounts(foreignAgain.path()))
        || judge.restore(Slot.SCRATCH, own) != null) {
      return Likeness.UNKNOWN;
    }
    // A snapshot that contains the time, for example, differs even from itself.
    return Arrays.equals(counts, byteCounts(rewrite(judge, "own-again")))
        ? Likeness.DIFFERENT
        : Likeness.UNKNOWN;
  }

  private Path rewrite(RunningRelease judge, String name) throws IOException {
    return requireNonNull(releasePair.snapshot(judge, Slot.SCRATCH, name, place.get()))
        .path();
  }

  private static long[] byteCounts(Path file) throws IOException {
    long[] counts = new long[1 << Byte.SIZE];
    byte[] piece = new byte[PIECE_BYTES];
    try (InputStream in = Files.newInputStream(file)) {
      for (int read = in.read(piece); read >= 0; read = in.read(piece)) {
        for (int i = 0; i < read; i++) {
          counts[Byte.toUnsignedInt(piece[i])]++;
        }
      }
    }
    return counts;
  }
}
