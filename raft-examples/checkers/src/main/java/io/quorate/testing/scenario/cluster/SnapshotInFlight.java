// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.Input;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.InstallSnapshotResponse;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot on its way to another node, together with the message that announces it. The transfer
 * lasts until the sender has the answer.
 *
 * <p>The transfer fails if all copies of the message are lost, if the receiver crashes before it
 * answers, or if the answer is lost. Its sender is then told, unless the sender has restarted.
 */
final class SnapshotInFlight {
  private final InstallSnapshot message;
  private final Snapshot snapshot;
  private final @Nullable Node sender;
  private final long senderStarts;
  private int copies = 1;
  private boolean arrived;

  private SnapshotInFlight(InstallSnapshot message, Snapshot snapshot, @Nullable Node sender) {
    this.message = message;
    this.snapshot = snapshot;
    this.sender = sender;
    this.senderStarts = sender == null ? 0 : sender.starts();
  }

  /** Returns a snapshot that a core sends. */
  static SnapshotInFlight of(Node sender, InstallSnapshot message, Snapshot snapshot) {
    return new SnapshotInFlight(message, snapshot, sender);
  }

  /** Returns a snapshot that the scenario made up. */
  static SnapshotInFlight injected(InstallSnapshot message, Snapshot snapshot) {
    return new SnapshotInFlight(message, snapshot, null);
  }

  /** Returns the message that announces the snapshot. */
  InstallSnapshot message() {
    return message;
  }

  /** Returns the snapshot. */
  Snapshot snapshot() {
    return snapshot;
  }

  /** Counts one more copy of the message. */
  void copied() {
    copies++;
  }

  /** Records that a copy has reached the receiver. */
  void arrived() {
    copies--;
    arrived = true;
  }

  /** Records that a copy is lost. */
  void copyLost() {
    copies--;
  }

  /** Returns whether all copies are lost. */
  boolean isLost() {
    return copies == 0 && !arrived;
  }

  /** Returns whether this node has received the snapshot. */
  boolean hasArrivedAt(NodeId node) {
    return arrived && node.equals(message.to());
  }

  /** Returns whether this response ends the transfer. */
  boolean isAnsweredBy(InstallSnapshotResponse response) {
    return hasArrivedAt(response.from())
        && response.to().equals(message.from())
        && response.session() == message.session();
  }

  /** Returns the sender, or null if it no longer waits for the answer. */
  @Nullable
  Node waitingSender() {
    return sender != null && sender.isUp() && sender.starts() == senderStarts ? sender : null;
  }

  /** Returns the input that tells the sender about the failure. */
  Input failure() {
    return new Input.SnapshotFailed(message.to(), message.session());
  }
}
