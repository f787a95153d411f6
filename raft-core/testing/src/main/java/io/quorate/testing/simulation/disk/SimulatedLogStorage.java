// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.disk;

import io.quorate.log.SegmentLog;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.testing.simulation.disk.ExpectedLog.Change;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The log storage of a simulated server: a {@link SegmentLog} on a {@link SimulatedDisk}.
 *
 * <p>Operations fail only if the simulation has requested a fault from the disk. After the process
 * has died, every call throws {@link SimulatedCrash}.
 */
final class SimulatedLogStorage implements LogStorage {
  private final SimulatedDisk disk;
  private final SegmentLog log;
  private final ProcessFiles files;
  private final ExpectedLog expected;
  private final DiskObserver observer;
  private boolean hasFailed;
  private boolean isClosed;

  SimulatedLogStorage(
      SimulatedDisk disk,
      SegmentLog log,
      ProcessFiles files,
      ExpectedLog expected,
      DiskObserver observer) {
    this.disk = disk;
    this.log = log;
    this.files = files;
    this.expected = expected;
    this.observer = observer;
  }

  @Override
  public Optional<RecoveredLog> recover(GroupId group) throws IOException {
    synchronized (disk) {
      requireAlive();
      return log.recover(group);
    }
  }

  @Override
  public Set<GroupId> groups() {
    synchronized (disk) {
      return log.groups();
    }
  }

  @Override
  public void write(List<LogWrite> batch) throws IOException {
    writeWithFacts(batch, Map.of());
  }

  @Override
  public Bytes facts(GroupId group) throws IOException {
    synchronized (disk) {
      requireAlive();
      return log.facts(group);
    }
  }

  @Override
  public void writeWithFacts(List<LogWrite> batch, Map<GroupId, Bytes> facts) throws IOException {
    synchronized (disk) {
      change(new Change(batch, facts, null), () -> log.writeWithFacts(batch, facts));
    }
  }

  @Override
  public void remove(GroupId group) throws IOException {
    synchronized (disk) {
      change(new Change(List.of(), Map.of(), group), () -> log.remove(group));
    }
  }

  /** An operation that changes the log. */
  private interface Operation {
    void run() throws IOException;
  }

  private void change(Change change, Operation operation) throws IOException {
    requireAlive();
    if (!hasFailed) {
      expected.begin(change);
    }
    try {
      operation.run();
    } catch (IOException e) {
      hasFailed = true;
      throw e;
    }
    expected.commit();
  }

  @Override
  public Optional<Instant> tornWriteAt() {
    return log.tornWriteAt();
  }

  @Override
  public boolean hasRoom() {
    synchronized (disk) {
      return log.hasRoom();
    }
  }

  @Override
  public boolean reclaimSpace() throws IOException {
    synchronized (disk) {
      requireAlive();
      try {
        return log.reclaimSpace();
      } catch (IOException e) {
        hasFailed = true;
        throw e;
      }
    }
  }

  @Override
  public List<LogEntry> entries(GroupId group, long from, long through, long maxBytes)
      throws IOException {
    synchronized (disk) {
      requireAlive();
      observer.reading();
      return log.entries(group, from, through, maxBytes);
    }
  }

  private void requireAlive() throws IOException {
    if (isClosed) {
      throw new IllegalStateException("the storage is closed");
    }
    if (!disk.isUsedBy(this)) {
      throw new SimulatedCrash();
    }
  }

  @Override
  public void close() throws IOException {
    synchronized (disk) {
      if (disk.isUsedBy(this)) {
        files.setFaulty(false);
        log.close();
        disk.release(this);
      }
      isClosed = true;
    }
  }
}
