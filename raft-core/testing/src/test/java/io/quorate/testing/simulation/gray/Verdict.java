// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

/**
 * What an oracle says about an episode.
 *
 * @param text the violation, or the situation that is excused
 */
record Verdict(Result result, String text) {
  /** A run with several episodes counts with the last of their results in this order. */
  enum Result {
    /** The situation that the oracle is about did not arise. */
    UNCONCERNED,
    HELD,
    EXCUSED,
    FAILED
  }

  static final Verdict UNCONCERNED = new Verdict(Result.UNCONCERNED, "");
  static final Verdict HELD = new Verdict(Result.HELD, "");

  static Verdict excused(String situation) {
    return new Verdict(Result.EXCUSED, situation);
  }

  static Verdict failed(long at, String violation) {
    return new Verdict(Result.FAILED, "at " + Episode.time(at) + ", " + violation);
  }

  Verdict and(Verdict other) {
    return other.result.compareTo(result) > 0 ? other : this;
  }
}
