// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.log.FaultyDisk.Crash;
import io.quorate.log.files.LogFiles;
import io.quorate.model.GroupId;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;

/** The real format on a disk that fails. */
@Tag("slow")
class CrashProperties {
  private static final int STEPS = 50;

  @Property(seed = "1")
  @Label("after any failure, the log has all acknowledged batches, and perhaps the next one")
  void keepsAcknowledgedBatches(@ForAll long seed) throws IOException {
    new Run(new SplittableRandom(seed), false).run();
  }

  @Property(seed = "2")
  @Label("index files, which are never synced, change nothing about that")
  void keepsThemWithIndexFiles(@ForAll long seed) throws IOException {
    new Run(new SplittableRandom(seed), true).run();
  }

  private static final class Run {
    private final SplittableRandom random;
    private final FaultyDisk disk;
    private final RandomBatches batches;
    private final SegmentSize size;
    private final Queue<Runnable> cleanerReads = new ArrayDeque<>();
    private ModelLog expected = ModelLog.EMPTY;
    private SegmentLog storage;

    Run(SplittableRandom random, boolean hasIndexFiles) throws IOException {
      this.random = random;
      this.disk = new FaultyDisk(random);
      this.batches = new RandomBatches(random, disk);
      this.size = new SegmentSize(2_048L << random.nextInt(5), hasIndexFiles);
      this.storage = open();
    }

    void run() throws IOException {
      for (int step = 0; step < STEPS; step++) {
        planFault();
        perhapsRead();
        List<LogWrite> batch = batches.next(expected);
        ModelLog next = expected.after(batch);
        try {
          if (random.nextInt(20) == 0) {
            GroupId removed = batch.get(0).group();
            next = expected.without(removed);
            storage.remove(removed);
          } else {
            storage.write(batch);
          }
          expected = next;
          for (int pieces = random.nextInt(3); pieces > 0; pieces--) {
            storage.reclaimSpace();
          }
          if (random.nextInt(10) == 0) {
            restart(expected);
          }
        } catch (IOException | Crash _) {
          assertThatThrownBy(() -> storage.write(batch)).isInstanceOf(IOException.class);
          restart(next);
        }
      }
    }

    /** Lets a read of the cleaner end now, or only after further writes. */
    private void perhapsRead() {
      if (!cleanerReads.isEmpty() && random.nextBoolean()) {
        cleanerReads.remove().run();
      }
    }

    private void planFault() {
      switch (random.nextInt(12)) {
        case 0, 1, 2 -> disk.crashAfter(random.nextInt(8));
        case 3 -> disk.failSyncAfter(random.nextInt(2));
        case 4 -> disk.limitFreeBytes(random.nextInt(2_000));
        default -> {}
      }
    }

    private void restart(ModelLog next) throws IOException {
      if (random.nextBoolean()) {
        disk.losePower();
      } else if (random.nextBoolean()) {
        closeAnyway();
      }
      storage = open();
      if (next.isIn(storage, RandomBatches.GROUPS)) {
        expected = next;
      }
      assertThat(expected.isIn(storage, RandomBatches.GROUPS)).isTrue();
    }

    /** Opens the log. Some attempts crash, and the next one must find the same log. */
    private SegmentLog open() throws IOException {
      while (true) {
        LogFiles files = disk.start();
        cleanerReads.clear();
        if (random.nextInt(3) == 0) {
          disk.crashAfter(random.nextInt(30));
        }
        try {
          SegmentLog opened = SegmentLog.openUnverified(files, size, new SecureRandom(), read -> {
            cleanerReads.add(read);
            perhapsRead();
          });
          disk.crashAfter(Integer.MAX_VALUE);
          opened.limitIndex(random.nextBoolean() ? 0 : Long.MAX_VALUE);
          opened.verify();
          return opened;
        } catch (Crash _) {
          if (random.nextBoolean()) {
            disk.losePower();
          }
        }
      }
    }

    private void closeAnyway() {
      try {
        storage.close();
      } catch (IOException | Crash _) {
        // The process ends anyway.
      }
    }
  }
}
