// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.StateMachine;
import io.quorate.rehearsal.SnapshotComparison.Likeness;
import io.quorate.rehearsal.data.StateFile;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Outcome;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.RunningRelease;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/** One pass through the history, which compares the releases until they differ. */
final class Replay {
  private static final String BY_DIGESTS = "the digests differ after this entry.";
  private static final String BY_SNAPSHOTS = "the snapshots have different states after this"
      + " entry. Either a snapshot lacks a part of the state, or apply() is the cause.";
  private static final String ACCEPTANCE = "To change it on purpose, raise digestVersion in"
      + " RaftConfig, and rehearse with acceptNewDigest() or --accept-new-digest.";

  private final ReleasePair releasePair;
  private final Results results;
  private final boolean comparesDigests;
  private final SnapshotComparison snapshots;
  private final List<RestoredTwin> twins;
  private final ReencodingCheck reencoding;
  private final StrictFailures strictFailures;
  private final DigestPace pace = new DigestPace();
  private final Set<RunningRelease> withDigests = new HashSet<>();
  private final Set<RunningRelease> withoutSnapshots = new HashSet<>();

  /** The last index at which the states were found equal. */
  private long equalIndex;

  /** The number of commands up to that index, and the largest one between two such indexes. */
  private long equalCommands;

  private long widestGap;

  private boolean hadEqualDigests;
  private int unknownCheckpoints;
  private long commands;
  private long failedInBoth;
  private long opaqueResults;

  Replay(ReleasePair releasePair, Results results, boolean comparesDigests) {
    this.releasePair = releasePair;
    this.results = results;
    this.comparesDigests = comparesDigests;
    this.snapshots = new SnapshotComparison(releasePair, releasePair::place);
    this.twins = RestoredTwin.all(releasePair);
    this.reencoding = new ReencodingCheck(releasePair, results);
    this.strictFailures = new StrictFailures(releasePair.next, results);
  }

  /**
   * Compares the entries between the first and the last checkpoint. Returns the first difference,
   * or null with both releases at the last checkpoint.
   *
   * @param budget time for further checkpoints between the given ones
   */
  @Nullable
  RehearsalProblem run(long[] checkpoints, Duration budget, DoubleConsumer progress)
      throws IOException {
    long start = checkpoints[0];
    long end = checkpoints[checkpoints.length - 1];
    releasePair.rewind();
    releasePair.advance(start);
    equalIndex = start;
    CheckpointPace further = new CheckpointPace(start, end, budget);
    RehearsalProblem difference = null;
    for (int i = 0; i < checkpoints.length && difference == null; i++) {
      long due = checkpoints[i];
      while (difference == null && releasePair.place().index() < due) {
        long index = releasePair.place().index();
        long stop = withoutSnapshots.isEmpty() ? Math.min(due, further.nextAfter(index)) : due;
        difference = compare(releasePair.read(Math.min(stop, index + pace.batchSize())));
        if (difference == null) {
          results.onCompared(releasePair.place().index(), commands);
          progress.accept((double) (releasePair.place().index() - start) / (end - start));
        }
        if (difference == null && releasePair.place().index() == stop && stop < due) {
          long begin = System.nanoTime();
          difference = furtherCheckpoint();
          further.onMeasured(System.nanoTime() - begin);
        }
      }
      difference = difference == null ? checkpoint() : difference;
    }
    return difference == null
        ? null
        : TimerDivergenceCheck.explain(releasePair, difference, this::compareStates);
  }

  boolean hasOnlyFailures() {
    return commands > 0 && failedInBoth == commands;
  }

  /** Adds the difference, if there is one, and the earlier problems of restored snapshots. */
  void addProblems(@Nullable RehearsalProblem difference) throws IOException {
    if (difference != null) {
      boolean failsInBoth = difference.kind().equals(RehearsalProblem.FAILURE);
      results.add(failsInBoth ? difference : difference.and(releasePair.jdkAdvice()));
    }
    // What follows a difference of the releases is only its consequence.
    long limit = difference == null ? Long.MAX_VALUE : difference.index();
    for (RestoredTwin twin : twins) {
      RehearsalProblem problem = twin.problemBefore(limit);
      if (problem != null) {
        results.add(problem);
      }
    }
  }

