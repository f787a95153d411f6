// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.message.Message;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import org.jspecify.annotations.Nullable;

/** Observes every event in a cluster. A method throws if the event violates a safety property. */
public interface ClusterObserver {
  /** Called when a node has started for the first time or again. */
  void started(Node node);

  /** Called when a node has lost its disk. */
  void wiped(Node node);

  /** Called after each step of a node. */
  void stepped(Node node);

  /** Called when a node appends an entry to its log in memory. */
  void appended(Node node, EntryId previous, LogEntry entry);

  /** Called when a node has written to its disk. */
  void written(Node node);

  /** Called before a node sends a message. */
  void sending(Node node, Message message);

  /** Called when a node's state machine has applied an entry. */
  void applied(Node node, LogEntry entry);

  /** Called when a node's state machine has failed on an entry. */
  void applyFailed(Node node, LogEntry entry);

  /** Called when a node has taken a snapshot of its state machine. */
  void snapshotTaken(Node node, Snapshot snapshot);

  /** Called when a node's state machine has restored a snapshot. */
  void restored(Node node, Snapshot snapshot);

  /**
   * Called before a node receives a message that the scenario made up.
   *
   * @param snapshot the snapshot that the message transfers, or null
   */
  void injected(Node node, Message message, @Nullable Snapshot snapshot);
}
