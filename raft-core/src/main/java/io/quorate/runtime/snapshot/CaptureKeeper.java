// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.context.NodeContext;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.SafeLogger;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Owns the {@link KeptCapture}s of one node, and releases each as soon as nobody needs it, because
 * its hard links pin the files that the database has replaced. The core counts a kept capture as a
 * copy until then. The lock keeps the reports of new and of released ones in their order.
 */
final class CaptureKeeper {
  private static final SafeLogger LOG = SafeLogger.limited(CaptureKeeper.class);
  private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Time in which a transfer or a backup may begin, or a transfer resume. */
  private static final long WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The same on a full disk. */
  private static final long SHORT_WAIT_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final class Slot {
    final KeptCapture capture;
    final boolean wasDiskFull;
    long usedAt;

    /** A later capture or copy has the same entry, and the core relies on that one. */
    volatile boolean isReplaced;

    Slot(KeptCapture capture, long now, boolean wasDiskFull) {
      this.capture = capture;
      this.wasDiskFull = wasDiskFull;
      this.usedAt = now;
    }
  }

  private final NodeContext node;
  private final Compaction compaction;
  private final Set<StoredSnapshot> sending;
  private final PinnedSnapshots pinned;

  /** The captures that are not closed yet, the newest first. */
  private final List<Slot> slots = new CopyOnWriteArrayList<>();

  private volatile long releasedIndex;

  CaptureKeeper(
      NodeContext node,
      Compaction compaction,
      Set<StoredSnapshot> sending,
      PinnedSnapshots pinned) {
    this.node = node;
    this.compaction = compaction;
    this.sending = sending;
    this.pinned = pinned;
  }

  List<KeptCapture> usable() {
    return slots.stream()
        .map(slot -> slot.capture)
        .filter(KeptCapture::isUsable)
        .toList();
  }

  /** Returns whether a capture reads its sessions from this stored snapshot. */
  boolean needs(StoredSnapshot light) {
    return slots.stream().anyMatch(slot -> slot.capture.light.equals(light));
  }

  /** Returns the highest index whose capture was released and not replaced, or 0. */
  long releasedIndex() {
    return releasedIndex;
  }

  /** Takes over a capture, and reports it to the core. */
  synchronized void keep(KeptCapture capture) {
    List<KeptCapture> earlier = usable();
    SnapshotMetadata metadata = capture.snapshot.metadata();
    LOG.info("{} keeps the files of {} to send them", node.name(), metadata.lastIncluded());
    replace(capture.index());
    slots.add(
        0, new Slot(capture, node.workers().nanoTime(), node.core().status().diskFull()));
    earlier.stream()
        .filter(other -> other.snapshot.equals(capture.snapshot))
        .forEach(KeptCapture::withdraw);
    compaction.onKept(metadata);
  }

  /** Reports a stored copy to the core. */
  synchronized void onCopied(SnapshotMetadata copy) {
    replace(copy.lastIncluded().index());
    compaction.onCreated(copy, /* isLight= */ false);
  }

  private void replace(long index) {
    releasedIndex = 0;
    slots.stream()
        .filter(slot -> slot.capture.index() == index)
        .forEach(slot -> slot.isReplaced = true);
  }

  /** Releases what nobody needs, on the sender's worker. Returns the time of the next review. */
  long onTime(long now) {
    for (Slot slot : List.copyOf(slots)) {
      if (sending.contains(slot.capture.snapshot)) {
        slot.usedAt = now;
      } else if (!isAwaited(slot, now)) {
        slot.capture.withdraw();
      }
      if (!slot.capture.isUsable()) {
        reportRelease(slot);
        slot.capture.close();
        slots.remove(slot);
      }
    }
    return slots.isEmpty() ? Long.MAX_VALUE : now + REVIEW_NANOS;
  }

  private boolean isAwaited(Slot slot, long now) {
    CoreStatus status = node.core().status();
    // The core begins transfers only with its newest snapshot.
    boolean mayBeSent = !slot.isReplaced
        && slot.capture.index() >= status.snapshot().index()
        && !slot.capture.isDelivered();
    boolean mayBegin = (mayBeSent || slot.capture.awaitsBackup)
        && now - slot.usedAt < (status.diskFull() ? SHORT_WAIT_NANOS : WAIT_NANOS);
    // If the pinned files fill the disk, a failed backup is better than a failed database.
    boolean hasFilledDisk = status.diskFull() && !slot.wasDiskFull;
    return mayBegin || (!hasFilledDisk && pinned.isHeld(slot.capture.snapshot, now));
  }

  private synchronized void reportRelease(Slot slot) {
    if (!slot.isReplaced) {
      releasedIndex = Math.max(releasedIndex, slot.capture.index());
      node.core().tell(new Input.SnapshotReleased(slot.capture.index()));
    }
  }

  /** Closes all captures after the writer has ended. The caller may be the network's thread. */
  void close(CompletableFuture<Void> ended) {
    Runnable closeAll = () -> {
      slots.forEach(slot -> slot.capture.close());
      ended.complete(null);
    };
    if (slots.isEmpty()) {
      ended.complete(null);
      return;
    }
    try {
      node.workers().runAside(closeAll);
    } catch (OutOfMemoryError noThread) {
      closeAll.run();
    }
  }
}
