// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import java.util.SplittableRandom;
import java.util.function.Predicate;

/**
 * Draws plans from seeds.
 *
 * <p>Each plan has its own mix (swarm testing): some kinds of faults and operations happen often in
 * it, others never. If every plan had a little of everything, none would have much of anything.
 *
 * <p>Each plan also has a random subset of all {@linkplain RunFeature features}.
 *
 * <p>Every second plan contains little besides one or two scripts. Some scripts take a while, and
 * would fail if something else broke every moment.
 */
public final class PlanGenerator {
  private PlanGenerator() {}

  /**
   * Returns the plan of a seed for any workload.
   *
   * @param voters number of servers that the cluster begins with, or 0 to draw this number too
   */
  public static Plan generate(long seed, int voters) {
    return generate(seed, voters, RunFeature::isForUsers);
  }

  /** Returns that plan with all features of the seed, also those about load. */
  public static Plan generateWithLoad(long seed, int voters) {
    return generate(seed, voters, feature -> true);
  }

  /** Returns that plan with those of its {@link Settings#features} that are allowed. */
  public static Plan generate(long seed, int voters, Predicate<RunFeature> allowed) {
    SplittableRandom random = new SplittableRandom(seed);
    Settings settings = new SettingsGenerator(random.split()).draw(seed, voters, allowed);
    PlanDraft draft = new PlanDraft(random.split(), settings);
    RandomRequests requests = new RandomRequests(draft);
    Scripts scripts = new Scripts(draft);
    requests.clients();
    requests.elections();
    if (draft.chance(0.5)) {
      requests.operators();
      new RandomFaults(draft).draw();
      scripts.drawMany();
    } else {
      scripts.drawFew();
    }
    new WitnessScripts(draft).draw();
    requests.furtherGroups();
    requests.remoteClients();
    settings.features().forEach(feature -> feature.addEvents(draft));
    requests.pipelines();
    return draft.plan();
  }
}
