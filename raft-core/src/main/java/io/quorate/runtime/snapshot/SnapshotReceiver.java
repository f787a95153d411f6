// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static java.util.Objects.requireNonNull;

import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.runtime.backpressure.ChunkWindow;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.pace.NodePace;
import io.quorate.runtime.pace.PacedChunks;
import io.quorate.runtime.storage.SnapshotSpace;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Stores the chunks of a snapshot that another server sends, and reports the complete snapshot to
 * the core. Receives one snapshot at a time, because the store has room for one unfinished
 * snapshot. The leader's snapshot has priority over those that designated servers share.
 */
final class SnapshotReceiver {
  private static final SafeLogger LOG = SafeLogger.limited(SnapshotReceiver.class);

  /** Number of received bytes in an answer that refuses the snapshot. */
  static final long REFUSED = -1;

  /**
   * Time without a chunk after which a transfer counts as given up. It is shorter than the time for
   * which a designated server repeats its offer.
   */
  private static final long ABANDONED_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Decision about an offered snapshot. */
  private enum Use {
    /** The sender no longer leads, or a shared snapshot is unproved or comes too early. */
    REFUSE,
    /** This server already has this snapshot or a newer one. */
    HELD,
    RECEIVE
  }

  /** An answer that waits, so that the sender pauses. */
  private record DelayedAnswer(SnapshotChunkResponse response, long sendAt) {}

  private final @Nullable SnapshotStore store;
  private final Workers workers;
  private final NodePace pace;
  private final SnapshotSpace space;
  private final MessageSender sender;
  private final NodeId self;
  private final CoreHandle coreHandle;
  private final Compaction compaction;
  private final @Nullable SnapshotRetention oldSnapshots;
  private final LogLimit failures = new LogLimit();
  private @Nullable StoredSnapshot receiving;
  private @Nullable SnapshotSink sink;

  /** Writes to the sink, if there is one. */
  private @Nullable PacedChunks paced;

  /** Answers that wait, at most one window of them. The sender relies on their order. */
  private final Queue<DelayedAnswer> delayed = new ArrayDeque<>();

  /** The leader has sent a chunk of the unfinished snapshot. */
  private boolean isFromLeader;

  /** Time at which the last chunk of the unfinished snapshot arrived. */
  private long lastChunkAt;

  SnapshotReceiver(
      NodeContext node,
      @Nullable SnapshotStore store,
      NodePace pace,
      SnapshotSpace space,
      Compaction compaction,
      @Nullable SnapshotRetention oldSnapshots) {
    this.store = store;
    this.workers = node.workers();
    this.pace = pace;
    this.space = space;
    this.sender = node.sender();
    this.self = node.self();
    this.coreHandle = node.core();
    this.compaction = compaction;
    this.oldSnapshots = oldSnapshots;
  }

  void onChunk(SnapshotChunk chunk, long now) {
    sendDue(workers.nanoTime());
    if (store == null) {
      failures.log(end -> LOG.error(
          "{} sends a snapshot, but this server has no snapshot store (RaftNode.Builder.snapshots){}",
          chunk.from(),
          end));
      answer(chunk, REFUSED);
      return;
    }
    switch (useOf(chunk)) {
      case REFUSE -> answer(chunk, REFUSED);
      case HELD -> complete(chunk);
      case RECEIVE -> {
        try {
          receive(chunk, store, now);
        } catch (Throwable e) {
          failures.log(end -> logFailure(chunk, e, end));
          close();
          answer(chunk, REFUSED);
        }
      }
    }
  }

  /** Sends the answers that are due. Returns the time of the next one. */
  long onTime(long now) {
    sendDue(now);
    return delayed.isEmpty() ? Long.MAX_VALUE : delayed.element().sendAt;
  }

  private void sendDue(long now) {
    while (delayed.size() > ChunkWindow.MAX_CHUNKS
        || (!delayed.isEmpty() && now - delayed.element().sendAt >= 0)) {
      sender.send(List.of(delayed.remove().response));
    }
  }

  /**
   * Logs a failure. An IOException is logged without its stack trace, because its message is enough
   * and other servers could fill the log.
   */
  private static void logFailure(SnapshotChunk chunk, Throwable failure, String end) {
    String what = "receiving a snapshot from " + chunk.from() + " failed";
    if (failure instanceof IOException) {
      LOG.warn("{}: {}{}", what, Failures.describe(failure), end);
    } else {
      Failures.log(LOG, what + end, failure);
    }
  }

