// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.oracle;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import io.quorate.testing.invariant.LogImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** The observed state of one server: its disk, and its memory while it runs. */
public final class ObservedServer {
  private final NodeId id;
  private final Map<Long, LogImage> lostDisks = new LinkedHashMap<>();
  private HardState hardState = HardState.INITIAL;
  private LogImage disk = new LogImage(SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY));
  private @Nullable LogImage memory;
  private @Nullable CoreStatus status;
  private long electionTimeout;

  ObservedServer(NodeId id) {
    this.id = id;
  }

  /** Returns the id of the server. */
  public NodeId id() {
    return id;
  }

  /** Returns the hard state on its disk. */
  public HardState hardState() {
    return hardState;
  }

  /** Returns the log of all writes that were reported as durable. */
  public LogImage disk() {
    return disk;
  }

  /** Returns the log in its memory, or null if the server is down or has done nothing yet. */
  public @Nullable LogImage memory() {
    return memory;
  }

  /** Returns its latest status, or null if it is down. */
  public @Nullable CoreStatus status() {
    return status;
  }

  /** Returns the election timeout of its last start, in nanoseconds. */
  public long electionTimeout() {
    return electionTimeout;
  }

  /** Returns whether the server believes that it is the leader. */
  public boolean leads() {
    return status != null && status.role() == RaftRole.LEADER;
  }

  /**
   * Returns the logs on all disks that the server has or had, if the id of the disk passes the
   * test.
   */
  List<LogImage> logs(LongPredicate test) {
    List<LogImage> logs = new ArrayList<>();
    lostDisks.forEach((diskId, log) -> {
      if (test.test(diskId)) {
        logs.add(log);
      }
    });
    if (test.test(hardState.diskId())) {
      logs.add(disk);
    }
    return logs;
  }

  /** Returns whether this is the first disk of the server. */
  boolean isFirstDisk(long diskId) {
    return lostDisks.isEmpty()
        ? diskId == hardState.diskId()
        : diskId == lostDisks.keySet().iterator().next();
  }

  void wiped() {
    lostDisks.put(hardState.diskId(), disk);
    hardState = HardState.INITIAL;
    disk = new LogImage(SnapshotMetadata.bootstrap(ClusterConfiguration.EMPTY));
  }

  /** Takes the present disk for the first one, as a forced configuration does. */
  void forgetLostDisks() {
    lostDisks.clear();
  }

  void began(HardState found, LogImage log, long timeout) {
    electionTimeout = timeout;
    hardState = found;
    disk = log;
    memory = null;
    status = null;
  }

  /** Returns the log in its memory. At first this is a copy of the log on its disk. */
  LogImage currentLog() {
    LogImage log = memory;
    if (log == null) {
      log = disk.copy();
      memory = log;
    }
    return log;
  }

  void died() {
    memory = null;
    status = null;
  }

  void wrote(LogWrite write) {
    if (write.hardState() != null) {
      hardState = write.hardState();
    }
    disk.write(write.base(), write.truncateFrom(), write.entries());
  }

  void observed(CoreStatus now) {
    status = now;
  }

  @Override
  public String toString() {
    return status == null ? id + " down, " + disk : status.toString();
  }
}
