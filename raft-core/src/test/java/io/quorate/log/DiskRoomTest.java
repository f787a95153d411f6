// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import static io.quorate.log.TestLogs.entry;
import static io.quorate.log.TestLogs.fill;
import static io.quorate.log.TestLogs.moveBase;
import static io.quorate.log.TestLogs.verify;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.log.FaultyDisk.Crash;
import io.quorate.log.files.LogFiles;
import io.quorate.model.GroupId;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Logs on a disk whose space runs out. */
@Tag("slow")
class DiskRoomTest {
  private static final int SEGMENT_BYTES = 64 << 10;

  private final FaultyDisk disk = new FaultyDisk(new SplittableRandom(1));

  private SegmentLog open(long freeBytes) throws IOException {
    LogFiles files = disk.start();
    disk.limitFreeBytes(freeBytes);
    return SegmentLog.open(files, SEGMENT_BYTES);
  }

  @Test
  @DisplayName("the disk is full below two segments, and has room again from three on")
  void limits() throws IOException {
    try (SegmentLog storage = open(4 * SEGMENT_BYTES)) {
      assertThat(storage.hasRoom()).isTrue();
      disk.limitFreeBytes(2 * SEGMENT_BYTES - 1);
      fill(storage, 1, 1_000);
      assertThat(storage.hasRoom()).isFalse();
      disk.limitFreeBytes(3 * SEGMENT_BYTES - 1);
      assertThat(storage.hasRoom()).isFalse();
      disk.limitFreeBytes(3 * SEGMENT_BYTES);
      assertThat(storage.hasRoom()).isTrue();
    }
  }

  @Test
  @DisplayName("missing space is known before the next segment begins")
  void warnsEarly() throws IOException {
    try (SegmentLog storage = open(4 * SEGMENT_BYTES)) {
      fill(storage, 1, 1);
      assertThat(storage.missingBytes()).isZero();
      disk.limitFreeBytes(2 * SEGMENT_BYTES - 7);
      assertThat(storage.hasRoom()).isTrue();
      assertThat(storage.missingBytes()).isEqualTo(7);
      assertThat(storage.spareBytes()).isZero();
      disk.limitFreeBytes(2 * SEGMENT_BYTES + 9);
      assertThat(storage.spareBytes()).isEqualTo(9);
      disk.limitFreeBytes(2 * SEGMENT_BYTES);
      assertThat(storage.missingBytes()).isZero();
    }
  }

  @Test
  @DisplayName("files that the log can delete are not missing")
  void surplusFiles() throws IOException {
    try (SegmentLog storage = open(Long.MAX_VALUE)) {
      fill(storage, 1, 10_000);
      storage.write(List.of(moveBase(9_999)));
      disk.limitFreeBytes(2 * SEGMENT_BYTES - 1);
      assertThat(storage.missingBytes()).isZero();
    }
  }

  @Test
  @DisplayName("small writes succeed after other programs have taken all the space")
  void spareFile() throws IOException {
    long last = 2_000;
    try (SegmentLog storage = open(Long.MAX_VALUE)) {
      fill(storage, 1, last);
      disk.limitFreeBytes(0);
      while (storage.hasRoom()) {
        last++;
        fill(storage, last, last);
      }
      fill(storage, last + 1, last + 9);
      // A new segment would need a new file, and there is no space for one.
      storage.write(List.of(moveBase(last)));
      fill(storage, last + 10, last + 10);
    }
    try (SegmentLog storage = open(0)) {
      assertThat(storage.hasRoom()).isFalse();
      fill(storage, last + 11, last + 15);
      verify(storage, last + 1, last + 15);
    }
  }

