// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.testing.Campaigns;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Label;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;

/** Compares a disk with random batches and faults with a storage that has no faults. */
@Tag("slow")
class SimulatedDiskProperties {
  private static final int STEPS = Campaigns.size(15, 80);
  private static final List<Fate> FATES = List.of(Fate.values());

  /** The fate of a write. */
  enum Fate {
    FINE,
    BEFORE,
    TORN,
    UNSYNCED,
    AFTER,
    SYNC_FAILS;

    boolean isCrash() {
      return this == BEFORE || this == TORN || this == UNSYNCED || this == AFTER;
    }
  }

  /** A disk, and a storage without faults that gets every write that the disk reports. */
  private static final class Run {
    private final SplittableRandom random;
    private final RandomBatches batches;
    private final MemoryLogStorage reported = MemoryLogStorage.create();
    private final SimulatedDisk disk = new SimulatedDisk(write -> reported.write(List.of(write)));
    private LogStorage storage;

    Run(long seed) throws IOException {
      random = new SplittableRandom(seed);
      batches = new RandomBatches(random);
      storage = disk.openLog();
    }

    LogContents expected() throws IOException {
      return LogContents.read(reported, RandomBatches.GROUPS);
    }

    double fraction() {
      return switch (random.nextInt(3)) {
        case 0 -> 0;
        case 1 -> 1;
        default -> random.nextDouble();
      };
    }

    void crashAndOpen() throws IOException {
      disk.crash(fraction());
      storage = disk.openLog();
    }

    /** Reads everything in random pieces. Each read must return the right entries or fail. */
    void readAll() throws IOException {
      for (GroupId group : RandomBatches.GROUPS) {
        RecoveredLog log = reported.recover(group).orElse(null);
        for (long from = log == null ? 1 : log.base().lastIncluded().index() + 1;
            log != null && from <= log.lastIndex(); ) {
          long through = from + random.nextLong(Math.min(5, log.lastIndex() - from + 1));
          List<LogEntry> entries = reported.entries(group, from, through, Long.MAX_VALUE);
          try {
            assertThat(storage.entries(group, from, through, Long.MAX_VALUE)).isEqualTo(entries);
          } catch (CorruptLogException e) {
            assertThat(e).hasMessageContaining("group ").hasMessageContaining("index ");
          }
          from = through + 1;
        }
      }
    }
  }

  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  @Label(
      "F2: acknowledged batches survive every crash; other batches survive completely or not at all")
  void survivesCrashes(@ForAll long seed) throws IOException {
    writeWithFaults(seed, STEPS);
  }

  @Example
  @Label("the last bytes of a torn batch do not complete a part of the next one")
  void twoTornWritesInARow() throws IOException {
    writeWithFaults(-322702, 60);
  }

  private static void writeWithFaults(long seed, int steps) throws IOException {
    Run run = new Run(seed);
    for (int step = 0; step < steps; step++) {
      LogContents before = run.expected();
      List<LogWrite> batch = run.batches.next(before);
      Fate fate =
          run.random.nextInt(3) > 0 ? Fate.FINE : FATES.get(run.random.nextInt(FATES.size()));
      if (write(run, batch, fate)) {
        assertThat(LogContents.read(run.storage, RandomBatches.GROUPS)).isEqualTo(run.expected());
      } else {
        run.crashAndOpen();
        if (fate == Fate.BEFORE) {
          assertThat(run.expected()).isEqualTo(before);
        }
      }
      if (run.random.nextInt(10) == 0) {
        run.crashAndOpen();
      }
      assertThat(LogContents.read(run.storage, RandomBatches.GROUPS)).isEqualTo(run.expected());
    }
  }

  /** Writes a batch with one fault. Returns whether the write was acknowledged. */
  private static boolean write(Run run, List<LogWrite> batch, Fate fate) {
    SimulatedDisk disk = run.disk;
    if (fate.isCrash()) {
      disk.crashAt(1, CrashPoint.valueOf(fate.name()), run.fraction(), () -> {});
    }
    if (fate == Fate.SYNC_FAILS) {
      disk.failNextSync(run.fraction());
    }
    try {
      run.storage.write(batch);
      return true;
    } catch (IOException _) {
      assertThatThrownBy(() -> run.storage.write(batch)).isInstanceOf(IOException.class);
      return false;
    } finally {
      disk.mend();
    }
  }

  @Property(seed = "1", tries = 600, edgeCases = EdgeCasesMode.NONE, shrinking = ShrinkingMode.OFF)
  @Label("F2, F8, F9: a damaged disk never returns wrong entries, neither before nor after a start")
  void neverReturnsWrongEntries(@ForAll long seed) throws IOException {
    Run run = new Run(seed);
    for (int step = run.random.nextInt(STEPS); step > 0; step--) {
      run.storage.write(run.batches.next(run.expected()));
    }
    switch (run.random.nextInt(3)) {
      case 0 -> run.disk.rot(run.random.nextDouble());
      case 1 -> run.disk.misdirectNextWrite(run.random.nextDouble());
      default -> run.disk.loseNextWrite();
    }
    for (int writes = run.random.nextInt(4); writes > 0; writes--) {
      try {
        run.storage.write(run.batches.next(run.expected()));
      } catch (IOException _) {
        // The log could not read an entry that it wanted to write again.
      }
      run.readAll();
    }
    run.readAll();

    try {
      run.crashAndOpen();
      assertThat(LogContents.read(run.storage, RandomBatches.GROUPS)).isEqualTo(run.expected());
    } catch (IOException _) {
      // The log refuses to open. It would throw an IllegalStateException for other data.
      assertThatThrownBy(run.disk::openLog).isInstanceOf(IOException.class);
    }
  }
}
