// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/**
 * The times by which a server judges how long work waits, in nanoseconds. A forwarded command needs
 * about twice as long as a commit. The gaps between the limits are wider, so that all servers
 * notice a shared slowness before any of them takes it for its own.
 *
 * @param timeout the request timeout, or 0 if nothing is judged
 */
public record WaitLimits(long timeout) {
  /** The time of something that has not happened. It can be subtracted from any other time. */
  public static final long NEVER = Long.MIN_VALUE / 4;

  /** Returns limits that no ordinary election reaches, and whose multiples do not overflow. */
  public static WaitLimits of(CoreOptions options) {
    long most = Long.MAX_VALUE >> 12;
    long least = 4 * Math.min(options.electionTimeout(), most);
    long wanted = Math.min(options.requestTimeout(), most);
    return new WaitLimits(wanted == 0 ? 0 : Math.max(least, wanted));
  }

  /** Returns the wait below which a server counts as healthy. */
  public long prompt() {
    return timeout / 10;
  }

  /** Returns the wait from which a follower compares itself with the others. */
  public long slow() {
    return timeout / 5;
  }

  /** Returns the wait of entries from which a follower acts. Evidence counts for as long. */
  public long late() {
    return timeout / 2;
  }

  /** Returns the wait from which a request is about to time out. */
  public long failing() {
    return timeout / 4 * 3;
  }

  /** Returns the longest pause between two attempts to find a better leader. */
  public long longestBackoff() {
    return 64 * timeout;
  }
}