  private @Nullable RehearsalProblem compare(List<LoggedCommand> batch) throws IOException {
    boolean[] digests = pace.choose(batch.size());
    ReleasePair.Played played = releasePair.play(batch, digests);
    pace.onMeasured(played.digestNanos());
    for (RestoredTwin twin : twins) {
      twin.follow(played);
    }
    reencoding.check(batch);
    for (int i = 0; i < batch.size(); i++) {
      long index = batch.get(i).index();
      Outcome old = played.old().get(i);
      Outcome next = played.next().get(i);
      commands += batch.get(i).reachesApply() ? 1 : 0;
      results.onCompared(index, commands);
      if (!old.agreesWith(next)) {
        RehearsalProblem problem = releasePair
            .problem(RehearsalProblem.RESULT, i, "the results differ.")
            .and(advice() + codecAdvice(releasePair.next, old, next));
        // The result may only show what an earlier entry has done to the state.
        return equalIndex == index - 1 ? problem : firstDifferentState(index - 1, problem);
      }
      if (old.hasFailed() && !batch.get(i).reachesApply()) {
        return releasePair.problem(RehearsalProblem.FAILURE, i, "a timer stops every server here.");
      }
      if (old.hasFailed() && index <= releasePair.history.appliedIndex()) {
        return releasePair.problem(
            RehearsalProblem.FAILURE,
            i,
            "both releases fail on a command that the cluster has applied. Check the group, the"
                + " state machine, the codec and the class path.");
      }
      if (old.kind() == Outcome.Kind.BROKEN) {
        return releasePair.problem(RehearsalProblem.FAILURE, i, "this command stops every server.");
      }
      strictFailures.check(batch.get(i), i, next);
      failedInBoth += old.hasFailed() ? 1 : 0;
      opaqueResults += next.kind() == Outcome.Kind.OPAQUE ? 1 : 0;
      if (digests[i] && canCompare(old.digest(), next.digest())) {
        if (old.digest() != next.digest()) {
          return firstDifferentState(
              index, releasePair.problem(RehearsalProblem.STATE, i, unrepeated()));
        }
        onEqualStates(index);
        hadEqualDigests = true;
      }
    }
    return null;
  }

  private void onEqualStates(long index) {
    equalIndex = index;
    widestGap = Math.max(widestGap, commands - equalCommands);
    equalCommands = commands;
  }

  /** A digest can be 0 by chance, so 0 means "none" only until a release has had another one. */
  boolean canCompare(long old, long next) {
    if (old != StateMachine.NO_DIGEST) {
      withDigests.add(releasePair.old);
    }
    if (next != StateMachine.NO_DIGEST) {
      withDigests.add(releasePair.next);
    }
    return usesDigests();
  }

  private Likeness compareStates() throws IOException {
    long old = releasePair.old.digest(Slot.MAIN);
    long next = releasePair.next.digest(Slot.MAIN);
    if (canCompare(old, next)) {
      return old == next ? Likeness.SAME : Likeness.DIFFERENT;
    }
    return snapshots.compare();
  }

  private boolean usesDigests() {
    return comparesDigests && withDigests.size() == 2;
  }

  /** Returns the first difference if the states differ at this checkpoint. */
  private @Nullable RehearsalProblem differenceAtCheckpoint() throws IOException {
    results.onCheckpoint();
    long index = releasePair.place().index();
    Likeness likeness = compareStates();
    if (likeness == Likeness.DIFFERENT) {
      return firstDifferentState(index, releasePair.problem(RehearsalProblem.STATE, unrepeated()));
    } else if (likeness == Likeness.SAME) {
      onEqualStates(index);
      hadEqualDigests |= usesDigests();
    } else {
      unknownCheckpoints++;
    }
    return null;
  }

  private @Nullable RehearsalProblem furtherCheckpoint() throws IOException {
    RehearsalProblem difference = differenceAtCheckpoint();
    if (difference == null) {
      for (RestoredTwin twin : twins) {
        twin.probe();
      }
    }
    return difference;
  }

  private @Nullable RehearsalProblem checkpoint() throws IOException {
    RehearsalProblem difference = differenceAtCheckpoint();
    if (difference != null) {
      return difference;
    }
    checkStoredSnapshot();
    for (RestoredTwin twin : twins) {
      if (!twin.renew()) {
        withoutSnapshots.add(twin.writer());
      }
    }
    return null;
  }

  private void checkStoredSnapshot() throws IOException {
    StateFile stored = releasePair.history.newestState();
    if (stored == null || stored.place().index() != releasePair.place().index()) {
      return;
    }
    Likeness likeness = snapshots.compareWith(stored);
    if (likeness == Likeness.UNKNOWN) {
      noteStoredSnapshot(
          "the snapshots of the new release do not show whether the states are equal");
    } else if (likeness == Likeness.DIFFERENT) {
      results.add(releasePair
          .problem(
              RehearsalProblem.SNAPSHOT,
              "the newest stored snapshot has another state than the replay has here, and the server"
                  + " starts from it. The release that wrote it has left out a part of the state, or"
                  + " has applied an earlier entry differently.")
          .and(snapshots.firstDifferenceFrom(stored)));
    }
  }

  private void noteStoredSnapshot(String reason) {
    results.note("The newest stored snapshot, at index " + releasePair.history.newestIndex()
        + ", was not compared with the replay, because " + reason + ".");
  }

