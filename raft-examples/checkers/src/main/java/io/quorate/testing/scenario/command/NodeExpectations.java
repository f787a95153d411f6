// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.command.Expectation.Outcome;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.Range;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Expectations about leaders, and about a node's role, term, vote and progress. */
final class NodeExpectations {
  static final String NONE = "none";

  private static final LineOption<Range> TERM = LineOption.of("term", ValueKinds.RANGE);

  private NodeExpectations() {}

  static void addTo(Map<String, ExpectCommands.Parser> parsers) {
    parsers.put("leader", NodeExpectations::leader);
    parsers.put("no-leader", words -> NodeExpectations::noLeader);
    parsers.put("role", NodeExpectations::role);
    parsers.put("term", words -> number(words, "is in term ", Node::term));
    parsers.put("vote", words -> nodeOrNone(words, "voted for ", Node::votedFor));
    parsers.put("knows-leader", words -> nodeOrNone(words, "has leader=", Node::leader));
    parsers.put("commit", words -> number(words, "has commit index ", Node::commitIndex));
    parsers.put("applied", words -> number(words, "has applied up to ", Node::appliedIndex));
  }

  private static Expectation leader(Words words) throws SyntaxException {
    List<NodeRef> names = words.skip("*") ? List.of() : words.take(ValueKinds.NODE_CHOICE);
    Range term = words.options(TERM).get(TERM);
    return context -> {
      Node leader = context.cluster().leader();
      if (leader == null) {
        return new Outcome(false, "no node leads");
      }
      boolean meant =
          names.isEmpty() || names.stream().map(context::id).anyMatch(leader.id()::equals);
      return new Outcome(
          meant && (term == null || term.contains(leader.term())),
          leader + " leads term " + leader.term());
    };
  }

  private static Outcome noLeader(ScenarioContext context) {
    Node leader = context.cluster().leader();
    return new Outcome(
        leader == null, leader == null ? "no node leads" : leader + " leads term " + leader.term());
  }

  private static Expectation role(Words words) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    Set<String> roles = words.take(ValueKinds.choice(
        "follower", "precandidate", "candidate", "leader", "learner", "stopped", "down"));
    return subject.expect(node -> roles.contains(node.role()), node -> "is " + node.role());
  }

  private static Expectation number(Words words, String verb, ToLongFunction<Node> number)
      throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    Range range = words.take(ValueKinds.RANGE);
    return subject.expect(
        node -> range.contains(number.applyAsLong(node)), node -> verb + number.applyAsLong(node));
  }

  private static Expectation nodeOrNone(
      Words words, String verb, Function<Node, @Nullable NodeId> found) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    List<NodeRef> wanted = words.take(ValueKinds.NODE_OR_NONE);
    return context -> {
      List<String> names = names(context, wanted);
      return subject
          .expect(
              node -> names.contains(nameOf(found.apply(node))),
              node -> verb + nameOf(found.apply(node)))
          .evaluate(context);
    };
  }

  /** Returns the names of the nodes, one of which may be {@code none}. */
  static List<String> names(ScenarioContext context, List<NodeRef> refs) {
    return refs.stream()
        .map(ref -> ref.name().equals(NONE) ? NONE : context.id(ref).value())
        .toList();
  }

  /** Returns the name of a node. The name of null is "none". */
  static String nameOf(@Nullable NodeId node) {
    return node == null ? NONE : node.value();
  }
}