  @Test
  @DisplayName("groups can be removed after other programs have taken all the space")
  void removesGroups() throws IOException {
    try (SegmentLog storage = open(Long.MAX_VALUE)) {
      for (int group = 0; group < 80; group++) {
        addGroup(storage, group);
      }
      disk.limitFreeBytes(0);
      for (int group = 0; group < 80; group++) {
        storage.remove(new GroupId(100 + group));
      }
    }
    try (SegmentLog storage = open(0)) {
      assertThat(storage.groups()).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("another program may take the rest of a full disk between any check and its write")
  @Tag("thorough")
  void losesRaceForSpace(boolean compacts) throws IOException {
    for (int checks = 1; checks < 60; checks++) {
      FaultyDisk racing = new FaultyDisk(new SplittableRandom(checks));
      long last = 3_000;
      try (SegmentLog storage = SegmentLog.open(racing.start(), SEGMENT_BYTES)) {
        addGroup(storage, 0);
        fill(storage, 1, last);
        racing.limitFreeBytes(SEGMENT_BYTES);
        while (storage.hasRoom()) {
          fill(storage, ++last, last);
        }
        racing.fillAfterChecks(checks);
        if (compacts) {
          storage.write(List.of(moveBase(2_800)));
        }
        for (int i = 0; i < 100 && storage.missingBytes() < 2 * SEGMENT_BYTES; i++) {
          storage.reclaimSpace();
          fill(storage, last + 1, last + 5);
          last += 5;
        }
        assertThat(storage.missingBytes()).isEqualTo(2 * SEGMENT_BYTES);
        fill(storage, last + 1, last + 10);
        last += 10;
        racing.limitFreeBytes(Long.MAX_VALUE);
        assertThat(storage.hasRoom()).isTrue();
      }
      try (SegmentLog next = SegmentLog.open(racing.start(), SEGMENT_BYTES)) {
        verify(next, 2_801, last);
      }
    }
  }

  private static void addGroup(SegmentLog storage, long group) throws IOException {
    storage.write(
        List.of(new LogWrite(new GroupId(100 + group), null, null, 0, List.of(entry(1)))));
  }

  /** Lets other programs take all the space, and writes until the log has noticed it, and on. */
  private long fillDisk(SegmentLog storage, long first) throws IOException {
    disk.limitFreeBytes(0);
    long next = first;
    for (; storage.hasRoom(); next++) {
      fill(storage, next, next);
    }
    fill(storage, next, next + 9);
    return next + 9;
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 200, 1_000})
  @DisplayName("a full disk pauses a log with any number of groups, also for a second time")
  void manyGroups(int groups) throws IOException {
    long last = 0;
    try (SegmentLog storage = open(Long.MAX_VALUE)) {
      for (int group = 0; group < groups; group++) {
        addGroup(storage, group);
      }
      for (int time = 0; time < 2; time++) {
        last = fillDisk(storage, last + 1);
        disk.limitFreeBytes(Long.MAX_VALUE);
        assertThat(storage.hasRoom()).isTrue();
        fill(storage, last + 1, last + 10);
        last += 10;
      }
    }
    try (SegmentLog storage = open(0)) {
      assertThat(storage.groups()).hasSize(groups + 1);
      verify(storage, 1, last);
    }
  }

  @Test
  @DisplayName("the power may fail at each step while the spare file grows")
  void powerFailsWhileSpareFileGrows() throws IOException {
    for (int operations = 0; operations < 70; operations++) {
      FaultyDisk faulty = new FaultyDisk(new SplittableRandom(operations));
      SegmentLog storage = SegmentLog.open(faulty.start(), SEGMENT_BYTES);
      faulty.crashAfter(operations);
      int added = 0;
      try {
        for (; ; added++) {
          addGroup(storage, added);
        }
      } catch (Crash _) {
        faulty.losePower();
      }
      try (SegmentLog next = SegmentLog.open(faulty.start(), SEGMENT_BYTES)) {
        assertThat(next.groups()).hasSizeBetween(added, added + 1);
        faulty.limitFreeBytes(0);
        for (long index = 1; next.hasRoom(); index++) {
          fill(next, index, index);
        }
      }
    }
  }

  @Test
  @DisplayName("the reserve grows with a state that is larger than half a segment")
  void reserveForState() throws IOException {
    try (SegmentLog storage = open(Long.MAX_VALUE)) {
      for (int group = 0; group < 1_000; group++) {
        addGroup(storage, group);
      }
    }
    try (SegmentLog storage = open(3 * SEGMENT_BYTES)) {
      assertThat(storage.hasRoom()).isFalse();
    }
  }

  @Test
  @DisplayName("on a full disk, the log gives files back as soon as it does not need them")
  void shortened() throws IOException {
    try (SegmentLog storage = open(Long.MAX_VALUE)) {
      long last = 2_000;
      fill(storage, 1, last);
      disk.limitFreeBytes(2 * SEGMENT_BYTES - 1);
      while (storage.hasRoom()) {
        last++;
        fill(storage, last, last);
      }
      int files = disk.files().size();
      storage.write(List.of(moveBase(last - 1)));
      assertThat(storage.hasRoom()).isFalse();
      assertThat(disk.files()).hasSizeLessThan(files);
      verify(storage, last, last);
    }
  }

  @Test
  @DisplayName("the space for other files of the server does not count")
  void reservedSpace(@TempDir Path directory) throws IOException {
    AtomicLong reserved = new AtomicLong(Long.MAX_VALUE);
    try (SegmentLog storage = SegmentLog.open(directory, reserved::get)) {
      assertThat(storage.hasRoom()).isFalse();
      reserved.set(0);
      assertThat(storage.hasRoom()).isTrue();
    }
  }
}
