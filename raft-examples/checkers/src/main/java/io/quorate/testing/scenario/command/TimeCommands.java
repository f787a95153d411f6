// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.ScenarioFailure;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Commands that let time pass and end timeouts. */
final class TimeCommands {
  private TimeCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("advance", TimeCommands::advance);
    parsers.put("run", TimeCommands::run);
    parsers.put("await", TimeCommands::await);
    parsers.put("timeout", words -> onNode(words, TimeCommands::timeout));
    parsers.put("elect", words -> onNode(words, TimeCommands::elect));
    parsers.put("campaign", words -> onNode(words, TimeCommands::timeout));
    parsers.put("step-down", words -> onNode(words, TimeCommands::stepDown));
    parsers.put("forget-leader", words -> onNode(words, TimeCommands::forgetLeader));
  }

  private static ScenarioCommand advance(Words words) throws SyntaxException {
    Optional<NodeRef> name = words.tryTake(ValueKinds.NODE);
    long nanos = words.take(ValueKinds.DURATION);
    return context -> {
      List<Node> all = context.cluster().all();
      context.time().advance(name.isEmpty() ? all : List.of(context.node(name.get())), nanos);
    };
  }

  private static ScenarioCommand run(Words words) throws SyntaxException {
    long nanos = words.take(ValueKinds.DURATION);
    return context -> {
      context.cluster();
      context.time().run(nanos);
    };
  }

  private static ScenarioCommand await(Words words) throws SyntaxException {
    long nanos = words.take(ValueKinds.DURATION);
    Expectation expectation = ExpectCommands.expectation(words);
    return context -> {
      context.cluster();
      if (!context
          .time()
          .await(nanos, () -> StandingExpectation.evaluate(expectation, context).holds())) {
        throw new ScenarioFailure("not within " + nanos / 1_000_000 + "ms: "
            + StandingExpectation.evaluate(expectation, context).actual());
      }
    };
  }

  private static ScenarioCommand onNode(Words words, BiConsumer<ScenarioContext, Node> action)
      throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    return context -> action.accept(context, context.node(name));
  }

  private static void timeout(ScenarioContext context, Node node) {
    context.time().electionTimeout(node);
  }

  private static void elect(ScenarioContext context, Node node) {
    timeout(context, node);
    context.deliveries().all();
  }

  private static void stepDown(ScenarioContext context, Node node) {
    context.refused(context.client().stepDown(node));
  }

  private static void forgetLeader(ScenarioContext context, Node node) {
    context.refused(context.client().forgetLeader(node));
  }
}
