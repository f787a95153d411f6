// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.clock;

/**
 * The range in which the wall clock of another server lies. All times are in milliseconds, and
 * {@code now} is the time of the inputs.
 *
 * <p>The other server has read its clock after the request was sent, and before the answer arrived.
 * So each answer gives a lower bound. But an answer that shows less than expected may be late, or
 * its clock may have been set back. Only an answer to a request of a known age tells which. For
 * that, the leader begins a round, whose number the followers repeat.
 */
final class ClockEstimate {
  /** Width of the range up to which a round is not worth its while. */
  private static final long PRECISE_MILLIS = 100;

  /** The clock is ahead of the time of inputs by at least this much. */
  private long least;

  /** The clock is ahead of the time of inputs by at most this much. */
  private long most;

  /** Round whose answer will narrow the range, or 0. */
  private long round;

  private long roundBegunAt;

  /** False if the first answer may have had any age. Then {@link #most} means nothing. */
  private boolean hasUpperBound = true;

  /** Creates the estimate from the answer to a request that was sent at this time or later. */
  ClockEstimate(long clock, long askedAt, long now) {
    least = clock - now;
    most = clock - askedAt;
  }

  /** Returns the estimate from the answer to a request of any age. */
  static ClockEstimate atLeast(long clock, long now) {
    ClockEstimate estimate = new ClockEstimate(clock, now, now);
    estimate.hasUpperBound = false;
    return estimate;
  }

  boolean hasUpperBound() {
    return hasUpperBound;
  }

  boolean isNarrowerThan(long millis) {
    return hasUpperBound && most - least < millis;
  }

  /** Notes an answer to a request of any age. */
  void onHeard(long clock, long now) {
    least = clock - now;
    most = Math.max(most, least);
  }

  /** Returns whether the range is wide, and no round for it is under way. */
  boolean needsRound() {
    return round == 0 && most - least > PRECISE_MILLIS;
  }

  void onRoundBegun(long number, long now) {
    if (needsRound()) {
      round = number;
      roundBegunAt = now;
    }
  }

  /** Notes the round of the answer that {@link #onHeard} has just got. */
  void onRoundAnswered(long number, long now) {
    if (round != 0 && number >= round) {
      round = 0;
      most = Math.min(most, least + now - roundBegunAt);
    }
  }

  long earliest(long now) {
    return least + now;
  }

  long latest(long now) {
    return most + now;
  }
}
