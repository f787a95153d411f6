// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.Health;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.hook.StateSize;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.network.ServerContacts;
import io.quorate.runtime.request.RecentShare;
import io.quorate.runtime.storage.DiskMonitor;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.Transport;
import io.quorate.spi.Unreachable;
import io.quorate.text.Failures;
import io.quorate.text.FindingKind;
import io.quorate.text.FindingKind.Trait;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The health of the network and the disk that all nodes of a server share. */
public final class ServerHealth {
  private static final SafeLogger LOG = SafeLogger.limited(ServerHealth.class);

  /** Average time of a sync from which on the disk counts as slow. */
  private static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Time after which a single sync is a problem. */
  private static final long HANGING_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final Transport transport;
  private final Supplier<List<Finding>> incompatible;
  private final DiskMonitor disk;
  private final SyncMeter syncs;
  private final Workers workers;
  private final FindingLog log = new FindingLog();
  private final HeapMonitor heap = new HeapMonitor(Runtime.getRuntime().maxMemory());
  private final AllClearLog allClear;
  private final ServerContacts contacts;
  private final RecentShare timeouts = new RecentShare();
  private final RecentShare pauses = new RecentShare();

  /**
   * Creates the health of a server.
   *
   * @param incompatible tells the findings about members with which this server cannot work
   */
  public ServerHealth(
      Transport transport,
      Supplier<List<Finding>> incompatible,
      DiskMonitor disk,
      SyncMeter syncs,
      Workers workers,
      ServerContacts contacts) {
    this.contacts = contacts;
    this.workers = workers;
    this.transport = transport;
    this.incompatible = incompatible;
    this.disk = disk;
    this.syncs = syncs;
    this.allClear = new AllClearLog(transport.self(), workers, log);
  }

  public AllClearLog allClear() {
    return allClear;
  }

  /** Takes the size of a group's state. It logs a lack of heap, because nobody may ask in time. */
  public void onStateSize(GroupId group, StateSize size) {
    heap.onSize(group, size);
    Finding low = heap.find(transport.self());
    if (low != null) {
      log.onSeen(transport.self(), List.of(low), workers.nanoTime());
    }
  }

  /** Returns the newest heartbeats of the other servers. */
  public ServerContacts contacts() {
    return contacts;
  }

  /** Returns the share of the requests of all groups that time out. */
  public RecentShare timeouts() {
    return timeouts;
  }

  /** Returns the share of the time for which the process stands still. */
  public RecentShare pauses() {
    return pauses;
  }

  /** Returns why this server has no connection to another one, or null. */
  @Nullable
  Unreachable whyUnreachable(NodeId server) {
    try {
      return transport.whyUnreachable(server);
    } catch (RuntimeException e) {
      Failures.log(LOG, "the transport does not say which servers it reaches", e);
      return null;
    }
  }

  /** Returns why the log of this server takes no entries, given that it takes none. */
  String whyNoEntries() {
    NodeId self = transport.self();
    if (disk.filesGone(self) != null) {
      return "log files of " + self + " are gone";
    }
    return disk.lacksDescriptors()
        ? "the process of " + self + " has no free file descriptors"
        : "the disk of " + self + " is full";
  }

  /** Returns the health of the server with these nodes. */
  public Health with(Collection<Health> nodes) {
    return logged(with(nodes, nodes, Health.findings(nodes), UnaryOperator.identity()));
  }

  /**
   * Returns the health of the server with these groups. Each finding names its groups.
   *
   * @param excluded groups that only add their findings
   */
  public Health withGroups(SortedMap<GroupId, Health> groups, Set<GroupId> excluded) {
    return logged(withGroupsUnlogged(groups, excluded));
  }

  private Health logged(Health health) {
    log.onSeen(transport.self(), health.findings(), workers.nanoTime());
    if (!health.ready() || (!health.findings().isEmpty() && log.awaitsEnd())) {
      allClear.watch();
    }
    return health;
  }

  /** Does the same as {@link #withGroups} for the {@link AllClearLog}, and logs no finding. */
  public Health withGroupsUnlogged(SortedMap<GroupId, Health> groups, Set<GroupId> excluded) {
    Map<GroupId, Health> counted = new TreeMap<>(groups);
    excluded.forEach(counted::remove);
    return with(
        counted.values(),
        groups.values(),
        GroupFindings.merge(groups),
        reason -> GroupFindings.waitsFor(reason, groups));
  }

