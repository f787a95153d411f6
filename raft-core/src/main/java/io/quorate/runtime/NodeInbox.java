// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.client.UrgentCommands;
import io.quorate.message.Message;
import io.quorate.message.types.Propose;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.snapshot.SnapshotTransfers;
import io.quorate.runtime.worker.Workers;

/**
 * Passes the received messages of one group to the workers that handle them. If too many bytes of
 * entries or of snapshots wait already, in this group or in the whole server, it drops further
 * ones. Their sender sends them again.
 */
final class NodeInbox {
  /** A message for the loop. Its weight is reserved in the budget until the loop takes it. */
  record Arrived(Message message, ByteBudget budget) implements LoopTask {}

  private final Workers.Worker<LoopTask> loop;
  private final Workers.Worker<SnapshotTransfers.Task> streams;
  private final NodeMemory memory;
  private final UrgentCommands urgent;

  NodeInbox(NodeParts<?, ?> parts) {
    this.loop = parts.node.loop();
    this.streams = parts.snapshots.transfers();
    this.memory = parts.memory;
    this.urgent = parts.urgent;
  }

  void onChunk(SnapshotChunk chunk) {
    if (memory.chunks.take(chunk.bytes().size())) {
      streams.post(new SnapshotTransfers.Arrived(chunk));
    }
  }

  void onChunkResponse(SnapshotChunkResponse response) {
    streams.post(new SnapshotTransfers.Answered(response));
  }

  void toLoop(Message message) {
    long weight = message.weight();
    if (weight == 0 || memory.reserveMessage(weight)) {
      loop.post(new Arrived(message, memory.messages));
    } else if (message instanceof Propose propose
        && urgent.isUrgentMessage(propose)
        && memory.urgentMessages.take(weight)) {
      loop.post(new Arrived(message, memory.urgentMessages));
    }
  }
}
