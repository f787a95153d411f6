// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import static io.quorate.runtime.multigroup.ElectionLimiter.MAX_ELECTIONS;

/**
 * The number of elections that a server's neighbours can answer in time. Late pre-votes halve it,
 * and each round of prompt ones raises it by one. Missing answers do not count, so a server that is
 * dead, hung or cut off does not slow its own replacement. Safe for use by any thread.
 *
 * <p>Design: {@code docs/design/network.md}.
 */
final class ElectionBackoff {
  /** Number of election timeouts without a pre-vote after which the backoff ends. */
  private static final int MEMORY = 5;

  private double limit = MAX_ELECTIONS;
  private long endsAt = Long.MIN_VALUE;

  /** Time before which the limit stays, because one pause makes many answers late at once. */
  private long halvesFrom = Long.MIN_VALUE;

  synchronized int limit(long now) {
    if (now >= endsAt) {
      limit = MAX_ELECTIONS;
    }
    return (int) limit;
  }

  /** Notes for how long a group has waited for a pre-vote. All times are in nanoseconds. */
  synchronized void onPreVote(long waited, long electionTimeout, long now) {
    int before = limit(now);
    endsAt = now + MEMORY * electionTimeout;
    long eighth = Math.max(1, electionTimeout / 8);
    long excess = waited / eighth - 2;
    if (excess < 0) {
      limit = Math.min(MAX_ELECTIONS, limit + 1.0 / before);
      return;
    }
    // Fewer elections do not shorten a long link. So each further eighth allows only one halving.
    double floor = Math.max(1, MAX_ELECTIONS / Math.pow(2, (double) excess));
    if (limit > floor && now >= halvesFrom) {
      limit = Math.max(floor, limit / 2);
      halvesFrom = now + eighth;
    } else if (limit < floor && waited < electionTimeout / 2) {
      limit = Math.min(floor, limit + 0.25 / before);
    }
  }
}
