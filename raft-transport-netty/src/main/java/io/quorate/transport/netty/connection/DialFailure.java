// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import io.quorate.text.LegacyPhrases;
import io.quorate.transport.netty.NodeAddress;

/**
 * The reason why an attempt to connect has failed.
 *
 * @param why text for people
 * @param isRejection whether the other end has ended the connection right after it got the
 *     certificate of this end
 */
public record DialFailure(Cause cause, String why, boolean isRejection) {
  /** The causes that callers treat differently. */
  public enum Cause {
    /** The machine answers, but nobody listens on the port. */
    PORT_CLOSED,
    /** The machine has not answered in time. */
    TIMEOUT,
    /** The other end has closed the connection during the handshake, without a reason. */
    HANG_UP,
    OTHER
  }

  public DialFailure(Cause cause, String why) {
    this(cause, why, false);
  }

  /** Returns a failure that no caller treats in a special way. */
  public static DialFailure of(String why) {
    return new DialFailure(Cause.OTHER, why);
  }

  /** Returns in words why a connection to this address has failed. */
  public String describe(NodeAddress address) {
    return switch (cause) {
      case PORT_CLOSED -> address + " " + LegacyPhrases.PORT_CLOSED;
      case TIMEOUT -> address + " does not answer";
      case HANG_UP, OTHER -> address + ": " + why;
    };
  }

  @Override
  public String toString() {
    return why;
  }
}
