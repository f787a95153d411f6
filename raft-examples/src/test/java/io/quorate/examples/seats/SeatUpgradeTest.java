// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.cli.Quorate;
import io.quorate.examples.CodeBlocks;
import io.quorate.log.SegmentLog;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.rehearsal.Rehearsal;
import io.quorate.rehearsal.RehearsalProblem;
import io.quorate.rehearsal.RehearsalReport;
import io.quorate.rehearsal.Release;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rehearses the second release of the seats, as it is and with a planted fault. */
@Tag("thorough")
class SeatUpgradeTest {
  private static final Path SOURCES = Path.of("src/release2/java/io/quorate/examples/seats");
  private static final String FIRST_RELEASE = System.getProperty("java.class.path");
  private static final Instant BEGIN = Instant.parse("2020-01-01T12:00:00Z");

  // The entries that the faults affect first.
  private static final int SECOND_RESERVATION = 12;
  private static final int FIRST_ODD_TIME = 137;
  private static final int LAST_RESERVATION = 300;
  private static final int FIRST_PURCHASE = 302;

  @TempDir
  static Path temp;

  private static String secondRelease = "";

  @BeforeAll
  static void prepare() throws IOException {
    List<LogEntry> entries = new ArrayList<>();
    ClusterConfiguration first = ClusterConfiguration.ofVoters(List.of(new NodeId("n1")));
    while (entries.size() < LAST_RESERVATION) {
      int index = entries.size() + 1;
      String action = index < SECOND_RESERVATION - 1 ? "RELEASE" : "RESERVE";
      add(entries, EntryKind.COMMAND, Bytes.utf8(action + " A" + index + " PT10M ann"));
    }
    write(temp.resolve("version-1"), first, entries);
    List<LogEntry> expiring = new ArrayList<>(entries);
    long expiry = BEGIN.plusSeconds(600).toEpochMilli();
    expiring.add(new LogEntry(LAST_RESERVATION + 1, 1, expiry, EntryKind.NO_OP, Bytes.EMPTY));
    write(temp.resolve("expiring"), first, expiring);
    add(entries, EntryKind.CONFIGURATION, first.withVersion(2).toBytes());
    for (int i = 0; i < 20; i++) {
      add(entries, EntryKind.COMMAND, Bytes.utf8("BUY A PT0S ann"));
    }
    write(temp.resolve("version-2"), first, entries);
    secondRelease = compile("", "");
  }

  private static void add(List<LogEntry> entries, EntryKind kind, Bytes payload) {
    int index = entries.size() + 1;
    long time = BEGIN.toEpochMilli() + (index < FIRST_ODD_TIME ? 0 : index);
    entries.add(new LogEntry(index, 1, time, kind, payload));
  }

  /** Writes a log of group 1 directly, so that the test chooses the times. */
  private static void write(Path data, ClusterConfiguration first, List<LogEntry> entries)
      throws IOException {
    try (LogStorage log = SegmentLog.open(data.resolve("log"))) {
      HardState state = new HardState(1, null, entries.size());
      log.write(List.of(
          new LogWrite(new GroupId(1), state, SnapshotMetadata.bootstrap(first), 0, entries)));
    }
  }

