// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.NodeAddress;

/**
 * The reason why an attempt to connect has failed.
 *
 * @param end how the attempt has ended, which decides about the next one
 * @param why text for people
 * @param cause cause for the advice. It differs from the end after a rejected certificate, and if
 *     the addresses of a name have failed in different ways.
 * @param isRejection whether the other end has ended the connection right after it got the
 *     certificate of this end
 */
public record DialFailure(Cause end, String why, Cause cause, boolean isRejection) {
  public DialFailure(Cause cause, String why) {
    this(cause, why, cause, false);
  }

  /** Returns a failure that no caller treats in a special way. */
  public static DialFailure of(String why) {
    return new DialFailure(Cause.OTHER, why);
  }

  /** Returns why a connection to this address has failed. */
  public Unreachable describe(NodeAddress address) {
    String text = switch (end) {
      case PORT_CLOSED -> " refuses connections";
      case TIMEOUT -> " does not answer";
      default -> ": " + why;
    };
    return new Unreachable(cause, address + text);
  }

  @Override
  public String toString() {
    return why;
  }
}
