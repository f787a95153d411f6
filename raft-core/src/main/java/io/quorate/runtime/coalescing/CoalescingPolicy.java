// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.coalescing;

import io.quorate.ReadConsistency;
import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.Input;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.context.DeferredInputs;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.context.ProposalLinger;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.request.RequestTracker;
import java.util.function.Consumer;

/**
 * Decides whether a group is coalescing on this server: many groups are busy, there is memory to
 * spare, and no request has lately waited for the progress of this one.
 *
 * <p>A report waits only while nothing would follow from it. For example, the leader's own write
 * matters only once a follower has the entry too. The loop decides that anew after each batch
 * ({@code DeferredInputs}).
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
public final class CoalescingPolicy {
  /** Number of delays for which a waiting request ends the coalescing, as others usually follow. */
  private static final int AWAITED_DELAYS = 4;

  /** Number of ticks in the delay. All groups share them, so their alarms wake a thread once. */
  private static final int TICKS = 4;

  private final NodeContext node;
  private final RaftCore core;
  private final CoreOptions options;
  private final BusyGroups busyGroups;
  private final RequestTracker requests;
  private final NodeMemory memory;
  private final ProposalLinger linger;
  private final Runnable wakeApplier;

  private boolean isCoalescing;

  /** Time until which work that arises in this batch can wait, if the group is coalescing. */
  private long latest;

  /** A request may wait. Whether one does is checked at {@link #checkAt}. */
  private boolean isAwaited;

  private long checkAt;
  private boolean wasLeader;
  private boolean hasNewEntries;
  private long countedWindow = -1;

  /** The applier may have entries for which it has not been woken. */
  private boolean isApplierLate;

  public CoalescingPolicy(
      NodeContext node,
      RaftCore core,
      CoreOptions options,
      BusyGroups busyGroups,
      RequestTracker requests,
      NodeMemory memory,
      ProposalLinger linger,
      Runnable wakeApplier) {
    this.node = node;
    this.core = core;
    this.options = options;
    this.busyGroups = busyGroups;
    this.requests = requests;
    this.memory = memory;
    this.linger = linger;
    this.wakeApplier = wakeApplier;
  }

  /** Notes that a request begins, or begins again. */
  public void onRequest(LoopTask request, long now) {
    if (waits(request)) {
      isAwaited = true;
      checkAt = now + AWAITED_DELAYS * options.coalescingDelay();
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

  /** Begins or ends the coalescing. */
  public void beforeFlush(long now, Consumer<Input> toCore) {
    if (wasLeader && !core.isLeader()) {
      isAwaited = true; // Its own commands now depend on the next leader.
    }
    wasLeader = core.isLeader();
    boolean isWanted = busyGroups.areMany(now) && !isAwaited(now) && memory.canReportsWait();
    if (isWanted != isCoalescing) {
      isCoalescing = isWanted;
      linger.setCoalescing(isWanted);
      toCore.accept(new Input.Coalescing(isWanted));
    }
    if (isCoalescing) {
      long end = now + options.coalescingDelay();
      latest = end - end % Math.max(1, options.coalescingDelay() / TICKS);
    }
  }

  private boolean isAwaited(long now) {
    if (isAwaited && now >= checkAt) {
      isAwaited = requests.isAnyOpen(this::waits);
      checkAt = now + AWAITED_DELAYS * options.coalescingDelay();
    }
    return isAwaited;
  }

  /** Returns the time at which the applier must begin with entries that can wait. */
  public long nextTickOfApplier() {
    isApplierLate |= isCoalescing;
    return isCoalescing ? latest : node.workers().nextTick();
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

  private void set(DeferredInputs reports, boolean canWait) {
    if (canWait) {
      reports.allowUntil(latest);
    } else {
      reports.forbid();
    }
  }
}
