// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.message.Message;
import org.jspecify.annotations.Nullable;

/** A message in flight. Each copy of a message is an object of its own. */
public final class MessageInFlight {
  private final Message message;
  private final boolean injected;
  private final @Nullable SnapshotInFlight stream;

  MessageInFlight(Message message, boolean injected, @Nullable SnapshotInFlight stream) {
    this.message = message;
    this.injected = injected;
    this.stream = stream;
  }

  public Message message() {
    return message;
  }

  /** Returns whether the scenario made up this message. */
  boolean isInjected() {
    return injected;
  }

  /** Returns the snapshot that the message transfers, or null. */
  @Nullable
  SnapshotInFlight stream() {
    return stream;
  }

  /** Returns another copy of the message. */
  MessageInFlight copy() {
    if (stream != null) {
      stream.copied();
    }
    return new MessageInFlight(message, injected, stream);
  }
}
