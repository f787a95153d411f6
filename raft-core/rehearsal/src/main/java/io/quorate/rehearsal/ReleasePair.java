// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.rehearsal.RehearsalProblem.Evidence;
import io.quorate.rehearsal.data.CommandStream;
import io.quorate.rehearsal.data.History;
import io.quorate.rehearsal.data.StateFile;
import io.quorate.rehearsal.driver.LoggedCommand;
import io.quorate.rehearsal.driver.Outcome;
import io.quorate.rehearsal.driver.Place;
import io.quorate.rehearsal.driver.Slot;
import io.quorate.rehearsal.process.Launcher;
import io.quorate.rehearsal.process.ReleaseFailure;
import io.quorate.rehearsal.process.RunningRelease;
import io.quorate.text.Printable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The two releases, whose main state machines are at the same place of the history. */
final class ReleasePair {
  /** The outcomes of a batch in the two main state machines. */
  record Played(
      List<LoggedCommand> commands, List<Outcome> old, List<Outcome> next, long digestNanos) {}

  /** Thrown if a release cannot restore the first state. */
  static final class NotRestored extends IOException {
    private static final long serialVersionUID = 1;

    NotRestored(String message) {
      super(message);
    }
  }

  private static final int MAX_BATCH = 4096;
  private static final int SHOWN_BEFORE_DIFFERENCE = 100;

  final History history;
  final RunningRelease old;
  final RunningRelease next;

  /** Whether both are the same release. */
  final boolean isTwice;

  private final Launcher launcher;
  private final Path directory;
  private CommandStream stream;
  private List<LoggedCommand> batch = List.of();
  private boolean hasRunTimers;

  private ReleasePair(
      History history,
      RunningRelease old,
      RunningRelease next,
      boolean isTwice,
      Launcher launcher,
      Path directory) {
    this.launcher = launcher;
    this.history = history;
    this.old = old;
    this.next = next;
    this.isTwice = isTwice;
    this.directory = directory;
    this.stream = history.commands();
  }

  static ReleasePair start(History history, Launcher launcher, Path directory) throws IOException {
    return new ReleasePair(
        history, launcher.startOld(), launcher.startNew(), launcher.isTwice(), launcher, directory);
  }

  /** Ends both JVMs, and returns a pair with new ones. */
  ReleasePair restart() throws IOException {
    old.close();
    next.close();
    return start(history, launcher, directory);
  }

  /** Returns a pair in which the new release runs twice. This one is of no use afterwards. */
  ReleasePair newReleaseTwice(History other) throws IOException {
    RunningRelease again = old;
    if (!isTwice) {
      discardAll(old);
      old.close();
      again = launcher.startNewAgain();
    }
    return new ReleasePair(other, again, next, /* isTwice= */ true, launcher, directory);
  }

  /** Closes the state machines of a release. */
  static void discardAll(RunningRelease release) throws IOException {
    for (Slot slot : Slot.values()) {
      release.discard(slot);
    }
  }

  List<RunningRelease> both() {
    return List.of(next, old);
  }

  Place place() {
    return stream.place();
  }

  long time() {
    return stream.time();
  }

  /** Returns the advice for a release that treats an old command differently. */
  String keepAdvice() {
    return next.traits().isTyped()
        ? "Mark what is new with @Since, and keep the old behaviour until context.version() has risen."
        : "Keep the old behaviour until entry.version() has risen.";
  }

  /** Returns the advice for a difference between two JDKs, or null if both have the same one. */
  @Nullable
  String jdkAdvice() {
    String from = old.traits().jdk();
    String to = next.traits().jdk();
    return from.equals(to)
        ? null
        : "The change from JDK " + from + " to JDK " + to + " can be the cause: it can change the"
            + " order of a hash table, the text of a number or a date, and a regular expression's"
            + " match. To test that, rehearse the old release alone on both JDKs.";
  }

  /** Returns whether one of the releases has ever run a timer. */
  boolean hasRunTimers() {
    return hasRunTimers;
  }

  /** Returns to the first state. */
  void rewind() throws IOException {
    stream = history.commands();
    batch = List.of();
    StateFile first = history.firstState();
    for (RunningRelease release : List.of(old, next)) {
      if (first == null) {
        release.open(Slot.MAIN);
        continue;
      }
      String failure = release.restore(Slot.MAIN, first);
      if (failure != null) {
        throw new NotRestored(release + " cannot restore the stored snapshot: " + failure);
      }
    }
  }

  /** Reads the next commands up to this index, which the caller must {@link #play}. */
  List<LoggedCommand> read(long through) throws IOException {
    return stream.read(Math.min(through, place().index() + MAX_BATCH));
  }

  /** Applies commands to both main state machines, with a digest after the chosen ones. */
  Played play(List<LoggedCommand> commands, boolean[] digests) throws IOException {
    return playNew(playOld(commands, digests), digests);
  }

