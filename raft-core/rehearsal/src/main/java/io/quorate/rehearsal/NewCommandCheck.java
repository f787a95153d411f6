// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static java.util.stream.Collectors.toSet;

import io.quorate.model.Bytes;
import io.quorate.rehearsal.SnapshotComparison.Likeness;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Outcome;
import io.quorate.rehearsal.driver.Place;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.driver.Variant;
import io.quorate.text.Printable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Tries commands that the replay lacks: the samples of new ones, and those that have failed. */
final class NewCommandCheck {
  /**
   * A command for the test.
   *
   * @param novelty name of the variant for which it was made up, or empty if the caller gave it
   */
  private record Sample(Bytes command, String novelty) {}

  /** Largest number of failed commands that are tried again. */
  private static final int MAX_FAILED = 100;

  /**
   * Each command that stops the old release costs a replay, and perhaps the whole stall timeout.
   */
  private static final int MAX_RESTARTS = 5;

  private final ReleasePair releasePair;
  private final Replay replay;
  private final Results results;

  /** The name of what makes a new command wait for its version. */
  private final String guard;

  private Place place;
  private int restarts;

  /** Whether the states differ already, as they may if a command changes one before it fails. */
  private boolean haveDiverged;

  NewCommandCheck(ReleasePair releasePair, Replay replay, Results results) {
    this.releasePair = releasePair;
    this.replay = replay;
    this.results = results;
    this.guard = releasePair.next.traits().isTyped() ? "mark @Since" : "check of entry.version()";
    this.place = releasePair.place();
  }

  /** Returns the given samples, and those that the new release has made up. */
  List<Bytes> run(List<Bytes> given) throws IOException {
    List<Sample> samples = new ArrayList<>();
    given.forEach(command -> samples.add(new Sample(command, "")));
    List<String> untested = new ArrayList<>();
    for (Variant variant : newVariants()) {
      if (variant.sample().size() == 0) {
        untested.add(variant.name());
      } else {
        samples.add(new Sample(variant.sample(), variant.name()));
      }
    }
    List<Sample> refused = new ArrayList<>();
    for (Sample sample : samples) {
      if (isRefusedByBoth(sample)) {
        refused.add(sample);
      }
    }
    // A disagreement has left the releases with different states.
    if (results.problems().stream()
        .noneMatch(known -> known.index() > releasePair.place().index())) {
      retryFailed();
    }
    int latest = releasePair.next.version();
    if (latest > releasePair.old.version() && samples.isEmpty() && untested.isEmpty()) {
      results.note("No sample of a new command was given, so the " + guard + " for new"
          + " commands was not tested.");
    }
    place = place.withVersion(latest);
    for (Sample sample : refused) {
      if (!play(sample).next().get(0).hasFailed()) {
        continue;
      }
      if (sample.novelty().isEmpty()) {
        add(
            sample,
            "the new release fails on this sample also with its latest version, so the sample"
                + " proves nothing. Correct the sample, or raise version().");
      } else {
        untested.add(sample.novelty());
      }
    }
    if (!untested.isEmpty()) {
      results.note("The rehearsal could not make up a valid command with the new "
          + String.join(", ", untested)
          + ". Only a sample of yours tests its " + guard + ".");
    }
    return samples.stream().map(Sample::command).toList();
  }

  /** Returns the variants that only the new release has, without those that they contain. */
  private List<Variant> newVariants() throws IOException {
    Set<String> known = releasePair.old.variants().stream().map(Variant::name).collect(toSet());
    List<Variant> added = new ArrayList<>();
    for (Variant variant : releasePair.next.variants()) {
      if (!known.contains(variant.name())
          && added.stream().noneMatch(outer -> variant.name().startsWith(outer.name() + "."))) {
        added.add(variant);
      }
    }
    return added;
  }