  private Health with(
      Collection<Health> counted,
      Collection<Health> all,
      List<Finding> ofNodes,
      UnaryOperator<String> explain) {
    List<Health> members = counted.stream().filter(node -> !isRemoved(node)).toList();
    // Other groups of this server still work. Only a server without any is not ready.
    String waitsFor = (members.isEmpty() ? all : members)
        .stream()
            .map(Health::waitsFor)
            .filter(why -> !why.isEmpty())
            .findFirst()
            .map(explain)
            .orElse("");
    boolean isLive = counted.stream().allMatch(Health::live);
    List<Finding> found = findings();
    found.addAll(ofNodes);
    addDegraded(found);
    List<Finding> findings = Health.findings(List.of(new Health(isLive, true, "", found))).stream()
        .filter(finding -> !isExplained(finding))
        .toList();
    return new Health(isLive, waitsFor.isEmpty(), waitsFor, findings);
  }

  /** Adds the pauses, or else the timeouts of groups that each have too few requests to judge. */
  private void addDegraded(List<Finding> found) {
    long now = workers.nanoTime();
    Finding degraded = DegradedFinding.ofPauses(transport.self(), pauses, now);
    if (degraded != null) {
      found.removeIf(degraded::isSameAs);
    } else if (found.stream().noneMatch(one -> Trait.EXPLAINS_TIMEOUTS.isOf(one.kind()))) {
      degraded = DegradedFinding.ofTimeouts(transport.self(), timeouts, now);
    }
    if (degraded != null) {
      found.add(degraded);
    }
  }

  private static boolean isRemoved(Health node) {
    return node.findings().stream().anyMatch(finding -> FindingKind.REMOVED.is(finding.kind()));
  }

  /**
   * Returns whether a member does not answer only because of the network. The member or this server
   * reports that.
   */
  private boolean isExplained(Finding finding) {
    try {
      return FindingKind.NO_ANSWER.is(finding.kind()) && transport.isCutOff(finding.server());
    } catch (RuntimeException e) {
      Failures.log(LOG, "the transport does not say which servers others reach", e);
      return false;
    }
  }

  private List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(incompatible.get());
    Finding ofDisk = diskFinding();
    if (ofDisk != null) {
      findings.add(ofDisk);
    }
    Finding ofHeap = heap.find(transport.self());
    if (ofHeap != null) {
      findings.add(ofHeap);
    }
    try {
      findings.addAll(transport.findings());
    } catch (RuntimeException e) {
      Failures.log(LOG, "the transport does not tell its findings", e);
    }
    return findings;
  }

  private @Nullable Finding diskFinding() {
    NodeId self = transport.self();
    Finding gone = disk.filesGone(self);
    if (gone != null) {
      return gone;
    }
    if (disk.lacksDescriptors()) {
      return new Finding(
          FindingKind.DISK_FULL.id(),
          self,
          "The process of " + self + " has no free file descriptors, so its log cannot open the"
              + " next file. It stores no further commands.",
          "Find what holds the files or connections of the process, or raise its limit (ulimit"
              + " -n). The server resumes by itself.");
    }
    if (disk.isFull()) {
      return new Finding(
          FindingKind.DISK_FULL.id(),
          self,
          "The disk of " + self + " is full. It stores no further commands.",
          "Free some space. \"A disk is full\" in docs/operate/recovery.md says how much. Never"
              + " delete files in the data directory.");
    }
    long running = syncs.running();
    long average = syncs.recentAverage();
    boolean isHanging = running >= HANGING_NANOS;
    if (!isHanging && average < SLOW_NANOS) {
      return lowDiskFinding(self);
    }
    return new Finding(
        FindingKind.DISK_SLOW.id(),
        self,
        isHanging
            ? "The disk of " + self + " has not completed an fsync for "
                + FindingTexts.time(running) + "."
            : "The disk of " + self + " needs " + FindingTexts.time(average) + " per sync.",
        "Look for other programs that use the disk, or replace it.");
  }

  private @Nullable Finding lowDiskFinding(NodeId self) {
    long missing = disk.missingBytes();
    return missing <= 0
        ? null
        : new Finding(
            FindingKind.DISK_LOW.id(),
            self,
            "The disk of " + self + " is almost full. It lacks " + FindingTexts.bytes(missing)
                + " for the next file of the log and another snapshot.",
            "Free some space soon, or " + self + " will store no further commands. Never delete"
                + " files in the data directory.");
  }
}