  /**
   * Applies a command with a digest after it. Returns null if it stops the old release, which then
   * needs {@link #reviveOld}.
   */
  @Nullable
  Played playUnlessOldStops(LoggedCommand command) throws IOException {
    boolean[] digests = {true};
    RunningRelease.Outcomes first;
    try {
      first = playOld(List.of(command), digests);
    } catch (ReleaseFailure _) {
      return null;
    }
    return first.all().get(0).kind() == Outcome.Kind.BROKEN ? null : playNew(first, digests);
  }

  /** Gives the old release a new JVM, and replays the history in both up to the present place. */
  void reviveOld() throws IOException {
    long index = place().index();
    old.close();
    old.takeJvmOf(launcher.startOld());
    rewind();
    advance(index);
  }

  private RunningRelease.Outcomes playOld(List<LoggedCommand> commands, boolean[] digests)
      throws IOException {
    batch = commands;
    old.load(commands, digests);
    return old.apply(Slot.MAIN);
  }

  private Played playNew(RunningRelease.Outcomes first, boolean[] digests) throws IOException {
    // Code that reads the clock must not get the same millisecond in both JVMs.
    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    next.load(batch, digests);
    RunningRelease.Outcomes second = next.apply(Slot.MAIN);
    hasRunTimers = hasRunTimers
        || first.all().stream().anyMatch(Outcome::hasRunTimer)
        || second.all().stream().anyMatch(Outcome::hasRunTimer);
    return new Played(
        batch, first.all(), second.all(), Math.max(first.digestNanos(), second.digestNanos()));
  }

  /** Applies the entries up to this index without comparing anything. */
  void advance(long through) throws IOException {
    while (place().index() < through) {
      List<LoggedCommand> commands = read(through);
      play(commands, new boolean[commands.size()]);
    }
  }

  /** Writes a snapshot to the file with this name. Returns null if the release has none. */
  @Nullable
  StateFile snapshot(RunningRelease release, Slot slot, String name) throws IOException {
    return snapshot(release, slot, name, place());
  }

  @Nullable
  StateFile snapshot(RunningRelease release, Slot slot, String name, Place place)
      throws IOException {
    return release.snapshot(slot, directory.resolve(name + ".snapshot"), place);
  }

  /** Returns a problem at the present place. */
  RehearsalProblem problem(String kind, String reason) throws IOException {
    int last = batch.size() - 1;
    if (last < 0 || batch.get(last).index() != place().index()) {
      return new RehearsalProblem(kind, place(), time(), reason, Evidence.NONE);
    }
    Evidence evidence = evidence(last, old, next, Slot.MAIN);
    boolean isOfRestore = kind.equals(RehearsalProblem.SNAPSHOT);
    return problem(
        kind, last, reason, isOfRestore ? new Evidence(evidence.command(), "", "") : evidence);
  }

  /** Returns a problem at a command of the last batch. */
  RehearsalProblem problem(String kind, int position, String reason) throws IOException {
    return problem(kind, position, reason, evidence(position, old, next, Slot.MAIN));
  }

  RehearsalProblem problem(String kind, int position, String reason, Evidence evidence) {
    LoggedCommand command = batch.get(position);
    return new RehearsalProblem(kind, command.place(), command.time(), reason, evidence);
  }

  /** Describes a command of the last batch in a main state machine, and in another one. */
  Evidence evidence(int position, RunningRelease main, RunningRelease other, Slot slot)
      throws IOException {
    RunningRelease.Description expected = main.describe(Slot.MAIN, position);
    RunningRelease.Description actual = other.describe(slot, position);
    String command = actual.command().isEmpty() ? expected.command() : actual.command();
    // Long results are shown from shortly before their difference.
    int same =
        Arrays.mismatch(expected.outcome().toCharArray(), actual.outcome().toCharArray());
    int from = same > 4 * SHOWN_BEFORE_DIFFERENCE ? same - SHOWN_BEFORE_DIFFERENCE : 0;
    String cut = from > 0 ? "..." : "";
    return new Evidence(
        command.isEmpty() ? textOf(batch.get(position)) : Printable.of(command),
        Printable.of(cut + expected.outcome().substring(from)),
        Printable.of(cut + actual.outcome().substring(from)));
  }

  private static String textOf(LoggedCommand command) {
    return command.reachesApply() ? Printable.of(command.bytes().toUtf8()) : "";
  }

  /** Returns the problem for a release that can answer no more questions. */
  RehearsalProblem problem(ReleaseFailure failure) {
    String reason = String.valueOf(failure.getMessage());
    for (int i = 0; i < batch.size(); i++) {
      if (batch.get(i).index() == failure.index()) {
        return problem(
            RehearsalProblem.FAILURE, i, reason, new Evidence(textOf(batch.get(i)), "", ""));
      }
    }
    return new RehearsalProblem(RehearsalProblem.FAILURE, place(), time(), reason, Evidence.NONE);
  }
}
