// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.G;
import static io.quorate.log.TestLogs.append;
import static io.quorate.log.TestLogs.moveBase;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.files.DirectoryFiles;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads entries while other threads truncate them and overwrite their files. */
@Tag("slow")
class ReadersTest {
  private static final int SEGMENT_BYTES = 16 << 10;
  private static final int WRITES = 1_500;

  /** Returns an entry that contains the term of the entry before it. */
  private static LogEntry entry(long index, long term, long previousTerm) {
    byte[] payload = new byte[(int) (50 + term % 400)];
    ByteBuffer.wrap(payload).putLong(previousTerm);
    return new LogEntry(index, term, EntryKind.COMMAND, Bytes.wrap(payload));
  }

  @ParameterizedTest(name = "index files: {0}")
  @ValueSource(booleans = {false, true})
  void readersNeverSeeAMixOfTwoLogs(boolean hasIndexFiles, @TempDir Path directory)
      throws Exception {
    AtomicBoolean isDone = new AtomicBoolean();
    ExecutorService threads = Executors.newFixedThreadPool(2);
    try (SegmentLog storage = SegmentLog.openUnverified(
        DirectoryFiles.open(directory, () -> 0),
        new SegmentSize(SEGMENT_BYTES, hasIndexFiles),
        new SplittableRandom(1))) {
      storage.write(List.of(append(entry(1, 1, 0))));
      Callable<Integer> reader = () -> {
        int reads = 0;
        while (!isDone.get()) {
          reads += read(storage) ? 1 : 0;
        }
        return reads;
      };
      List<Future<Integer>> readers = List.of(threads.submit(reader), threads.submit(reader));
      try {
        write(storage);
      } finally {
        isDone.set(true);
      }
      for (Future<Integer> one : readers) {
        assertThat(one.get()).isPositive();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private static void write(SegmentLog storage) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    long last = 1;
    for (int term = 2; term < WRITES; term++) {
      long truncateFrom = random.nextInt(5) == 0 ? Math.max(2, last - random.nextInt(5)) : 0;
      RecoveredLog log = storage.recover(G).orElseThrow();
      long base = log.base().lastIncluded().index();
      truncateFrom = truncateFrom > base ? truncateFrom : 0;
      long next = truncateFrom > 0 ? truncateFrom : last + 1;
      List<LogEntry> entries = new ArrayList<>();
      for (int i = random.nextInt(4); i >= 0; i--) {
        long previous = entries.isEmpty() ? LogOutline.termAt(log, next - 1) : term;
        entries.add(entry(next++, term, previous));
      }
      storage.write(List.of(new LogWrite(G, null, null, truncateFrom, entries)));
      last = next - 1;
      if (term % 100 == 0) {
        LogEntry newBase = storage.entries(G, last - 3, last - 3, 1).get(0);
        storage.write(List.of(moveBase(newBase.id())));
      }
    }
  }

  /** Reads the whole log. Returns false if the log changed before the read. */
  private static boolean read(SegmentLog storage) throws IOException {
    RecoveredLog log = storage.recover(G).orElseThrow();
    long first = log.base().lastIncluded().index() + 1;
    List<LogEntry> entries;
    try {
      entries = storage.entries(G, first, log.lastIndex(), Long.MAX_VALUE);
    } catch (IllegalArgumentException _) {
      return false;
    }
    long term = LogOutline.termAt(log, first - 1);
    for (LogEntry entry : entries) {
      assertThat(entry).isEqualTo(entry(first++, entry.term(), term));
      term = entry.term();
    }
    return true;
  }
}
