// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.transport.netty.NodeAddress;

/** One request for a call, to one server. A call has at most two open ones. */
final class Attempt {
  final ClientCall<?> call;
  final NodeAddress server;
  final long madeAt;

  Attempt(ClientCall<?> call, NodeAddress server, long madeAt) {
    this.call = call;
    this.server = server;
    this.madeAt = madeAt;
  }

  /** Returns whether the call waits for this attempt and for no other. */
  boolean isAlone() {
    return equals(call.first) && call.second == null;
  }
}