  private boolean isRefusedByBoth(Sample sample) throws IOException {
    // A timer that the last command has set may be due, and is no effect of the sample.
    releasePair.play(List.of(LoggedCommand.timeOnly(place, releasePair.time())), new boolean[1]);
    long digest = releasePair.next.digest(Slot.MAIN);
    ReleasePair.Played played = play(sample);
    Outcome old = played.old().get(0);
    Outcome next = played.next().get(0);
    boolean isBroken = old.kind() == Outcome.Kind.BROKEN || next.kind() == Outcome.Kind.BROKEN;
    Likeness states = haveDiverged || isBroken || !old.agreesWith(next)
        ? Likeness.UNKNOWN
        : compareStates(old, next);
    haveDiverged |= isBroken || !old.agreesWith(next) || states == Likeness.DIFFERENT;
    if (isBroken) {
      add(
          sample,
          "this sample stops a server, with an Error or an exception that isFaultOfServer() names."
              + " Throw an IllegalArgumentException instead.");
    } else if (!old.agreesWith(next)) {
      add(
          sample,
          "the releases disagree on this sample, because the " + guard + " is missing."
              + " With it, the command fails until the version has risen. Without it, one early"
              + " command can stop all servers with the old release.");
    } else if (next.hasFailed() && next.digest() != digest) {
      add(
          sample,
          "the new release changes the state before it refuses this sample. The " + guard
              + " must come first.");
    } else if (next.hasFailed()) {
      return true;
    } else if (states == Likeness.DIFFERENT) {
      results.add(
          problem(
                  sample,
                  "the releases have the same result but different states after this sample, because"
                      + " the " + guard + " is missing.")
              .and(new SnapshotComparison(releasePair, () -> place).firstDifference())
              .and(
                  "Let apply() treat the command as the old release does until the version has risen."));
    } else if (states == Likeness.UNKNOWN) {
      results.note(
          "Both releases apply a sample, and their states could not be compared after it.");
    }
    return false;
  }

  private Likeness compareStates(Outcome old, Outcome next) throws IOException {
    if (replay.canCompare(old.digest(), next.digest())) {
      return old.digest() == next.digest() ? Likeness.SAME : Likeness.DIFFERENT;
    }
    return new SnapshotComparison(releasePair, () -> place).compare();
  }

  private ReleasePair.Played play(Sample sample) throws IOException {
    return releasePair.play(List.of(append(sample.command())), new boolean[] {true});
  }

  private LoggedCommand append(Bytes command) {
    place = place.next();
    return new LoggedCommand(place, releasePair.time(), command);
  }

  private void add(Sample sample, String reason) throws IOException {
    results.add(problem(sample, reason));
  }

  private RehearsalProblem problem(Sample sample, String reason) throws IOException {
    String origin = sample.novelty().isEmpty()
        ? ""
        : Printable.line(sample.novelty()) + " is new, so the rehearsal has made up a sample, and ";
    return releasePair.problem(RehearsalProblem.NEW_COMMAND, 0, origin + reason);
  }

  /** Tries the newest commands that have failed in the cluster, and so were not replayed. */
  private void retryFailed() throws IOException {
    List<Long> failed = releasePair.history.failedIndexes();
    int tried = 0;
    while (tried < Math.min(MAX_FAILED, failed.size())
        && restarts < MAX_RESTARTS
        && agreeOn(failed.get(tried))) {
      tried++;
    }
    if (tried < failed.size() && results.problems().isEmpty()) {
      results.note((failed.size() - tried) + " of the " + failed.size()
          + " commands that have failed in the cluster were not compared.");
    }
  }

  /** Returns whether the releases treat a command in the same way, and can continue. */
  private boolean agreeOn(long index) throws IOException {
    for (LoggedCommand command : releasePair.history.commandsIn(index, index)) {
      ReleasePair.Played played = releasePair.playUnlessOldStops(append(command.bytes()));
      if (played == null) {
        // An operator has skipped it, and the new release may be the repair.
        results.note("Entry " + index + " was not compared, because its command has failed in the"
            + " cluster, and stops the old release if it is sent again.");
        restarts++;
        releasePair.reviveOld();
        place = releasePair.place();
        haveDiverged = false;
        return true;
      }
      Outcome old = played.old().get(0);
      Outcome next = played.next().get(0);
      boolean digestsDiffer = !haveDiverged
          && replay.canCompare(old.digest(), next.digest())
          && old.digest() != next.digest();
      haveDiverged |= digestsDiffer;
      if (!old.agreesWith(next) || (digestsDiffer && !old.hasFailed())) {
        results.add(new RehearsalProblem(
            old.agreesWith(next) ? RehearsalProblem.STATE : RehearsalProblem.RESULT,
            command.place(),
            command.time(),
            "this command has failed in the cluster, and the releases disagree if it is sent"
                + " again. " + releasePair.keepAdvice(),
            releasePair.evidence(0, releasePair.old, releasePair.next, Slot.MAIN)));
        return false;
      }
    }
    return true;
  }
}
