// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.model.Bytes;
import io.quorate.rehearsal.data.History;
import io.quorate.rehearsal.data.SyntheticSuffix;
import io.quorate.rehearsal.process.ReleaseFailure;
import io.quorate.rehearsal.process.RunningRelease;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Runs the new release in two JVMs as if its version had risen shortly before the end of the log.
 * No data has reached that code yet, and once some does, there is no rollback.
 */
final class VersionRaiseCheck {
  /** Entries at the end of the log that get the new version. */
  private static final int ENTRIES = 1000;

  /** A sample is repeated, because two JVMs can agree once by chance. */
  private static final int REPETITIONS = 8;

  private final ReleasePair releasePair;
  private final long[] checkpoints;

  /** Takes over the new release of a pair that has replayed the whole log. */
  VersionRaiseCheck(ReleasePair replayed, List<Bytes> samples) throws IOException {
    History history = replayed.history;
    int version = replayed.next.version();
    long end = history.lastIndexOf(version);
    long rise = Math.max(history.start().index(), end - ENTRIES);
    List<Bytes> commands = new ArrayList<>();
    for (int repetition = 0; repetition < REPETITIONS; repetition++) {
      commands.addAll(samples);
    }
    // Without digests, only later results show what a snapshot has lost.
    Set<Long> failed = Set.copyOf(history.failedIndexes());
    history.commandsIn(rise + 1, end).stream()
        .filter(command -> !failed.contains(command.index()))
        .forEach(command -> commands.add(command.bytes()));
    releasePair =
        replayed.newReleaseTwice(history.with(new SyntheticSuffix(rise, version, end, commands)));
    checkpoints = LongStream.of(rise, end, end + samples.size(), end + commands.size())
        .distinct()
        .toArray();
  }

  void run(Results results) throws IOException {
    Results own = new Results();
    try {
      Replay replay = new Replay(releasePair, own, /* comparesDigests= */ true);
      replay.addProblems(replay.run(checkpoints, Duration.ZERO, fraction -> {}));
      for (RunningRelease release : releasePair.both()) {
        ReleasePair.discardAll(release);
      }
    } catch (ReleasePair.NotRestored e) {
      own.add(releasePair.problem(RehearsalProblem.SNAPSHOT, e.getMessage() + "."));
    } catch (ReleaseFailure e) {
      own.add(releasePair.problem(e));
    }
    for (RehearsalProblem problem : own.problems()) {
      boolean isRaised = problem.version() == releasePair.next.version();
      results.add(isRaised ? problem.after("once the version has risen, ") : problem);
    }
  }
}
