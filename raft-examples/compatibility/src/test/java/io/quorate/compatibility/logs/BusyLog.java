// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.logs;

import io.quorate.log.SegmentLog;
import io.quorate.log.files.DirectoryFiles;
import io.quorate.log.files.LogFiles;
import io.quorate.model.GroupId;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * A program that continues a {@link Workload} in the directory {@code log}, with small segments. It
 * verifies all entries before and after that.
 *
 * <p>The arguments are the number of batches in the log, and the number to reach or {@code kill}.
 * With {@code kill}, the process dies during a merge. It prints the number of durable batches.
 */
public final class BusyLog {
  private static final int SEGMENT_BYTES = 512 << 10;

  private final Workload workload = new Workload();
  private int batches;

  private BusyLog() {}

  /** Runs the program. */
  public static void main(String[] arguments) throws IOException {
    BusyLog program = new BusyLog();
    program.skip(Integer.parseInt(arguments[0]));
    LogFiles files = DirectoryFiles.open(Path.of("log"), () -> 0);
    if (arguments[1].equals("kill")) {
      program.run(new DyingFiles(files, program::die), Workload.COMPACTION_FROM);
      throw new AssertionError("the log has not merged");
    }
    program.run(files, Integer.parseInt(arguments[1]));
    System.out.println(program.batches);
  }

  private void skip(int count) {
    for (; batches < count; batches++) {
      workload.nextDeletions();
      workload.nextBatch();
    }
  }

  private void run(LogFiles files, int count) throws IOException {
    try (SegmentLog log = SegmentLog.open(files, SEGMENT_BYTES, new SecureRandom())) {
      workload.verify(log);
      while (batches < count) {
        for (GroupId group : workload.nextDeletions()) {
          log.remove(group);
        }
        batches++; // The cleaner runs when the batch is durable.
        log.write(workload.nextBatch());
      }
      while (log.reclaimSpace()) {
        // Each call copies a piece.
      }
      workload.verify(log);
    }
  }

  private void die() {
    System.out.println(batches);
    Runtime.getRuntime().halt(0);
  }
}
