// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

/** The versions of the protocol that one end of a connection supports. */
public record Versions(int min, int max) {
  /** First version with extension messages, and with fields in requests and responses. */
  public static final int EXTENSIONS = 2;

  /** First version in which requests and responses share frames. */
  public static final int BATCHES = 3;

  /** First version in which the messages of servers share frames. */
  public static final int MERGED_MESSAGES = 4;

  /** First version whose clients get the findings that are only warnings. */
  public static final int WARNINGS = 4;

  /** Versions that this release supports. */
  public static final Versions OWN = new Versions(1, MERGED_MESSAGES);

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
