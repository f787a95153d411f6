// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;

/**
 * Reference to several nodes in a scenario.
 *
 * @param names names of the nodes; empty for {@code *}, which means all nodes except ghosts
 */
record NodeSelection(List<NodeRef> names) {
  /** Parses names, or {@code *}. Stops at an option and at the given stop words. */
  static NodeSelection take(Words words, List<String> stops) throws SyntaxException {
    if (words.skip("*")) {
      return new NodeSelection(List.of());
    }
    return new NodeSelection(words.takeAll(ValueKinds.NODE, stops));
  }

  /** Returns whether this refers to all nodes. */
  boolean isAll() {
    return names.isEmpty();
  }

  /**
   * Returns the nodes that an expectation checks. For {@code *} these are the nodes that are up.
   */
  List<Node> subjects(ScenarioContext context) {
    return isAll() ? new ExpectationSubject(names).nodes(context) : context.nodes(this);
  }
}
