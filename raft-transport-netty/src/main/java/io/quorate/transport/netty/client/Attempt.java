// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.client.ClientResponse;
import io.quorate.transport.netty.NodeAddress;
import org.jspecify.annotations.Nullable;

/** One request for a call, to one server. A call has at most two open ones. */
final class Attempt implements RequestSender.Handler {
  /** Receives the end of attempts. */
  interface Owner {
    void onEnd(Attempt attempt, @Nullable ClientResponse response, @Nullable Throwable failure);
  }

  private final Owner owner;
  final ClientCall<?> call;
  final NodeAddress server;
  final long madeAt;

  Attempt(Owner owner, ClientCall<?> call, NodeAddress server, long madeAt) {
    this.owner = owner;
    this.call = call;
    this.server = server;
    this.madeAt = madeAt;
  }

  /** Returns whether the call waits for this attempt and for no other. */
  boolean isAlone() {
    return equals(call.first) && call.second == null;
  }

  /**
   * A command that has queued in the client may have only milliseconds for its last attempt, in
   * which a busy server completes nothing. So the whole time of the command counts.
   */
  @Override
  public long judgedSince(long sentAt, long limit) {
    return call instanceof CommandCall<?> command && limit == call.deadline
        ? command.madeAt
        : sentAt;
  }

  @Override
  public void onAnswer(@Nullable ClientResponse response, @Nullable Throwable failure) {
    owner.onEnd(this, response, failure);
  }
}
