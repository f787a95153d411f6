// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.CorruptLogException;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests one fault at a time. {@link SimulatedDiskProperties} tries combinations. */
@Tag("slow")
class SimulatedDiskTest {
  private static final GroupId G = new GroupId(4);
  private static final long PLENTY = 1 << 20;

  private final SimulatedDisk disk = new SimulatedDisk(write -> {
    if (!write.entries().isEmpty()) {
      assertThat(durableEntries())
          .as("the disk has the entry before the observer is called")
          .containsAll(write.entries());
    }
  });

  private List<LogEntry> durableEntries() {
    return disk.durableEntries(G);
  }

  private static LogWrite append(long index) {
    LogEntry entry =
        new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8("the entry of index " + index));
    return new LogWrite(G, null, null, 0, List.of(entry));
  }

  private static LogStorage fill(SimulatedDisk disk, int entries) throws IOException {
    LogStorage storage = disk.openLog();
    for (int index = 1; index <= entries; index++) {
      storage.write(List.of(append(index)));
    }
    return storage;
  }

  private long lastIndex() {
    return disk.image(G).map(RecoveredLog::lastIndex).orElse(0L);
  }

  @Test
  @DisplayName("a crash happens once, in the requested operation, and the storage is then unusable")
  void countsOperations() throws IOException {
    int[] deaths = new int[1];
    LogStorage storage = disk.openLog();
    storage.write(List.of(append(1))); // The first write of a group also enlarges the spare file.
    disk.crashAt(3, CrashPoint.BEFORE, 0, () -> deaths[0]++);
    storage.write(List.of(append(2)));
    storage.write(List.of(append(3)));
    assertThatThrownBy(() -> storage.write(List.of(append(4)))).isInstanceOf(SimulatedCrash.class);
    assertThat(deaths[0]).isEqualTo(1);
    assertThatThrownBy(() -> storage.entries(G, 1, 1, PLENTY)).isInstanceOf(SimulatedCrash.class);
    assertThatThrownBy(() -> storage.recover(G)).isInstanceOf(SimulatedCrash.class);
    storage.close();

    disk.openLog().write(List.of(append(4)));
    assertThat(lastIndex()).isEqualTo(4);
    assertThat(deaths[0]).isEqualTo(1);
  }

  @Test
  @DisplayName("a requested crash is forgotten if the process dies before")
  void forgetsCrashOfDeadProcess() throws IOException {
    LogStorage storage = fill(disk, 1);
    disk.crashAt(1, CrashPoint.BEFORE, 0, () -> {
      throw new AssertionError("the old process died again");
    });
    disk.crash(1);
    assertThatThrownBy(() -> storage.write(List.of(append(2)))).isInstanceOf(SimulatedCrash.class);
    disk.openLog().write(List.of(append(2)));
    assertThat(lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("F1: a failed sync is final until the log is opened again")
  void latchesFailedSync() throws IOException {
    LogStorage storage = fill(disk, 1);
    disk.failNextSync(0);
    assertThatThrownBy(() -> storage.write(List.of(append(2)))).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> storage.write(List.of(append(2)))).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> storage.entries(G, 1, 1, PLENTY)).isInstanceOf(IOException.class);
    disk.crash(0);
    assertThat(lastIndex()).isEqualTo(1);
    disk.openLog().write(List.of(append(2)));
    assertThat(lastIndex()).isEqualTo(2);
  }

  @Test
  @DisplayName("F1: a write whose sync failed is written again if the next process can read it")
  void writesAgainAfterFailedSync() throws IOException {
    LogStorage storage = fill(disk, 1);
    disk.failNextSync(0);
    assertThatThrownBy(() -> storage.write(List.of(append(2)))).isInstanceOf(IOException.class);
    disk.crash(1);
    assertThat(lastIndex()).as("the system returns what the disk does not have").isEqualTo(2);
    disk.openLog();
    disk.crash(0);
    assertThat(disk.openLog().entries(G, 1, 2, PLENTY))
        .isEqualTo(durableEntries())
        .hasSize(2);
  }

  @Test
  @DisplayName("F15: a log on a full disk has no room for commands, but has reserved some space")
  void survivesFullDisk() throws IOException {
    LogStorage storage = fill(disk, 1);
    disk.full(true);
    while (storage.hasRoom()) {
      storage.write(List.of(append(lastIndex() + 1)));
    }
    long last = lastIndex();
    storage.write(List.of(append(last + 1)));
    disk.full(false);
    assertThat(storage.hasRoom()).isTrue();
    assertThat(lastIndex()).isEqualTo(last + 1).isGreaterThan(10);
  }

  @Test
  @DisplayName("reads fail as often as requested and then succeed")
  void failsReads() throws IOException {
    LogStorage storage = fill(disk, 2);
    disk.failReads(2);
    assertThatThrownBy(() -> storage.entries(G, 1, 2, PLENTY)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> storage.entries(G, 1, 2, PLENTY)).isInstanceOf(IOException.class);
    assertThat(storage.entries(G, 1, 2, PLENTY)).hasSize(2);
  }

  @Test
  @DisplayName("F2, F7: a log with a flipped bit does not open, unless nothing needs the bit")
  void noticesFlippedBits() throws IOException {
    int refused = 0;
    for (int percent = 0; percent < 100; percent++) {
      SimulatedDisk other = new SimulatedDisk(DiskObserver.NONE);
      fill(other, 100).close();
      other.rot(percent / 100.0);
      try {
        assertThat(other.openLog().entries(G, 1, 100, PLENTY)).hasSize(100);
      } catch (IOException _) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(80);
  }

  @Test
  @DisplayName("F9: while the server runs, only reads of damaged records fail")
  void readsAroundDamage() throws IOException {
    LogStorage storage = fill(disk, 2);
    disk.loseNextWrite();
    storage.write(List.of(append(3)));
    storage.write(List.of(append(4)));
    assertThat(storage.entries(G, 1, 2, PLENTY)).hasSize(2);
    assertThatThrownBy(() -> storage.entries(G, 3, 3, PLENTY))
        .isInstanceOf(CorruptLogException.class)
        .hasMessageContaining("group 4, index 3");
  }

  @ParameterizedTest
  @DisplayName(
      "the loss of the last write is noticed, unless the power fails; nobody may go on then")
  @ValueSource(doubles = {0, 1})
  void losesLastWrite(double survives) throws IOException {
    LogStorage storage = fill(disk, 2);
    disk.loseNextWrite();
    storage.write(List.of(append(3)));
    disk.crash(survives);
    assertThatThrownBy(disk::openLog)
        .isInstanceOf(IOException.class)
        .hasMessageContaining(survives == 1 ? "this write was acknowledged" : "instead of");
  }

  @ParameterizedTest
  @DisplayName("a lost write is noticed after the next write, even if the power fails")
  @ValueSource(ints = {0, 2})
  void noticesGap(int before) throws IOException {
    LogStorage storage = fill(disk, before);
    disk.loseNextWrite();
    storage.write(List.of(append(before + 1)));
    storage.write(List.of(append(before + 2)));
    disk.crash(0);
    assertThatThrownBy(disk::openLog).isInstanceOf(CorruptLogException.class);
  }

  @Test
  @DisplayName("F8: a misdirected write is noticed, unless it lands in its own place")
  void noticesMisdirection() throws IOException {
    int refused = 0;
    for (int percent = 0; percent < 100; percent++) {
      SimulatedDisk other = new SimulatedDisk(DiskObserver.NONE);
      LogStorage storage = fill(other, 100);
      other.misdirectNextWrite(percent / 100.0);
      storage.write(List.of(append(101)));
      other.crash(1);
      try {
        assertThat(other.openLog().entries(G, 1, 101, PLENTY)).hasSize(101);
      } catch (IOException _) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(80);
  }

  @Test
  @DisplayName("the observer is called for a write that survives without its sync")
  void reportsUnsyncedWrite() throws IOException {
    LogStorage storage = fill(disk, 1);
    disk.crashAt(1, CrashPoint.UNSYNCED, 1, () -> assertThat(lastIndex()).isEqualTo(2));
    assertThatThrownBy(() -> storage.write(List.of(append(2)))).isInstanceOf(SimulatedCrash.class);
    assertThat(disk.openLog().entries(G, 2, 2, PLENTY)).isEqualTo(append(2).entries());
  }
}