  private Use useOf(SnapshotChunk chunk) {
    EntryId last = chunk.install().snapshot().lastIncluded();
    CoreStatus status = coreHandle.status();
    boolean isOtherLog = !chunk.log().equals(status.log());
    if (isOtherLog || (!chunk.shared() && chunk.term() < status.term())) {
      return Use.REFUSE;
    }
    long newest = status.snapshot().index();
    if (!chunk.shared()) {
      // If the state is wrong, the core restores exactly this snapshot, and not a newer one.
      long reached = Math.max(status.lastApplied(), status.base().index());
      return last.index() <= Math.min(newest, reached) ? Use.HELD : Use.RECEIVE;
    }
    if (last.index() <= newest) {
      return Use.HELD;
    }
    // The sender need not be the leader, so the snapshot is right only if this server knows that
    // its last entry is committed. And no snapshot is removed until the newest one is applied.
    return coreHandle.hasCommitted(last) && newest <= status.lastApplied()
        ? Use.RECEIVE
        : Use.REFUSE;
  }

  private void receive(SnapshotChunk chunk, SnapshotStore into, long now) throws IOException {
    InstallSnapshot install = chunk.install();
    StoredSnapshot offered = new StoredSnapshot(install.snapshot(), chunk.size(), chunk.checksum());
    if (chunk.shared() && mustYield(offered, now)) {
      answer(chunk, REFUSED);
      return;
    }
    if (sink == null && into.list(install.group()).contains(offered)) {
      // All chunks had arrived earlier, but this server stopped before it installed the snapshot.
      space.require(into, chunk, chunk.size());
      complete(chunk);
      return;
    }
    SnapshotSink open = sink;
    if (open == null || !offered.equals(receiving)) {
      close();
      open = into.receive(install.group(), offered);
      receiving = offered;
      sink = open;
      paced = pace.remote(open);
      isFromLeader = false;
    }
    space.require(into, chunk, open.position());
    isFromLeader |= !chunk.shared();
    lastChunkAt = now;
    // A chunk with another offset is late or too far ahead. The answer tells which offset this
    // server expects (S7).
    long delay = chunk.offset() == open.position() ? requireNonNull(paced).write(chunk.bytes()) : 0;
    if (open.position() < chunk.size()) {
      if (delay == 0) {
        answer(chunk, open.position());
      } else {
        long sendAt = workers.nanoTime() + delay;
        delayed.add(new DelayedAnswer(response(chunk, open.position()), sendAt));
      }
      return;
    }
    open.publish();
    pace.setSnapshotBytes(chunk.size());
    forgetSink();
    if (oldSnapshots != null) {
      oldSnapshots.remove();
    }
    LOG.info(
        "received the snapshot of {} in {}", install.snapshot().lastIncluded(), coreHandle.id());
    complete(chunk);
  }

  /**
   * Returns whether a shared snapshot must not replace the unfinished one. If each of two snapshots
   * could replace the other, their senders would discard each other's chunks for ever. The leader's
   * snapshot replaces any other, because this server may need it, and so it yields to none.
   */
  private boolean mustYield(StoredSnapshot shared, long now) {
    if (receiving == null || shared.equals(receiving)) {
      return false;
    }
    boolean isUnderWay = now - lastChunkAt < ABANDONED_NANOS;
    return isOlder(shared, receiving)
        || (isUnderWay && (isFromLeader || !isOlder(receiving, shared)));
  }

  private static boolean isOlder(StoredSnapshot one, StoredSnapshot other) {
    return one.metadata().lastIncluded().index()
        < other.metadata().lastIncluded().index();
  }

  private void complete(SnapshotChunk chunk) {
    answer(chunk, chunk.size());
    if (chunk.shared()) {
      compaction.onSnapshot(chunk.install().snapshot());
    } else {
      coreHandle.tell(new Input.Received(chunk.install()));
    }
  }

  private void answer(SnapshotChunk chunk, long received) {
    while (!delayed.isEmpty()) {
      sender.send(List.of(delayed.remove().response));
    }
    sender.send(List.of(response(chunk, received)));
  }

  private SnapshotChunkResponse response(SnapshotChunk chunk, long received) {
    InstallSnapshot install = chunk.install();
    return new SnapshotChunkResponse(
        install.log(),
        self,
        install.from(),
        install.term(),
        install.session(),
        install.snapshot().lastIncluded(),
        chunk.checksum(),
        received);
  }

  private void forgetSink() {
    sink = null;
    paced = null;
    receiving = null;
  }

  /** Closes the unfinished snapshot. The store keeps the received part for later. */
  void close() {
    SnapshotSink open = sink;
    forgetSink();
    if (open != null) {
      try {
        open.close();
      } catch (Throwable e) {
        Failures.log(LOG, "the received part of a snapshot could not be closed", e);
      }
    }
  }
}
