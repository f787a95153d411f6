// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.application;

import io.quorate.Indexed;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.concurrent.Waits;
import io.quorate.core.api.StopReason;
import io.quorate.runtime.Inspectable;
import io.quorate.runtime.start.NodeSettings;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** A node that the application has started. */
public record Replica(RaftNode<?, ?> node, NodeSettings<?, ?> settings) {
  public long group() {
    return settings.group().value();
  }

  /** Returns false if the application has closed the node. One that has failed is still open. */
  boolean isOpen() {
    return !StopReason.CLOSED.text().equals(node.status().stopReason());
  }

  /** Returns the digest of the present state, or nothing if the node cannot answer now. */
  Optional<Indexed<Long>> digest() {
    try {
      return Optional.of(Waits.join(((Inspectable) node).inspect(settings.stateMachine()::digest)));
    } catch (CompletionException e) {
      if (e.getCause() instanceof RaftException) {
        return Optional.empty();
      }
      throw new AssertionError(
          "digest() of group " + group() + " failed on " + node.id(), e.getCause());
    }
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("group " + group() + ": " + node.status());
    node.health().findings().forEach(finding -> text.append("\n      ").append(finding));
    return text.toString();
  }
}
