// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import static java.util.Objects.requireNonNull;

/**
 * The reason why a server cannot be reached.
 *
 * @param cause value by which a finding chooses its advice
 * @param text a few words for people, such as "10.0.0.3:7000 refuses connections"
 */
public record Unreachable(Cause cause, String text) {
  /** The causes, beginning with those for which an attempt has come furthest. */
  public enum Cause {
    /** The server runs, but its connections stall. */
    BROKEN_LINK,
    /** A server answers, but it belongs to another cluster. */
    WRONG_SERVER,
    /** The server runs, but TLS fails, or one end does not accept the other's certificate. */
    CERTIFICATE,
    /** One end has refused the other for another reason. */
    REFUSED,
    /** The port is open, but the process does not react. */
    PAUSED,
    /** The other end has closed the connection during the handshake, without a reason. */
    HANG_UP,
    /** The machine answers, but nobody listens on the port. */
    PORT_CLOSED,
    /** The machine has not answered in time. */
    TIMEOUT,
    /** Only the text tells the cause. */
    OTHER
  }

  /** Checks that no part is null. */
  public Unreachable {
    requireNonNull(cause, "cause");
    requireNonNull(text, "text");
  }

  /** Returns a reason with the cause {@link Cause#OTHER}. */
  public static Unreachable of(String text) {
    return new Unreachable(Cause.OTHER, text);
  }

  @Override
  public String toString() {
    return text;
  }
}
