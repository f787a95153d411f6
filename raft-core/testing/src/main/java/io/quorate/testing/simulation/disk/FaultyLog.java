// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import io.quorate.log.SegmentLog;
import io.quorate.testing.simulation.disk.Directory.Place;
import java.io.IOException;
import java.util.SplittableRandom;

/**
 * The files of a log on a disk, and the knowledge of what a recovery must find there.
 *
 * <p>Each recovery is compared with this knowledge. The log must have everything that was
 * acknowledged, or refuse to open.
 */
final class FaultyLog {
  /** Size of a segment. It is small, so that the log often starts and frees segments. */
  static final int SEGMENT_BYTES = 4 << 10;

  private final SimulatedDisk disk;
  private final DiskObserver observer;
  private Directory files = new Directory();
  private ExpectedLog expected;
  private final SplittableRandom random = new SplittableRandom(0);

  /** A process has opened the log since the last crash. */
  private boolean isInUse;

  /** The bytes may differ from the written ones. */
  private boolean isSuspect;

  /** The power has failed since the last opening. */
  private boolean lostPower;

  /** The last change has survived a crash, but no process has acknowledged or recovered it. */
  private boolean isLastUnconfirmed;

  FaultyLog(SimulatedDisk disk, DiskObserver observer) {
    this.disk = disk;
    this.observer = observer;
    this.expected = new ExpectedLog(observer);
  }

  int fileCount() {
    return files.names().size();
  }

  ExpectedLog expected() {
    return expected;
  }

  /**
   * Opens the log for a new process.
   *
   * @throws IOException if the log is damaged, or if it has lost its last write and cannot notice
   * @throws IllegalStateException if the log should have found other data, or noticed its loss
   */
  SimulatedLogStorage open() throws IOException {
    settle();
    isInUse = true;
    ProcessFiles process = new ProcessFiles(disk, files);
    SegmentLog log = SegmentLog.open(process, SEGMENT_BYTES, random);
    LogContents found = LogContents.read(log, expected.groups());
    String difference = found.differenceTo(expected.contents());
    if (difference != null) {
      log.close();
      // After a power failure, the mark of the last acknowledged write may be old. So the loss of
      // this write looks like a write that was interrupted. A misdirected write can also destroy
      // the one before it.
      boolean mayBeTorn = lostPower
          ? expected.lacksLastChange(found)
          : isLastUnconfirmed && expected.lacksOnlyLastChange(found);
      if (isSuspect && mayBeTorn) {
        throw new IOException(difference);
      }
      throw new IllegalStateException(difference);
    }
    isSuspect = false;
    lostPower = false;
    isLastUnconfirmed = false;
    process.setFaulty(true);
    return new SimulatedLogStorage(disk, log, process, expected, observer);
  }

  /**
   * Ends the process. Unsynced changes are lost if the power fails too. Without a process, nothing
   * happens, because it is already known what has survived.
   */
  void crash(double survives) {
    if (!isInUse) {
      return;
    }
    isInUse = false;
    if (survives < 1) {
      files.losePower(PendingFaults.survivors(survives));
      lostPower = true;
    }
    settle();
  }

  /** Finds out whether an interrupted write has survived, by opening a copy of the files. */
  private void settle() {
    if (expected.isCertain()) {
      return;
    }
    ProcessFiles copy = new ProcessFiles(disk, files.copy());
    try (SegmentLog log = SegmentLog.open(copy, SEGMENT_BYTES, new SplittableRandom(1))) {
      isLastUnconfirmed = expected.settle(LogContents.read(log, expected.groups()));
    } catch (IOException _) {
      // The next process gets the same exception.
    }
  }

  Directory copy() {
    return files.copy();
  }

  /** Replaces the files, and expects from now on only what they contain. */
  void replace(Directory others) throws IOException {
    ProcessFiles copy = new ProcessFiles(disk, others.copy());
    try (SegmentLog log = SegmentLog.open(copy, SEGMENT_BYTES, new SplittableRandom(1))) {
      expected = new ExpectedLog(observer, LogContents.read(log, expected.groups()));
    }
    files = others;
  }

  /** Records that the bytes may differ from what was written. */
  void suspect() {
    isSuspect = true;
  }

  void flip(double where) {
    Place place = files.place(where);
    if (place != null) {
      place.file().flip(place.sector(), place.bit());
      suspect();
    }
  }

  /** Writes bytes to a wrong place that already contains data. */
  void overwrite(double where, byte[] bytes) {
    Place place = files.place(where);
    if (place != null) {
      place.file().overwrite(place.sector(), bytes);
    }
    suspect();
  }
}