  /** Returns the class path of the second release with one change. */
  private static String compile(String right, String wrong) throws IOException {
    Path classes = Files.createTempDirectory(temp, "release");
    String source = Files.readString(SOURCES.resolve("Seats.java"));
    assertThat(source).contains(right);
    Path seats = Files.writeString(classes.resolve("Seats.java"), source.replace(right, wrong));
    String[] arguments = {
      "-proc:none",
      "-cp",
      FIRST_RELEASE,
      "-d",
      classes.toString(),
      seats.toString(),
      SOURCES.resolve("SeatCommand.java").toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
        .isZero();
    return classes + File.pathSeparator + FIRST_RELEASE;
  }

  private static Release release(String classPath) {
    return Release.of(classPath)
        .stateMachine(Seats.class.getName())
        .codec(SeatCommand.class.getName() + "#CODEC")
        .jvmOptions("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
  }

  private static RehearsalReport upgrade(String right, String wrong) throws IOException {
    return Rehearsal.of(temp.resolve("version-1"))
        .checkpoints(8)
        .newCommand(Bytes.utf8("BUY A PT0S ann"))
        .run(release(FIRST_RELEASE), release(compile(right, wrong)));
  }

  private static RehearsalProblem assertFinds(RehearsalReport report, String kind, long index) {
    assertThat(report.problems())
        .as("%s", report)
        .map(problem -> problem.kind() + " at " + problem.index())
        .containsExactly(kind + " at " + index);
    return report.problems().get(0);
  }

  @Test
  void theCodeOfTheGuidePassesTheCorrectRelease() throws IOException {
    Path data = temp.resolve("version-1");
    String oldClassPath = FIRST_RELEASE;
    String newClassPath = secondRelease;

    Release old = Release.of(oldClassPath)
        .stateMachine("io.quorate.examples.seats.Seats")
        .codec("io.quorate.examples.seats.SeatCommand#CODEC");
    RehearsalReport report = Rehearsal.of(data)
        .group(1)
        .newCommand(Bytes.utf8("BUY A PT0S ann"))
        .run(old, Release.of(newClassPath))
        .requireSame();

    assertThat(report.commands()).isEqualTo(LAST_RESERVATION);
    assertThat(report.notes()).isEmpty();
  }

  @Test
  void theCommandOfTheGuidePassesTheCorrectRelease() throws IOException {
    String command = CodeBlocks.commandsOf(Path.of("../docs/operate/upgrades.md")).stream()
        .filter(block -> block.contains("\nquorate rehearse"))
        .map(block -> block.substring(block.indexOf("quorate rehearse")))
        .findFirst()
        .orElseThrow();
    Map<String, String> paths = Map.of(
        "copy-of-n1", temp.resolve("version-1").toString(),
        "$v1", FIRST_RELEASE,
        "seats-2:$v1", secondRelease);
    String[] arguments = Stream.of(command.replace("'", "").split("[\\s\\\\]+"))
        .skip(1)
        .map(word -> paths.getOrDefault(word, word))
        .toArray(String[]::new);

    assertThat(Quorate.run(arguments)).isZero();
  }

  @Test
  void aChangedRounding() throws IOException {
    RehearsalReport report = upgrade("if (entry.version() >= 2)", "if (true)");

    RehearsalProblem problem = assertFinds(report, RehearsalProblem.STATE, FIRST_ODD_TIME);
    assertThat(Files.readString(Path.of("../docs/operate/upgrades.md")))
        .contains(problem.toString());
  }

  @Test
  void theClockOfTheServer() throws IOException {
    Release faulty = release(compile("r.hasExpired(now)", "r.hasExpired(Instant.now())"));
    RehearsalReport report =
        Rehearsal.of(temp.resolve("expiring")).checkpoints(8).run(release(FIRST_RELEASE), faulty);

    assertFinds(report, RehearsalProblem.STATE, LAST_RESERVATION + 1);
  }

  @Test
  void theClockOfTheServerInOneRelease() throws IOException {
    Release faulty = release(compile("entry.time().plus(", "Instant.now().plus("));

    RehearsalReport report = Rehearsal.of(temp.resolve("version-1")).run(faulty);

    assertFinds(report, RehearsalProblem.STATE, SECOND_RESERVATION - 1);
  }

  @Test
  void theOrderOfAHashSetBeforeTheVersionHasRisen() throws IOException {
    RehearsalReport report = upgrade("var seat : reservations.entrySet()", """
        var seat : reservations.entrySet().stream()
            .map(java.util.concurrent.atomic.AtomicReference::new)
            .collect(Collectors.toCollection(java.util.HashSet::new))
            .stream().map(each -> each.get()).toList()""");

    // Each purchase draws new identity hashes. Both JVMs pick the same one of 290 seats about once
    // in 200 purchases, and so four times in a row less than once in a billion runs.
    assertThat(report.problems()).as("%s", report).hasSize(1);
    assertThat(report.problems().get(0).index())
        .isBetween(LAST_RESERVATION + 1L, LAST_RESERVATION + 4L);
    assertThat(report.problems().get(0).reason())
        .contains("once the version has risen", "not deterministic");
  }

  @Test
  void aFieldThatIsMissingFromTheSnapshot() throws IOException {
    String right = "seat.getValue().status() + \" \"";
    String wrong = "\"RESERVED \"";

    // Before the rollout, only the sample sets the field.
    assertFinds(upgrade(right, wrong), RehearsalProblem.SNAPSHOT, LAST_RESERVATION + 1);
    RehearsalReport later =
        Rehearsal.of(temp.resolve("version-2")).checkpoints(8).run(release(compile(right, wrong)));
    assertFinds(later, RehearsalProblem.SNAPSHOT, FIRST_PURCHASE);
  }

  @Test
  void aNewSnapshotFormatThatIsWrittenTooEarly() throws IOException {
    RehearsalReport report = upgrade("position.version() < 2", "reservations.isEmpty()");

    assertThat(assertFinds(report, RehearsalProblem.SNAPSHOT, SECOND_RESERVATION - 1)
            .reason())
        .contains("the old release cannot restore a snapshot of the new release", "no rollback");
  }

  @Test
  void aNewCommandWithoutTheCheckOfTheVersion() throws IOException {
    RehearsalReport report = upgrade("&& entry.version() < 2", "&& false");

    RehearsalProblem problem =
        assertFinds(report, RehearsalProblem.NEW_COMMAND, LAST_RESERVATION + 1);
    assertThat(problem.expected()).startsWith("cannot decode it");
    assertThat(problem.actual()).isEqualTo("true");
  }
}
