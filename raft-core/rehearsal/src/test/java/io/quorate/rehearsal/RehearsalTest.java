// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import static io.quorate.rehearsal.Ledger.release;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.CommandFailedException;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.fixtures.Await;
import io.quorate.log.SegmentLog;
import io.quorate.model.Bytes;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class RehearsalTest {
  @TempDir
  static Path temp;

  private static Path data = Path.of("");
  private static Map<Integer, Long> indexOf = Map.of();
  private static long snapshotIndex;

  /** Data with the commands 13 and {@code typo}, which has failed, and then a snapshot. */
  private static Path small = Path.of("");

  private static long deposit;

  @BeforeAll
  static void writeData() throws IOException {
    data = temp.resolve("data");
    try (var node = Servers.start(data, new Ledger())) {
      indexOf = Servers.count(node, 300);
      snapshotIndex = node.backup(temp.resolve("backup")).join().last().index();
    }
    small = temp.resolve("small");
    try (var node = Servers.start(small, new Ledger())) {
      deposit = node.propose("13").join().index();
      assertThatThrownBy(() -> node.propose("typo").join())
          .hasCauseInstanceOf(CommandFailedException.class);
      node.snapshot().join();
    }
  }

  @AfterEach
  void noProcessIsLeft() {
    assertThat(ProcessHandle.current().children())
        .noneMatch(child -> child.info().commandLine().orElse("").contains("rehearsal.driver"));
  }

  private static Rehearsal ofData() {
    return Rehearsal.of(data).checkpoints(8);
  }

  private static RehearsalProblem onlyProblem(RehearsalReport report, String kind) {
    assertThat(report.problems()).as("%s", report).hasSize(1);
    assertThat(report.problems().get(0).kind()).as("%s", report).isEqualTo(kind);
    return report.problems().get(0);
  }

  private static RehearsalProblem problem(String kind, Release old, Release next)
      throws IOException {
    return onlyProblem(ofData().run(old, next), kind);
  }

  @Test
  void aCorrectReleasePassesAlthoughItPrintsAndLeavesAThread() throws IOException {
    List<Double> progress = new ArrayList<>();

    RehearsalReport report = ofData()
        .newCommand(Codec.utf8(), "reset")
        .onProgress(progress::add)
        .run(release("version-1"), release("thread"))
        .requireSame();

    assertThat(report.commands()).isEqualTo(301);
    // If the leader has appended a configuration after the snapshot, each has a checkpoint.
    assertThat(report.checkpoints()).isEqualTo(report.lastIndex() == snapshotIndex ? 9 : 10);
    assertThat(report.notes()).isEmpty();
    assertThat(progress).isSorted().endsWith(1.0);
  }

  @Test
  void withoutDigestsTheSnapshotsShowTheEntryThatChangedTheState() throws IOException {
    RehearsalProblem problem = problem(
        RehearsalProblem.STATE, release("no-digest"), release("no-digest", "padded", "fee"));

    assertThat(problem.index()).isEqualTo(indexOf.get(13));
    assertThat(problem.command()).isEqualTo("13");
    assertThat(problem.actual()).isEqualTo("[\"ok\", 13, DAYS]");
  }

  @Test
  void anotherDigestFunctionIsAProblem() throws IOException {
    RehearsalProblem problem =
        problem(RehearsalProblem.DIGEST, release(), release("other-digest", "padded"));

    assertThat(problem.reason()).contains("compute digest() differently", "digestVersion");
    assertThat(problem.reason()).doesNotContain("JDK");
  }

  @Test
  void aDifferenceBetweenTwoJdksNamesThemAsAPossibleCause() throws IOException {
    RehearsalReport report = Rehearsal.of(small).run(release("jdk-17"), release("fee"));

    assertThat(onlyProblem(report, RehearsalProblem.STATE).reason())
        .contains("The change from JDK 17 to JDK " + Runtime.version().feature() + " can be");
  }

  @Test
  void aQuorateBeforePreview10IsRefused() throws IOException {
    // The driver needs this class of a release before it can look for the later ones.
    Path codec = temp.resolve("preview-9/io/quorate/Codec.class");
    Files.createDirectories(codec.getParent());
    try (var in = Codec.class.getResourceAsStream("Codec.class")) {
      Files.copy(in, codec);
    }

    assertThatThrownBy(() -> ofData().run(Release.of(temp.resolve("preview-9")), release()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("the old release", "older than preview 10");
  }

  @Test
  @Tag("thorough")
  void anAcceptedDigestFunctionLeavesTheComparisonToTheSnapshots() throws IOException {
    Rehearsal rehearsal = Rehearsal.of(small).acceptNewDigest();
    Release old = release("version-1");

    assertThat(rehearsal
            .run(old, release("version-1", "other-digest"))
            .requireSame()
            .notes())
        .singleElement()
        .asString()
        .contains("digestVersion");
    onlyProblem(rehearsal.run(old, release("other-digest", "fee")), RehearsalProblem.STATE);
  }

  @Test
  @Tag("thorough")
  void withoutSnapshotsTheFirstDigestsShowTheDifference() throws IOException {
    RehearsalReport report =
        Rehearsal.of(small).run(release("no-snapshot"), release("no-snapshot", "fee"));

    assertThat(onlyProblem(report, RehearsalProblem.STATE).command()).isEqualTo("13");
  }

  @Test
  @Tag("thorough")
  void withoutDigestsAFieldThatTheNextFormatLacksShowsInAResult() throws IOException {
    RehearsalReport report = Rehearsal.of(small)
        .newCommand(Bytes.utf8("0"))
        .run(release("no-digest", "forgetful-later"));

    RehearsalProblem problem = onlyProblem(report, RehearsalProblem.SNAPSHOT);
    assertThat(problem.version()).isEqualTo(2);
    assertThat(problem.actual()).isEqualTo("[0]");
  }

  @Test
  @Tag("thorough")
  void aDirectoryWithoutCommandsProvesNothing() throws IOException {
    Path compacted = temp.resolve("compacted");
    SnapshotPolicy policy =
        SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).keep(1).build();
    try (var node = Servers.start(compacted, new Ledger(), policy)) {
      node.propose("13").join();
      node.snapshot().join();
      Await.until(() -> node.status().firstIndex() > 1);
    }

    RehearsalReport report = Rehearsal.of(compacted).run(release(), release("fee"));

    onlyProblem(report, RehearsalProblem.NO_COMMANDS);
    assertThat(report.toString()).contains("newest stored snapshot", "no earlier state");
  }

  @Test
  @Tag("thorough")
  void aStoredSnapshotMustHaveTheStateOfTheReplay() throws IOException {
    Path spoiled = temp.resolve("spoiled");
    long index;
    try (var node = Servers.start(spoiled, withoutSumInSnapshots())) {
      index = node.propose("13").join().index();
      node.snapshot().join();
      node.propose("1").join();
    }

    RehearsalProblem problem =
        onlyProblem(Rehearsal.of(spoiled).checkpoints(1).run(release()), RehearsalProblem.SNAPSHOT);

    assertThat(problem.index()).isGreaterThanOrEqualTo(index);
    assertThat(problem.reason()).contains("newest stored snapshot has another state");
  }

  private static Ledger withoutSumInSnapshots() {
    return new Ledger() {
      @Override
      public Capture snapshot(StatePosition position) {
        return out -> out.write(Bytes.utf8("0 13").toByteArray());
      }
    };
  }

  @Test
  @Tag("thorough")
  void aStoredSnapshotIsAlsoComparedWithTheReplayOfABackup() throws IOException {
    Path spoiled = temp.resolve("spoiled-later");
    Path backup = temp.resolve("early-backup");
    try (var node = Servers.start(spoiled, withoutSumInSnapshots())) {
      node.propose("0").join();
      node.backup(backup).join();
      node.propose("13").join();
      node.snapshot().join();
    }

    RehearsalReport report =
        Rehearsal.of(spoiled).backup(backup).checkpoints(1).run(release("version-1"));

    assertThat(onlyProblem(report, RehearsalProblem.SNAPSHOT).reason())
        .contains("newest stored snapshot has another state");
  }

  @Test
  @Tag("thorough")
  void aSnapshotThatIsAheadOfTheCopiedLogIsNoted() throws IOException {
    Path copy = temp.resolve("copy");
    Path original = temp.resolve("original");
    try (var node = Servers.start(original, new Ledger())) {
      node.propose("1").join();
    }
    try (var files = Files.walk(original)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(original.relativize(file)));
      }
    }
    try (var node = Servers.start(original, new Ledger())) {
      node.propose("2").join();
      node.snapshot().join();
    }

    try (LogStorage log = SegmentLog.open(copy.resolve("log"));
        SnapshotStore store = FileSnapshotStore.open(original.resolve("snapshots"))) {
      assertThat(
              Rehearsal.of(log, store).run(release("version-1")).requireSame().notes())
          .singleElement()
          .asString()
          .contains("newest stored snapshot", "ahead of the log");
    }
  }

  @Test
  @Tag("thorough")
  void aSampleWithEqualResultsMustLeaveEqualDigests() throws IOException {
    requireThatAnEarlyResetIsFound("no-snapshot");
  }

  @Test
  @Tag("thorough")
  void aSampleWithEqualResultsMustLeaveEqualSnapshots() throws IOException {
    requireThatAnEarlyResetIsFound("no-digest");
  }

  private static void requireThatAnEarlyResetIsFound(String lack) throws IOException {
    RehearsalReport report = Rehearsal.of(small)
        .checkpoints(1)
        .newCommand(Bytes.utf8("reset"))
        .run(release("version-1", "tolerant", lack), release("early", lack));

    assertThat(onlyProblem(report, RehearsalProblem.NEW_COMMAND).reason())
        .contains("check of entry.version() is missing");
  }

  @Test
  @Tag("thorough")
  void commandsThatStopTheOldReleaseAreNotedAndHideNothing() throws IOException {
    Path poisoned = temp.resolve("poisoned");
    try (var node = Servers.start(poisoned, new Ledger())) {
      node.propose("1").join();
      for (String command : List.of("typo", "error", "exit")) {
        assertThatThrownBy(() -> node.propose(command).join())
            .hasCauseInstanceOf(CommandFailedException.class);
      }
    }

    RehearsalReport report = Rehearsal.of(poisoned)
        .checkpoints(1)
        .newCommand(Bytes.utf8("nonsense"))
        .run(release("fragile"), release("lenient"));

    assertThat(report.problems())
        .map(RehearsalProblem::command)
        .containsExactly("typo", "nonsense");
    assertThat(report.notes()).hasSize(2).allMatch(note -> note.contains("stops the old release"));
  }

  @Test
  @Tag("thorough")
  void aFaultOfTheServerIsNoRefusal() throws IOException {
    RehearsalReport report = Rehearsal.of(small)
        .newCommand(Bytes.utf8("reset"))
        .run(release("version-1"), release("io"));

    assertThat(onlyProblem(report, RehearsalProblem.NEW_COMMAND).reason())
        .contains("stops a server");
  }

  @Test
  @Tag("thorough")
  void aCommandThatHasFailedMustStillFail() throws IOException {
    RehearsalReport report = Rehearsal.of(small).run(release(), release("lenient"));

    RehearsalProblem problem = onlyProblem(report, RehearsalProblem.RESULT);
    assertThat(problem.index()).isStrictlyBetween(deposit, report.lastIndex());
    assertThat(problem.command()).isEqualTo("typo");
    assertThat(problem.actual()).isEqualTo("\"ignored\"");
  }

  @Test
  @Tag("thorough")
  void anExitDoesNotHideAnEarlierDifference() throws IOException {
    RehearsalReport report = ofData().run(release(), release("fee", "exit-later"));

    assertThat(report.problems())
        .map(RehearsalProblem::index)
        .containsExactly(indexOf.get(13), indexOf.get(14));
  }

  @Test
  @Tag("thorough")
  void anExitInARestoreIsReportedWithItsSnapshot() throws IOException {
    RehearsalReport report = Rehearsal.of(small).run(release(), release("exit-in-restore"));

    assertThat(onlyProblem(report, RehearsalProblem.FAILURE).index()).isGreaterThan(deposit);
  }

  @Test
  @Tag("thorough")
  void longResultsAreShownAroundTheirDifference() throws IOException {
    RehearsalProblem problem = onlyProblem(
        Rehearsal.of(small).run(release("wordy"), release("wordy", "fee")),
        RehearsalProblem.RESULT);

    assertThat(problem.expected()).startsWith("...x").endsWith("x13\"");
    assertThat(problem.actual()).startsWith("...x").endsWith("x12\"");
    assertThat(problem.reason()).contains("codec for the results");
  }

  @Test
  void aReleaseThatExitsIsReportedWithItsEntry() throws IOException {
    RehearsalProblem problem = problem(RehearsalProblem.FAILURE, release(), release("exit"));

    assertThat(problem.index()).isEqualTo(indexOf.get(13));
    assertThat(problem.reason()).contains("the new release ends with exit code 7", "thirteen");
  }

  @Test
  void aWrongNameIsAMistakeOfTheCaller() {
    assertThatThrownBy(() -> ofData().run(release().codec("com.acme.Missing#CODEC")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageEndingWith("its class path has no class com.acme.Missing");
    assertThatThrownBy(() -> ofData().run(Release.of("missing.jar"), release()))
        .hasMessage("cannot start the old release: missing.jar does not exist");
    assertThatThrownBy(() -> ofData().run(release().codec("")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("Spring Boot starter", "--codec", "Release.codec");
    assertThatThrownBy(() -> ofData().group(4).run(release()))
        .hasMessageContaining("has no group 4");
  }

  @Test
  @Tag("thorough")
  void aReleaseThatHangsIsReportedWithItsEntry() throws IOException {
    RehearsalProblem problem = onlyProblem(
        ofData().patience(Duration.ofSeconds(3)).run(release(), release("hang")),
        RehearsalProblem.FAILURE);

    assertThat(problem.index()).isEqualTo(indexOf.get(13));
    assertThat(problem.reason()).contains("makes no progress", "Ledger.misbehave");
  }

  @Test
  @Tag("thorough")
  void aFieldThatNoSnapshotHasShowsInALaterResult() throws IOException {
    Path falling = temp.resolve("falling");
    long question;
    try (var node = Servers.start(falling, new Ledger())) {
      node.propose("1000").join();
      question = requireNonNull(Servers.count(node, 100).get(0));
    }

    RehearsalProblem problem = onlyProblem(
        Rehearsal.of(falling)
            .checkpointTime(Duration.ofDays(1))
            .run(release("no-digest", "forgetful")),
        RehearsalProblem.SNAPSHOT);

    assertThat(problem.index()).isEqualTo(question);
    assertThat(problem.expected()).isEqualTo("[1000]");
    assertThat(problem.actual()).isEqualTo("[100]");
    assertThat(problem.reason()).contains("codec for the results");
  }

  @Test
  @Tag("thorough")
  void aSlowDigestIsSampledAndStillNamesTheEntry() throws IOException {
    Path longer = temp.resolve("longer");
    long thirteen;
    try (var node = Servers.start(longer, new Ledger())) {
      IntStream.range(0, 200)
          .mapToObj(i -> node.propose("1"))
          .toList()
          .forEach(CompletableFuture::join);
      thirteen = requireNonNull(Servers.count(node, 100).get(13));
    }

    RehearsalReport report =
        Rehearsal.of(longer).checkpoints(1).run(release("fast"), release("slow-digest", "fee"));

    assertThat(onlyProblem(report, RehearsalProblem.STATE).index()).isEqualTo(thirteen);
    assertThat(report.toString()).contains("digest() is slow");
  }

  @Test
  @Tag("thorough")
  void theNoteOnASlowDigestCountsTheCheckpointsAsComparisons() throws IOException {
    Path longer = temp.resolve("three-hundred");
    Servers.writeLog(longer, Collections.nCopies(300, "1").toArray(String[]::new));

    RehearsalReport report =
        Rehearsal.of(longer).checkpoints(11).run(release("fast"), release("slow-digest"));

    assertThat(report.toString()).contains("the states were compared at least every 28 commands");
  }

  @Test
  @Tag("thorough")
  void aStateOnDiskGetsItsBatchesAndDirectories() throws IOException {
    Release onDisk = release().stateMachine(Ledger.class.getName() + ".OnDisk");

    assertThat(ofData().run(onDisk).requireSame().commands()).isEqualTo(301);
  }

  @Test
  @Tag("thorough")
  void aBackupAloneTestsSnapshotsAndNewCommands() throws IOException {
    RehearsalReport report = Rehearsal.of(temp.resolve("backup"))
        .newCommand(Bytes.utf8("reset"))
        .run(release("version-1"), release("early"));

    assertThat(onlyProblem(report, RehearsalProblem.NEW_COMMAND).expected())
        .startsWith("throws java.lang.NumberFormatException");
    assertThat(report.toString()).contains("No command was replayed");
  }

  @Test
  @Tag("thorough")
  void aWrongCodecIsNoAgreement() throws IOException {
    RehearsalReport report = ofData().run(release().codec("Codec#int64"));

    assertThat(onlyProblem(report, RehearsalProblem.FAILURE).reason())
        .startsWith("both releases fail");
  }

  @Test
  @Tag("thorough")
  void aRaisedVersionClosesTheWayBackInAnyStorage() throws IOException {
    Path raised = temp.resolve("raised");
    try (var node = Servers.start(raised, new Ledger())) {
      node.propose("1").join();
      node.change(c -> c.version(2)).join();
      node.propose("reset").join();
    }

    try (LogStorage log = SegmentLog.open(raised.resolve("log"));
        SnapshotStore store = FileSnapshotStore.open(raised.resolve("snapshots"))) {
      RehearsalReport report = Rehearsal.of(log, store).run(release("version-1"), release());

      assertThat(onlyProblem(report, RehearsalProblem.VERSION).reason())
          .contains("version 2", "the way back is closed");
      assertThat(report.commands()).isEqualTo(1);
    }
  }
}
