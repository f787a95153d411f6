// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.command.Expectation.Outcome;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The nodes that an expectation checks: one node, any of several nodes ({@code n1|n2}), or every
 * node that is up.
 *
 * @param names names of the nodes; empty for every node that is up and not a ghost
 */
record ExpectationSubject(List<NodeRef> names) {
  static ExpectationSubject take(Words words) throws SyntaxException {
    return new ExpectationSubject(words.skip("*") ? List.of() : words.take(ValueKinds.NODE_CHOICE));
  }

  /** Returns the nodes. */
  List<Node> nodes(ScenarioContext context) {
    if (names.isEmpty()) {
      return context.cluster().real().stream().filter(Node::isUp).toList();
    }
    return names.stream().map(context::node).toList();
  }

  /**
   * Returns the expectation that every node, or one of the named nodes, meets a condition.
   *
   * @param holds the condition
   * @param seen describes a node for the error message
   */
  Expectation expect(Predicate<Node> holds, Function<Node, String> seen) {
    return context -> {
      List<Node> nodes = nodes(context);
      boolean every = names.isEmpty();
      for (Node node : nodes) {
        // For every node, the first one that fails decides. For a choice, the first one that holds
        // does.
        if (holds.test(node) != every) {
          return new Outcome(!every, node + " " + seen.apply(node));
        }
      }
      List<String> all =
          nodes.stream().map(node -> node + " " + seen.apply(node)).toList();
      return new Outcome(every, String.join(", ", all));
    };
  }
}
