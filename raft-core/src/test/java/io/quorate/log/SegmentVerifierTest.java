// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.G;
import static io.quorate.log.TestLogs.append;
import static io.quorate.log.TestLogs.entry;
import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.moveBase;
import static io.quorate.log.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.files.DirectoryFiles;
import io.quorate.log.files.LogFiles;
import io.quorate.log.files.OpenLogFile;
import io.quorate.log.files.SegmentName;
import io.quorate.log.recovery.BatchReader;
import io.quorate.spi.CorruptLogException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damage in segments that are not read when the log is opened. */
@Tag("slow")
class SegmentVerifierTest {
  private static final int SEGMENT_BYTES = 2_048;
  private static final int LAST = 100;

  private final FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));

  private static SegmentName oldest(LogFiles files) throws IOException {
    return SegmentName.among(files.names()).stream()
        .filter(segment -> segment.number() > 0) // The spare file has the number 0.
        .findFirst()
        .orElseThrow();
  }

  /** Writes a log with several segments and damages the second batch, which has the first entry. */
  private static String makeDamagedLog(LogFiles files) throws IOException {
    try (SegmentLog storage = SegmentLog.open(files, SEGMENT_BYTES)) {
      fill(storage, 1, LAST);
      SegmentName oldest = oldest(files);
      try (OpenLogFile file = files.open(oldest.toString())) {
        BatchReader batches = new BatchReader(file, oldest);
        batches.skip();
        file.write(ByteBuffer.wrap(new byte[] {77}), batches.offset() + 80);
      }
      return files.path(oldest.toString());
    }
  }

  @Test
  void openingReadsOnlyTheNewestSegment() throws IOException {
    String damaged = makeDamagedLog(disk.start());
    try (SegmentLog storage = SegmentLog.open(disk.start(), SEGMENT_BYTES)) {
      assertThat(storage.entries(G, 30, LAST, Long.MAX_VALUE)).hasSize(LAST - 29);
      storage.write(List.of(append(entry(LAST + 1))));

      storage.verify();

      assertThatThrownBy(() -> storage.write(List.of(append(entry(LAST + 2)))))
          .isInstanceOf(CorruptLogException.class)
          .hasMessageContaining("group 7, index 1: " + damaged + " is damaged at byte");
    }
  }

  @Test
  void aThreadFindsTheDamageAndStopsTheLog(@TempDir Path directory) throws IOException {
    String damaged = makeDamagedLog(DirectoryFiles.open(directory, () -> 0));
    try (SegmentLog storage = SegmentLog.open(directory)) {
      CompletableFuture<IOException> damage = new CompletableFuture<>();
      storage.onDamage(damage::complete);

      assertThat(damage.orTimeout(1, TimeUnit.MINUTES).join())
          .isInstanceOf(CorruptLogException.class)
          .hasMessageContaining("group 7, index 1: " + damaged);

      assertThatThrownBy(() -> storage.recover(G)).hasMessage(damage.join().getMessage());
      List<IOException> late = new ArrayList<>();
      storage.onDamage(late::add);
      assertThat(late).containsExactly(damage.join());
    }
  }

  @Test
  void aFullHeapOnlyDelaysTheVerification() throws IOException {
    String damaged = makeDamagedLog(disk.start());
    assertThat(resultOfVerifyingAfter(new OutOfMemoryError("planned")))
        .singleElement()
        .satisfies(found -> assertThat(found).hasMessageContaining(damaged + " is damaged"));
  }

  @Test
  void anUnexpectedFailureOfTheVerificationIsReported() throws IOException {
    makeDamagedLog(disk.start());
    assertThat(resultOfVerifyingAfter(new AssertionError("planned")))
        .singleElement()
        .satisfies(found -> assertThat(found).hasMessageContaining("planned"));
  }

  /** Returns what the verifier reports if its first access to the files throws this error. */
  private List<IOException> resultOfVerifyingAfter(Error error) throws IOException {
    LogFiles real = disk.start();
    Queue<Error> errors = new ArrayDeque<>();
    LogFiles files = (LogFiles) Proxy.newProxyInstance(
        LogFiles.class.getClassLoader(), new Class<?>[] {LogFiles.class}, (self, method, args) -> {
          if (!errors.isEmpty()) {
            throw errors.remove();
          }
          try {
            return method.invoke(real, args);
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        });
    List<IOException> found = new ArrayList<>();
    try (SegmentLog storage = SegmentLog.open(files, SEGMENT_BYTES)) {
      storage.onDamage(found::add);
      errors.add(error);
      storage.verify();
    }
    return found;
  }

  @Test
  void closingEndsTheVerification() throws IOException {
    makeDamagedLog(disk.start());
    SegmentLog storage = SegmentLog.open(disk.start(), SEGMENT_BYTES);
    List<IOException> damage = new ArrayList<>();
    storage.onDamage(damage::add);
    storage.close();

    storage.verify();

    assertThat(damage).isEmpty();
  }

  @Test
  void ignoresSegmentsThatAreNoLongerInUse() throws IOException {
    makeDamagedLog(disk.start());
    LogFiles files = disk.start();
    try (SegmentLog storage = SegmentLog.open(files, SEGMENT_BYTES)) {
      SegmentName oldest = oldest(files);
      storage.write(List.of(moveBase(LAST)));
      fill(storage, LAST + 1, 2 * LAST);
      assertThat(files.names()).doesNotContain(oldest.toString());

      storage.verify();

      verify(storage, LAST + 1, 2 * LAST);
    }
  }
}
