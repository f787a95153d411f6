// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.trace;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.model.NodeId;
import io.quorate.runtime.CoreObserver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Records what the servers of one run do, line by line. {@code docs/spec/QuorateTrace.tla} reads
 * the lines.
 *
 * <p>The specification has no snapshots and no lost disks, so the run must not have any. This class
 * is not thread-safe.
 *
 * <p>Composing a whole batch into one line in Java would put the rules under test into the
 * recorder. No input says exactly when a write became durable, so the recorder takes that from the
 * first message that waited for it, and after a crash from the disk.
 */
public final class TraceRecorder {
  private final int maxLines;
  private final List<TlaRecord> lines = new ArrayList<>();
  private final Map<NodeId, ServerRecorder> servers = new TreeMap<>();

  /** Messages that have certainly left their sender. */
  private final Set<Message> sent = new HashSet<>();

  /**
   * Creates a recorder for a run that is about to start.
   *
   * @param maxLines number of lines after which the recorder ignores further steps. The lines of
   *     one step are never cut off.
   */
  public TraceRecorder(int maxLines) {
    this.maxLines = maxLines;
  }

  /** Returns the observer for a start of a server. Every restart needs a new observer. */
  public CoreObserver observer(NodeId id) {
    ServerRecorder server = servers.computeIfAbsent(id, _ -> new ServerRecorder(id, lines));
    server.onStart();
    return new CoreObserver() {
      @Override
      public void stepped(long now, Input input, RaftCore core) {
        if (!isFull()) {
          if (input instanceof Input.Received received) {
            onArrival(received.message());
          }
          server.onStep(input, core.status());
        }
      }

      @Override
      public void flushed(long now, List<Effect> effects, RaftCore core) {
        if (!isFull()) {
          server.onFlush(effects, core.status());
          for (Effect effect : effects) {
            if (effect instanceof Effect.Send send) {
              sent.addAll(send.messages());
            }
          }
        }
      }
    };
  }

  /**
   * Finishes the write that an arrived message waited for. The message may arrive before its sender
   * learns that the write is on the disk.
   */
  private void onArrival(Message message) {
    ServerRecorder sender = servers.get(message.from());
    if (sender != null && sent.add(message)) {
      sent.addAll(sender.finishWritesBefore(message));
    }
  }

  /** Returns whether the recorder ignores further steps. */
  public boolean isFull() {
    return lines.size() >= maxLines;
  }

  /** Returns the run as recorded so far. */
  public RecordedRun run() {
    return new RecordedRun(
        lines.stream().map(TlaRecord::toString).toList(), Set.copyOf(servers.keySet()));
  }
}
