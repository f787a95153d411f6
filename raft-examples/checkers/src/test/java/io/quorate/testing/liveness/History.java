// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import java.util.ArrayList;
import java.util.List;

/**
 * What happens to a cluster before it must recover.
 *
 * @param setup the commands that declare the cluster
 * @param steps the arguments of {@link Play#step}
 * @param down the servers that stay down for good afterwards
 */
record History(List<String> setup, List<String> steps, List<String> down) {
  /** Plays this history and its ending on a new cluster. */
  Verdict play() {
    Play play = new Play(setup);
    try {
      steps.forEach(play::step);
      return new Ending(play, down).judge();
    } catch (Play.Broken e) {
      return e.verdict;
    }
  }

  /** Returns a history that fails in the same way, and needs each of its steps for that. */
  History shrink(Verdict.Fault fault) {
    History shortest = this;
    for (int before = Integer.MAX_VALUE; shortest.steps.size() < before; ) {
      before = shortest.steps.size();
      for (int length : List.of(8, 4, 2, 1)) {
        for (int from = shortest.steps.size() - length; from >= 0; from--) {
          History shorter = shortest.without(from, length);
          if (shorter.play() instanceof Verdict.Failed failed && failed.fault() == fault) {
            shortest = shorter;
            from = Math.min(from, shortest.steps.size() - length + 1);
          }
        }
      }
    }
    return shortest;
  }

  private History without(int from, int length) {
    List<String> rest = new ArrayList<>(steps);
    rest.subList(from, from + length).clear();
    return new History(setup, rest, down);
  }
}
