// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.quorate.message.types.ServerMessage.Ping;

/** The versions of the protocol that one end of a connection supports. */
public record Versions(int min, int max) {
  /** Versions that this release supports. */
  public static final Versions OWN = new Versions(Ping.LAST_PROTOCOL, Ping.PROTOCOL);

  /** Returns the newest version that both ends support, or 0 if there is none. */
  public int newestCommon(Versions other) {
    int newest = Math.min(max, other.max);
    return newest >= Math.max(min, other.min) ? newest : 0;
  }

  @Override
  public String toString() {
    return min + " to " + max;
  }
}
