// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.model.Bytes;
import io.quorate.rehearsal.RehearsalProblem.Evidence;
import io.quorate.rehearsal.data.StateFile;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.ReleaseFailure;
import io.quorate.rehearsal.process.RunningRelease;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleConsumer;
import java.util.stream.LongStream;

/**
 * The steps of a rehearsal, in their order.
 *
 * <p>Different digests are a problem unless the caller accepts them, because servers stop on them.
 * Snapshots tell whether the state or only {@code digest()} has changed. Equal states can have
 * different snapshots, so one release restores both snapshots, and compares its own digests, or
 * writes both again. If those bytes differ only in their order, the report says that it could not
 * compare. A test that is too slow for each entry runs at intervals, and further replays narrow the
 * range down.
 *
 * <p>Each entry earns an equal share of the time for checkpoints, so the end of the log is tested
 * as well as its beginning. Only the fixed checkpoints replace the restored state machines that
 * follow the replay, because some faults show only several commands after a restore. To tell a
 * timer from a command, one more replay gives the entry's time without its command.
 *
 * <p>The new version is tried on the end of the real log, and not only after it, because a repeated
 * command often has no effect. The old release takes no part in that: the new one may repair a
 * version that has never risen.
 */
record RehearsalRun(ReleasePair releasePair, Results results, Plan plan) {
  /**
   * The wishes of the caller.
   *
   * @param checkpointTime time for further checkpoints
   * @param needsCommands whether the data has a log, and so is expected to have commands
   */
  record Plan(
      int checkpoints,
      Duration checkpointTime,
      List<Bytes> samples,
      boolean comparesDigests,
      boolean needsCommands,
      DoubleConsumer progress) {}

  void run() throws IOException {
    try {
      if (releasePair.history.start().version() > weakest().version()) {
        addVersionProblem();
        return;
      }
      if (!survivesNewestSnapshot()) {
        return;
      }
      List<Bytes> samples = compare();
      if (results.problems().isEmpty()
          && releasePair.next.traits().hasRules()
          && releasePair.place().secret().isEmpty()) {
        new CurrentRulesCheck(releasePair, results).run(end());
      }
      if (results.problems().isEmpty()
          && releasePair.next.version() > releasePair.history.version()) {
        new VersionRaiseCheck(releasePair, samples).run(results);
      } else {
        for (RunningRelease release : releasePair.both()) {
          ReleasePair.discardAll(release);
        }
      }
    } catch (ReleasePair.NotRestored e) {
      results.add(releasePair.problem(RehearsalProblem.SNAPSHOT, e.getMessage() + "."));
    } catch (ReleaseFailure e) {
      RehearsalProblem failure = releasePair.problem(e);
      results.add(failure);
      compareBefore(failure.index());
    }
  }

  private RunningRelease weakest() {
    return releasePair.next.version() < releasePair.old.version()
        ? releasePair.next
        : releasePair.old;
  }

  private long end() {
    return releasePair.history.lastIndexOf(weakest().version());
  }

  /** Returns indexes at equal distances from the start, the last one, and a stored snapshot's. */
  private long[] checkpointsUpTo(long last) {
    long start = releasePair.history.start().index();
    long interval = Math.max(1, (last - start + plan.checkpoints() - 1) / plan.checkpoints());
    StateFile stored = releasePair.history.newestState();
    return LongStream.concat(
            LongStream.iterate(start, index -> index < last, index -> index + interval),
            LongStream.of(
                last, stored == null ? last : Math.min(last, stored.place().index())))
        .distinct()
        .sorted()
        .toArray();
  }

  /** Returns the samples of new commands that it has tried. */
  private List<Bytes> compare() throws IOException {
    List<Bytes> samples = List.of();
    Replay replay = new Replay(releasePair, results, plan.comparesDigests());
    RehearsalProblem difference =
        replay.run(checkpointsUpTo(end()), plan.checkpointTime(), plan.progress());
    if (difference == null && replay.hasOnlyFailures()) {
      difference = releasePair.problem(
          RehearsalProblem.FAILURE,
          "both releases fail on every command. Check the group, the state machine and the codec.");
    }
    replay.noteGaps(difference == null);
    if (difference == null && releasePair.history.version() > weakest().version()) {
      releasePair.read(end() + 1);
      addVersionProblem();
    } else if (difference == null) {
      requireCommands();
      samples = new NewCommandCheck(releasePair, replay, results).run(plan.samples());
      new RemovedCommandCheck(releasePair, results).run();
    }
    replay.addProblems(difference);
    return samples;
  }

  private void requireCommands() throws IOException {
    if (results.commands() > 0) {
      return;
    }
    if (plan.needsCommands()) {
      results.add(releasePair.problem(
          RehearsalProblem.NO_COMMANDS,
          "no command follows this first state, so none was compared. The log ends with it, or"
              + " before it if the copy has a newer snapshot than its log. Copy the directory"
              + " again after some commands, or begin with an older backup."));
    } else {
      results.note("No command was replayed, because a backup has none.");
    }
  }

  /**
   * Looks for the cause of a failure in the entries before it. Their outcomes were lost with the
   * batch, so new JVMs apply them again.
   */
  private void compareBefore(long failed) throws IOException {
    long compared = Math.max(results.lastIndex(), releasePair.history.start().index());
    if (failed - 1 <= compared || failed > end()) {
      return;
    }
    ReleasePair again = releasePair.restart();
    try {
      Replay replay = new Replay(again, results, plan.comparesDigests());
      replay.addProblems(replay.run(checkpointsUpTo(failed - 1), Duration.ZERO, fraction -> {}));
    } catch (ReleaseFailure e) {
      results.add(again.problem(e));
    }
  }

  /**
   * Tries the snapshot with which the new release would start on this server. Returns whether the
   * release can still answer.
   */
  private boolean survivesNewestSnapshot() throws IOException {
    StateFile newest = releasePair.history.newestState();
    if (newest == null || newest.place().version() > releasePair.next.version()) {
      return true;
    }
    try {
      String failure = releasePair.next.restore(Slot.SCRATCH, newest);
      if (failure != null) {
        addAt(
            newest,
            RehearsalProblem.SNAPSHOT,
            releasePair.next + " cannot restore the newest stored snapshot: " + failure + ".");
      }
      releasePair.next.discard(Slot.SCRATCH);
      return true;
    } catch (ReleaseFailure e) {
      addAt(newest, RehearsalProblem.FAILURE, String.valueOf(e.getMessage()));
      return false;
    }
  }

  private void addAt(StateFile newest, String kind, String reason) {
    results.add(new RehearsalProblem(
        kind, newest.place(), releasePair.history.newestTime(), reason, Evidence.NONE));
  }

  private void addVersionProblem() throws IOException {
    RunningRelease release = weakest();
    results.add(releasePair.problem(
        RehearsalProblem.VERSION,
        "the data has version " + releasePair.place().version() + " of the commands, but " + release
            + " supports only version " + release.version()
            + (release.equals(releasePair.old) && !releasePair.isTwice
                ? ", so the way back is closed"
                : "")
            + ". Nothing was compared from here on."));
  }
}
