// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.testing.invariant.Property;
import java.util.ArrayList;
import java.util.List;

/**
 * A shortest run that violates a property.
 *
 * @param property the violated property
 * @param what description of the violation
 * @param steps number of steps in the run
 * @param lines the run as a scenario, whose last line fails
 */
public record Counterexample(Property property, String what, int steps, List<String> lines) {
  public Counterexample {
    lines = List.copyOf(lines);
  }

  /**
   * Returns the run as a scenario file.
   *
   * @param bounds the bounds of the search, for the comment in the file
   */
  public List<String> scenario(SearchBounds bounds) {
    List<String> scenario = new ArrayList<>();
    scenario.add("# Found by the model checker, in " + steps + " steps:");
    scenario.add("# " + what);
    scenario.add("# within " + bounds);
    scenario.addAll(lines);
    return scenario;
  }
}
