// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.NodeId;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.StoredSnapshot;
import java.util.List;

/** Sends snapshots to other servers and receives theirs. It has its own worker. */
public final class SnapshotTransfers implements Workers.Handler<SnapshotTransfers.Task> {
  /** A task for this worker. */
  public sealed interface Task permits Send, Cancel, Arrived, Answered, Share, Read {}

  /** A follower needs a snapshot. */
  public record Send(InstallSnapshot message) implements Task {}

  /** A follower needs no snapshot any more. */
  public record Cancel(NodeId to) implements Task {}

  /** A chunk of a snapshot has arrived. */
  public record Arrived(SnapshotChunk chunk) implements Task {}

  /** A receiver has reported how many bytes it has. */
  public record Answered(SnapshotChunkResponse response) implements Task {}

  /** The server's own state machine has written a snapshot that other members may use. */
  record Share(StoredSnapshot snapshot) implements Task {}

  /**
   * A client reads a part of a snapshot. The action never throws. {@link SnapshotWriter} posts an
   * empty action to wake this worker for the reviews of the {@link CaptureKeeper}.
   */
  record Read(Runnable action) implements Task {}

  private final SnapshotSender sender;
  private final SnapshotReceiver receiver;

  /** Memory that the waiting chunks have reserved. */
  private final ByteBudget chunks;

  private final Workers workers;

  SnapshotTransfers(
      SnapshotSender sender, SnapshotReceiver receiver, ByteBudget chunks, Workers workers) {
    this.sender = sender;
    this.receiver = receiver;
    this.chunks = chunks;
    this.workers = workers;
  }

  @Override
  public long handle(List<Task> tasks) {
    long now = workers.nanoTime();
    for (Task task : tasks) {
      if (task instanceof Send send) {
        sender.send(send.message, now);
      } else if (task instanceof Cancel cancel) {
        sender.cancel(cancel.to);
      } else if (task instanceof Arrived arrived) {
        chunks.giveBack(arrived.chunk.bytes().size());
        receiver.onChunk(arrived.chunk, now);
      } else if (task instanceof Answered answered) {
        sender.onResponse(answered.response, now);
      } else if (task instanceof Share share) {
        sender.share(share.snapshot, now);
      } else if (task instanceof Read read) {
        read.action.run();
      } else {
        throw new IllegalStateException("unhandled task: " + task);
      }
    }
    now = workers.nanoTime();
    return Math.min(receiver.onTime(now), sender.onTime(now));
  }
}
