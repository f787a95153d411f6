// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.load;

import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Draws and runs the drills about load that the features of a run ask for. */
public final class LoadDrills {
  private LoadDrills() {}

  /**
   * Runs the drills.
   *
   * @param trace gets a line before each drill
   */
  public static void run(Settings settings, Consumer<String> trace) {
    SplittableRandom random = new SplittableRandom(settings.seed());
    if (settings.has(RunFeature.OVERLOADED_GROUPS)) {
      run(OverloadDrill.draw(random.split()), trace);
    }
    if (settings.has(RunFeature.SLOW_CATCH_UP)) {
      run(CatchUpDrill.draw(random.split()), trace);
    }
    if (settings.has(RunFeature.SLOW_VOTES)) {
      run(SlowVotesDrill.draw(random.split()), trace);
    }
    if (settings.has(RunFeature.SLOW_CATCH_UP)) {
      run(JoinDrill.draw(random.split()), trace);
    }
  }

  private static void run(Runnable drill, Consumer<String> trace) {
    trace.accept("*** " + drill);
    drill.run();
  }
}
