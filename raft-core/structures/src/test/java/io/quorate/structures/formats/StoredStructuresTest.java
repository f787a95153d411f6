// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.formats;

import static io.quorate.structures.formats.Transcript.bytes;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.MapKey;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.StructuresMachine;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Today's state machine repeats the {@link Transcript} of each release. Even the digests must be
 * equal, because servers compare them with each other and with those from before an upgrade.
 */
class StoredStructuresTest {
  private static final String SNAPSHOT = "snapshot ";

  static List<Path> transcripts() throws IOException {
    return Stream.concat(ofVersion1().stream(), ofVersion2().stream()).toList();
  }

  static List<Path> ofVersion1() throws IOException {
    return Transcript.FILE.files();
  }

  static List<Path> ofVersion2() throws IOException {
    return Transcript.OF_VERSION_2.files();
  }

  static List<Path> ofVersion3() throws IOException {
    return ofVersion2().stream()
        .filter(file -> !file.getParent().endsWith("preview-4"))
        .toList();
  }

  static List<Path> withRegistrations() throws IOException {
    return ofVersion3().stream()
        .filter(file -> !file.getParent().endsWith("preview-5"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("withRegistrations")
  @DisplayName("a stored registration has the name by which today's servers recognize one")
  void restoresARegistration(Path file) throws IOException {
    StructuresMachine state = restore(snapshots(lines(file)).get(5)).machine;
    assertThat(state
            .answer(new Question.Holder(Version2FormatsWriter.REGISTRATION))
            .number())
        .isPositive();
    assertThat(state.answer(new Question.Keys("registry", "", 10)).texts()).containsExactly("a");
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  @DisplayName("the stored commands give the same results, digests and deadlines")
  void replaysTheLog(Path file) throws IOException {
    assertRepeats(new Transcript(), lines(file));
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  @DisplayName("each stored snapshot continues like the state from which it was taken")
  void continuesFromSnapshots(Path file) throws IOException {
    List<String> lines = lines(file);
    for (String snapshot : snapshots(lines)) {
      assertRepeats(restore(snapshot), lines.subList(lines.indexOf(snapshot), lines.size()));
    }
  }

  @ParameterizedTest
  @MethodSource("ofVersion1")
  @DisplayName("the first snapshot has its lock, waiters, leader, counters and map")
  void restoresTheContent(Path file) throws IOException {
    StructuresMachine state = restore(snapshots(lines(file)).get(0)).machine;
    LockName lock = new LockName(false, "invoices");

    assertThat(state.answer(new Question.Holder(lock)).number()).isPositive();
    assertThat(state.answer(new Question.QueueLength(lock)).number()).isEqualTo(2);
    assertThat(state.answer(new Question.Holder(new LockName(true, "invoices"))).text())
        .isEqualTo("candidate a");
    assertThat(state.answer(new Question.CounterValue("orders")).number()).isEqualTo(40);
    assertThat(state.answer(new Question.Keys("settings", "", 10)).texts())
        .containsExactly("expiring", "kept", "schlüssel 🔑");
    assertThat(state.answer(new Question.Lookup(new MapKey("settings", "kept"))).text())
        .isEqualTo("value");
  }

  @ParameterizedTest
  @MethodSource("ofVersion2")
  @DisplayName("a server that restores a snapshot of version 2 counts each lease of that version")
  void restoresTheLeases(Path file) throws IOException {
    assertThat(restore(snapshots(lines(file)).get(0)).leases)
        .containsOnly(
            entry(Version2FormatsWriter.HOLDER, 90_000L),
            entry(Version2FormatsWriter.WAITER, 80_000L),
            entry(Version2FormatsWriter.LEADER, 3_600_000L),
            entry(Version2FormatsWriter.HANDLE, Duration.ofDays(365).toMillis()),
            entry(Version2FormatsWriter.RELEASED, 5_000L));
  }

  @ParameterizedTest
  @MethodSource("ofVersion3")
  @DisplayName("the ephemeral entries in a snapshot of version 3 still end with their owner")
  void restoresEphemeralEntries(Path file) throws IOException {
    Transcript restored = restore(snapshots(lines(file)).get(3));
    Question keys = new Question.Keys("services", "", 10);
    assertThat(restored.machine.answer(keys).texts()).containsExactly("a", "b");

    long owner = restored
        .machine
        .answer(new Question.Holder(new LockName(false, "export")))
        .number();
    Command revoke = new Command.RevokeHandle("export", owner);
    restored.run(
        "apply 1 2026-02-01T00:00:00Z 3 " + Transcript.hex(Formats.COMMANDS.encode(revoke)));
    assertThat(restored.machine.answer(keys).texts()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("transcripts")
  @DisplayName("commands and questions are written with the bytes that the release can read")
  void writesTheSameBytes(Path file) throws IOException {
    Map<String, Codec<?>> codecs = Map.of(
        "apply",
        Formats.COMMANDS,
        "read",
        Formats.READ.question(),
        "watch",
        Formats.WATCH.question());
    for (String line : lines(file)) {
      String[] step = line.substring(0, line.indexOf(Transcript.ARROW)).split(" ", -1);
      Codec<?> codec = codecs.get(step[0]);
      if (codec != null) {
        assertThat(rewrite(codec, step[step.length - 1])).isEqualTo(step[step.length - 1]);
      }
    }
  }

  /**
   * Leaves out the question for the group's version, which only clients of preview 9 have asked.
   */
  private static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file).stream()
        .filter(line -> !line.startsWith("read 0109" + Transcript.ARROW))
        .toList();
  }

  private static <T> String rewrite(Codec<T> codec, String hex) {
    return Transcript.hex(codec.encode(codec.decode(bytes(hex))));
  }

  private static List<String> snapshots(List<String> lines) {
    List<String> snapshots =
        lines.stream().filter(line -> line.startsWith(SNAPSHOT)).toList();
    assertThat(snapshots).isNotEmpty();
    return snapshots;
  }

  private static Transcript restore(String line) throws IOException {
    Transcript transcript = new Transcript();
    byte[] snapshot = bytes(line.split(" ", -1)[1]).toByteArray();
    transcript.machine.restore(new ByteArrayInputStream(snapshot));
    return transcript;
  }

  private static void assertRepeats(Transcript transcript, List<String> lines) {
    assertThat(lines).isNotEmpty();
    for (String line : lines) {
      String[] sides = line.split(Transcript.ARROW, -1);
      assertThat(transcript.run(sides[0]))
          .as("the outcome of \"%.100s\"; see docs/compatibility.md", sides[0])
          .isEqualTo(sides[1]);
    }
  }
}