  /** Returns the first entry up to an index after which the states differ, or else the fallback. */
  private RehearsalProblem firstDifferentState(long last, RehearsalProblem fallback)
      throws IOException {
    String fault = Bisection.find(releasePair, equalIndex, last, this::stateFault);
    if (fault == null) {
      return fallback;
    }
    String path = snapshots.firstDifference();
    // The exception of a restore often names the field or the constant that has come too early.
    String failure = releasePair.isTwice ? null : snapshots.rollbackFailure();
    if (failure != null) {
      String cause = "the old release cannot restore the state of the new one after this entry: "
          + failure + ".";
      return (path == null ? stateProblem(cause) : stateProblem(path).and(cause))
          .and(releasePair.keepAdvice());
    }
    Likeness likeness = fault.equals(BY_DIGESTS) ? snapshots.compare() : Likeness.DIFFERENT;
    if (likeness == Likeness.SAME && !releasePair.isTwice) {
      return releasePair
          .problem(
              RehearsalProblem.DIGEST,
              "the releases compute digest() differently, or their snapshots lack the part of the"
                  + " state that differs.")
          .and("Servers would stop at their replay, or be marked as diverged."
              + " Keep digest() as it was. " + ACCEPTANCE);
    } else if (likeness == Likeness.SAME) {
      return stateProblem(BY_DIGESTS + " The snapshots are equal, so they lack a part of the state,"
          + " or digest() uses something like the hashCode() of an enum.");
    }
    boolean mayBeDigest = likeness == Likeness.UNKNOWN && !hadEqualDigests && !releasePair.isTwice;
    return (path == null ? stateProblem(fault) : stateProblem(path).and(fault))
        .and(advice())
        .and(
            mayBeDigest
                ? "No snapshots show whether only digest() has changed. " + ACCEPTANCE
                : null);
  }

  private RehearsalProblem stateProblem(String cause) throws IOException {
    return releasePair.problem(RehearsalProblem.STATE, cause);
  }

  private @Nullable String stateFault() throws IOException {
    if (compareStates() != Likeness.DIFFERENT) {
      return null;
    }
    return usesDigests() ? BY_DIGESTS : BY_SNAPSHOTS;
  }

  private String unrepeated() {
    return "the states differ after this entry, and were equal at index " + equalIndex
        + ". A second replay did not repeat that, so the code is not deterministic.";
  }

  private String advice() {
    return releasePair.isTwice
        ? "The code is not deterministic: look for clocks, random numbers and the order of hash"
            + " tables."
        : releasePair.keepAdvice() + " If the code is unchanged, it is not deterministic.";
  }

  /** Returns the advice for two different results that were compared by their fields. */
  static String codecAdvice(RunningRelease release, Outcome one, Outcome other) {
    return one.hasFailed() || other.hasFailed() || release.hasResultCodec()
        ? ""
        : " If the difference is one that callers never see, such as a cache or a new private"
            + " field, name a codec for the results.";
  }

  /** Notes what could not be compared, and the sum of the strict checks. */
  void noteGaps(boolean isComplete) {
    strictFailures.noteCount();
    if (!comparesDigests) {
      results.note("The digests of the two releases were not compared, because a new digest() was"
          + " accepted. Raise digestVersion with this release.");
    }
    long newest = releasePair.history.newestIndex();
    if (newest > releasePair.history.lastIndexOf(releasePair.history.version())) {
      noteStoredSnapshot("it is ahead of the log. Copy the directory again");
    } else if (newest > 0 && releasePair.history.newestState() == null) {
      noteStoredSnapshot("the replay has no earlier state. Begin with an older backup");
    }
    if (!withoutSnapshots.isEmpty()) {
      results.note("Snapshots were not tested, because " + hasNone(withoutSnapshots) + ".");
    }
    Set<RunningRelease> withoutDigests = new HashSet<>(releasePair.both());
    withoutDigests.removeAll(withDigests);
    if (!withoutDigests.isEmpty() && isComplete) {
      results.note("Digests were not compared, because " + hasNone(withoutDigests) + ". A"
          + " difference that shows in no result and is gone at the next checkpoint remains"
          + " undetected.");
    }
    if (unknownCheckpoints > 0 && !hadEqualDigests) {
      results.note("The states could not be compared at " + unknownCheckpoints + " checkpoints,"
          + " because the snapshots are missing, or differ only as equal states can, for example"
          + " in their order." + (comparesDigests ? " Implement digest()." : ""));
    }
    long gap = Math.max(widestGap, commands - equalCommands);
    if (pace.hasSkipped() && hadEqualDigests && gap > 1) {
      results.note("digest() is slow, so the states were compared at least every " + gap
          + " commands, including the checkpoints, instead of after each one. Only a difference"
          + " that shows in no result and is gone at the next comparison remains undetected.");
    }
    if (opaqueResults > 0) {
      results.note("Parts of " + opaqueResults + " results could not be compared. Name a codec"
          + " for the results.");
    }
    if (failedInBoth > 0) {
      results.note("Both releases fail on " + failedInBoth + " commands at the end of the log,"
          + " which this server may not have applied.");
    }
  }

  private static String hasNone(Set<RunningRelease> releases) {
    return (releases.size() == 1 ? releases.iterator().next() : "the state machine") + " has none";
  }
}
