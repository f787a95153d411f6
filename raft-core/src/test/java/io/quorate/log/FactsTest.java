// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.G;
import static io.quorate.log.TestLogs.append;
import static io.quorate.log.TestLogs.entry;
import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.moveBase;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Recovery;
import io.quorate.log.FaultyDisk.Crash;
import io.quorate.log.files.SegmentName;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.UnknownFormatException;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The facts of a group in the files of a {@link SegmentLog}. */
class FactsTest {
  private static final int SEGMENT_BYTES = 4 << 10;

  /**
   * Returns facts that are larger than a sector, and name the entry that they were written with.
   */
  private static Bytes facts(long index) {
    return Fields.NONE.with(1, Bytes.utf8(("<facts " + index + ">").repeat(80))).toBytes();
  }

  private static void write(SegmentLog log, long index) throws IOException {
    log.writeWithFacts(List.of(append(entry(index))), Map.of(G, facts(index)));
  }

  @Test
  @DisplayName("facts outlive the segment into which they were written")
  void outliveTheirSegment() throws IOException {
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    SegmentLog log = SegmentLog.open(disk.start(), SEGMENT_BYTES);
    write(log, 1);
    fill(log, 2, 400);
    log.write(List.of(moveBase(399)));
    log.close();
    assertThat(SegmentName.among(List.copyOf(disk.files().keySet())))
        .anyMatch(segment -> segment.number() > 5);

    try (SegmentLog reopened = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
      assertThat(reopened.facts(G)).isEqualTo(facts(1));
    }
  }

  @Test
  @DisplayName("a power failure keeps facts if and only if it keeps their write")
  void powerFailure() throws IOException {
    Set<Long> lastIndexes = new TreeSet<>();
    for (int seed = 0; seed < 60; seed++) {
      FaultyDisk disk = new FaultyDisk(new SplittableRandom(seed));
      SegmentLog log = SegmentLog.open(disk.start(), SEGMENT_BYTES);
      write(log, 1);
      disk.crashAfter(1);
      assertThatThrownBy(() -> write(log, 2)).isInstanceOf(Crash.class);
      disk.losePower();

      try (SegmentLog reopened = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
        long last = reopened.recover(G).orElseThrow().lastIndex();
        assertThat(reopened.facts(G)).isEqualTo(facts(last));
        lastIndexes.add(last);
      }
    }
    assertThat(lastIndexes).containsExactly(1L, 2L);
  }

  @Test
  @DisplayName("the log that replaces a damaged one keeps the facts from before the damage")
  void cut(@TempDir Path data) throws IOException {
    writeDamaged(data, facts(1));
    Recovery.cutLog(data);
    try (StoppedLog log = StoppedLog.open(data.resolve("log"))) {
      assertThat(log.facts(G)).isEqualTo(facts(1));
    }
  }

  @Test
  @DisplayName("a log with required facts of a later release is not cut")
  void cutOfLaterRelease(@TempDir Path data) throws IOException {
    writeDamaged(data, Fields.NONE.with(Fields.FIRST_REQUIRED, Bytes.EMPTY).toBytes());
    assertThatThrownBy(() -> Recovery.cutLog(data)).matches(UnknownFormatException::isCauseOf);
    try (Stream<Path> left = Files.list(data)) {
      assertThat(left.map(path -> path.getFileName().toString()))
          .containsExactlyInAnyOrder("log", "snapshots", "node");
    }
  }

  @Test
  @DisplayName("too large facts are refused, and the log stays usable")
  void tooLarge() throws IOException {
    FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));
    try (SegmentLog log = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
      Map<GroupId, Bytes> facts = Map.of(G, Bytes.wrap(new byte[(16 << 10) + 1]));
      assertThatThrownBy(() -> log.writeWithFacts(List.of(append(entry(1))), facts))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining("16385 B");
      write(log, 1);
      assertThat(log.facts(G)).isEqualTo(facts(1));
    }
  }

  /** Writes a data directory whose log has these facts, and is damaged after them. */
  private static void writeDamaged(Path data, Bytes facts) throws IOException {
    try (SegmentLog log = SegmentLog.open(data.resolve("log"))) {
      log.writeWithFacts(List.of(append(entry(1))), Map.of(G, facts));
      write(log, 2);
    }
    try (Stream<Path> files = Files.list(data.resolve("log"))) {
      for (Path file : files.toList()) {
        String content = Files.readString(file, StandardCharsets.ISO_8859_1);
        Files.writeString(
            file, content.replace("<facts 2>", "<damaged>"), StandardCharsets.ISO_8859_1);
      }
    }
    Files.createDirectory(data.resolve("snapshots"));
    Files.writeString(data.resolve("node"), "a");
  }
}
