// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.patience;

import io.quorate.ReadConsistency;
import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Input;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.context.LateReports;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ReturningCallers;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.request.RequestTracker;
import java.util.function.Consumer;

/**
 * Decides whether a group is patient on this server: many groups are busy, there is memory to
 * spare, and no request has lately waited for the progress of this one.
 *
 * <p>A report waits only while nothing would follow from it. For example, the leader's own write
 * matters only once a follower has the entry too. The loop decides that anew after each batch
 * ({@code LateReports}).
 *
 * <p>No commit notice waits longer during a transfer or a membership change, while the log has
 * outcomes of failed commands, or for a follower that has callers or relays entries.
 *
 * <p>Late reports must not look like trouble. So the delay is far below the limits for stalls, and
 * ends when a quarter of the memory for unwritten entries is used.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>a longer delay for thrift, because a follower that stalls would delay commits for that time
 *   <li>waking no second applier while one runs, because a slow state machine would delay other
 *       groups
 * </ul>
 */
public final class NodePatience {
  /** Number of delays for which a waiting request ends the patience, as others usually follow. */
  private static final int AWAITED_DELAYS = 4;

  /** Number of ticks in the delay. All groups share them, so their alarms wake a thread once. */
  private static final int TICKS = 4;

  private final NodeContext node;
  private final RaftCore core;
  private final CoreOptions options;
  private final BusyGroups busyGroups;
  private final RequestTracker requests;
  private final NodeMemory memory;
  private final ReturningCallers callers;
  private final Runnable wakeApplier;

  private boolean isPatient;

  /** Time until which work that arises in this batch can wait, if the group is patient. */
  private long latest;

  /** A request may wait. Whether one does is checked at {@link #checkAt}. */
  private boolean isAwaited;

  private long checkAt;
  private boolean wasLeader;
  private boolean hasNewEntries;
  private long countedWindow = -1;

  /** The applier may have entries for which it has not been woken. */
  private boolean isApplierLate;

  public NodePatience(
      NodeContext node,
      RaftCore core,
      CoreOptions options,
      BusyGroups busyGroups,
      RequestTracker requests,
      NodeMemory memory,
      ReturningCallers callers,
      Runnable wakeApplier) {
    this.node = node;
    this.core = core;
    this.options = options;
    this.busyGroups = busyGroups;
    this.requests = requests;
    this.memory = memory;
    this.callers = callers;
    this.wakeApplier = wakeApplier;
  }

  /** Notes that a request begins, or begins again. */
  public void onRequest(LoopTask request, long now) {
    if (waits(request)) {
      isAwaited = true;
      checkAt = now + AWAITED_DELAYS * options.patientDelay();
    }
  }

  /** A leader's own commands and local reads need no message or report that could be late. */
  private boolean waits(LoopTask request) {
    return request instanceof PendingRead<?> read
        ? !(read.consistency() instanceof ReadConsistency.Local)
        : !(request instanceof PendingProposal && core.isLeader());
  }

  /** Notes that the group writes entries. */
  public void onEntries() {
    hasNewEntries = true;
  }

  /** Begins or ends the patience. */
  public void beforeFlush(long now, Consumer<Input> toCore) {
    if (wasLeader && !core.isLeader()) {
      isAwaited = true; // Its own commands now depend on the next leader.
    }
    wasLeader = core.isLeader();
    boolean isWanted = busyGroups.areMany(now) && !isAwaited(now) && memory.canReportsWait();
    if (isWanted != isPatient) {
      isPatient = isWanted;
      callers.setPatient(isWanted);
      toCore.accept(new Input.Patient(isWanted));
    }
    if (isPatient) {
      long end = now + options.patientDelay();
      latest = end - end % Math.max(1, options.patientDelay() / TICKS);
    }
  }

  private boolean isAwaited(long now) {
    if (isAwaited && now >= checkAt) {
      isAwaited = requests.isAnyOpen(this::waits);
      checkAt = now + AWAITED_DELAYS * options.patientDelay();
    }
    return isAwaited;
  }

  /** Returns the time at which the applier must begin with entries that can wait. */
  public long nextTickOfApplier() {
    isApplierLate |= isPatient;
    return isPatient ? latest : node.workers().nextTick();
  }

  /** Decides which reports may wait for the next batch. */
  public void afterFlush(long now) {
    if (hasNewEntries && now / BusyGroups.WINDOW_NANOS != countedWindow) {
      countedWindow = now / BusyGroups.WINDOW_NANOS;
      busyGroups.count(now, options.busyGroups());
    }
    hasNewEntries = false;
    boolean canApplierWait = core.canApplyReportWait();
    set(node.core().diskReports(), core.canDiskReportWait());
    set(node.core().applyReports(), canApplierWait);
    if (isApplierLate && !canApplierWait) {
      isApplierLate = false;
      wakeApplier.run();
    }
  }

  private void set(LateReports reports, boolean canWait) {
    if (canWait) {
      reports.allowUntil(latest);
    } else {
      reports.forbid();
    }
  }
}
