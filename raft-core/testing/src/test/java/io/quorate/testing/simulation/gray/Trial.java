// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import java.util.Map;

/** A plan that a campaign can play and judge. */
interface Trial {
  long seed();

  /** Returns the name under which a campaign lists a failure. */
  String name();

  /** Returns the arguments with which {@link GrayMain} repeats this plan. */
  String arguments();

  /** Plays the plan, and returns the verdict of each oracle. */
  Map<Enum<?>, Verdict> judge(Timeline timeline);
}
