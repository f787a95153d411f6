// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.Input;
import io.quorate.message.AdminRequest;
import io.quorate.message.AdminResponse;
import io.quorate.message.Message;
import io.quorate.message.Propose;
import io.quorate.message.ProposeResponse;
import io.quorate.message.SnapshotChunk;
import io.quorate.message.SnapshotChunkResponse;
import io.quorate.runtime.backpressure.NodeMemory;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.snapshot.SnapshotTransfers;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Passes the received messages of one group to the workers that handle them. If too many bytes of
 * entries or of snapshots wait already, in this group or in the whole server, it drops further
 * ones. Their sender sends them again.
 */
final class NodeInbox {
  private final Workers.Worker<LoopTask> loop;
  private final Workers.Worker<SnapshotTransfers.Task> streams;
  private final NodeMemory memory;

  NodeInbox(Queues queues, NodeMemory memory) {
    this.loop = queues.loop();
    this.streams = queues.streams();
    this.memory = memory;
  }

  void receive(Message message) {
    LoopTask task = taskOf(message);
    if (task != null) {
      loop.post(task);
    }
  }

  /** Receives messages that have arrived together, and handles them on this thread if possible. */
  void receive(List<Message> messages) {
    List<LoopTask> tasks = new ArrayList<>(messages.size());
    for (Message message : messages) {
      LoopTask task = taskOf(message);
      if (task != null) {
        tasks.add(task);
      }
    }
    if (!tasks.isEmpty()) {
      loop.handleHere(tasks);
    }
  }

  /** Returns the task of the loop, or null if the loop does not get this message. */
  private @Nullable LoopTask taskOf(Message message) {
    if (message instanceof SnapshotChunk chunk) {
      if (memory.chunks.take(chunk.bytes().size())) {
        streams.post(new SnapshotTransfers.Arrived(chunk));
      }
      return null;
    }
    if (message instanceof SnapshotChunkResponse response) {
      streams.post(new SnapshotTransfers.Answered(response));
      return null;
    }
    long weight = message.weight();
    if (weight > 0 && !memory.reserveMessage(weight)) {
      return null;
    }
    if (message instanceof Propose propose) {
      return new NodeLoop.Proposed(propose);
    }
    if (message instanceof AdminRequest request) {
      return new NodeLoop.Asked(request);
    }
    if (message instanceof AdminResponse response) {
      return new NodeLoop.Told(response);
    }
    return message instanceof ProposeResponse response
        ? new NodeLoop.Answered(response)
        : new LoopTask.Step(new Input.Received(message));
  }

  /** Frees the space of a message, because the loop of the group handles it now. */
  void onTaken(Message message) {
    long weight = message.weight();
    if (weight > 0) {
      memory.messages.giveBack(weight);
    }
  }
}
