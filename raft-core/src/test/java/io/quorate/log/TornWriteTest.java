// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.verify;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.AcknowledgedMark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The note that an opening has dropped a last batch, which may have been acknowledged. */
class TornWriteTest {
  @TempDir
  Path directory;

  private Path mark() {
    return directory.resolve(AcknowledgedMark.FILE);
  }

  /** Appends an entry and damages it. The mark stays behind, as after a power failure. */
  private void appendDamaged(long index) throws IOException {
    byte[] earlier;
    try (SegmentLog log = SegmentLog.open(directory)) {
      fill(log, index - 1, index - 1);
      earlier = Files.readAllBytes(mark());
      fill(log, index, index);
    }
    Files.write(mark(), earlier, StandardOpenOption.WRITE);
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        byte[] bytes = Files.readAllBytes(file);
        int at = new String(bytes, ISO_8859_1).indexOf("<payload " + index + ">");
        if (at >= 0) {
          bytes[at] ^= 1;
          Files.write(file, bytes);
        }
      }
    }
  }

  private Optional<Instant> reopen(long last) throws IOException {
    try (SegmentLog log = SegmentLog.open(directory)) {
      verify(log, 1, last);
      return log.tornWriteAt();
    }
  }

  @Test
  void aWholeLogHasNoNote() throws IOException {
    try (SegmentLog log = SegmentLog.open(directory)) {
      fill(log, 1, 2);
    }
    assertThat(reopen(2)).isEmpty();
  }

  @Test
  void laterOpeningsNeitherEraseNorRenewTheNote() throws IOException {
    appendDamaged(2);
    Instant before = Instant.now().minusMillis(1);
    Instant at = reopen(1).orElseThrow();
    assertThat(at).isBetween(before, Instant.now());

    assertThat(reopen(1)).contains(at);
    try (SegmentLog log = SegmentLog.open(directory)) {
      fill(log, 2, 3);
    }
    assertThat(reopen(3)).contains(at);
  }

  @Test
  void anotherTornWriteRenewsTheNote() throws IOException {
    appendDamaged(2);
    Instant first = reopen(1).orElseThrow();
    appendDamaged(3);
    assertThat(reopen(2).orElseThrow()).isAfter(first);
  }

  @Test
  void aDamagedNoteDoesNotKeepTheLogFromOpening() throws IOException {
    appendDamaged(2);
    try (SegmentLog log = SegmentLog.open(directory)) {
      fill(log, 2, 2);
    }
    byte[] bytes = Files.readAllBytes(mark());
    bytes[bytes.length - 5] ^= 1;
    Files.write(mark(), bytes);
    assertThat(reopen(2)).isEmpty();
  }
}
