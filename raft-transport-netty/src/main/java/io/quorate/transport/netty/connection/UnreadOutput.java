// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.quorate.transport.netty.connection.Connection.OutputState;
import java.time.Duration;

/** The check that closes a connection whose other end has stopped reading. */
final class UnreadOutput {
  private final Connection connection;
  private final Duration deadAfter;
  private OutputState output = OutputState.NONE;
  private int unreadTicks;

  UnreadOutput(Connection connection, Duration deadAfter) {
    this.connection = connection;
    this.deadAfter = deadAfter;
  }

  /** Counts a tick of the keep-alive, and returns whether the connection takes further frames. */
  boolean tick() {
    if (connection.channel().isWritable()) {
      unreadTicks = 0;
      return true;
    }
    OutputState now = connection.outputState();
    unreadTicks = now.equals(output) ? unreadTicks + 1 : 0;
    output = now;
    if (unreadTicks >= KeepAlive.TICKS) {
      connection.close("the other end read nothing for " + deadAfter.toMillis() + " ms");
    }
    return false;
  }
}
