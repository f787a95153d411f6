// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.ScenarioFailure;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.Words;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** Commands that check the cluster, either once or after every step. */
final class ExpectCommands {
  /** Parses the words behind the name of an expectation. */
  @FunctionalInterface
  interface Parser {
    Expectation parse(Words words) throws SyntaxException;
  }

  private static final Map<String, Parser> PARSERS = new LinkedHashMap<>();

  static {
    NodeExpectations.addTo(PARSERS);
    LogExpectations.addTo(PARSERS);
    ClientExpectations.addTo(PARSERS);
    NetworkExpectations.addTo(PARSERS);
  }

  private ExpectCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("expect", ExpectCommands::expect);
    parsers.put("always", words -> addStanding(words, true));
    parsers.put("never", words -> addStanding(words, false));
    parsers.put("unwatch", words -> ScenarioContext::clearStanding);
  }

  private static ScenarioCommand expect(Words words) throws SyntaxException {
    Expectation expectation = expectation(words);
    String text = words.source();
    return context -> {
      context.cluster();
      Expectation.Outcome outcome = expectation.evaluate(context);
      if (!outcome.holds()) {
        throw new ScenarioFailure(text + ": " + outcome.actual());
      }
    };
  }

  private static ScenarioCommand addStanding(Words words, boolean always) throws SyntaxException {
    Expectation expectation = expectation(words);
    StandingExpectation standing = new StandingExpectation(
        words.source() + " (line " + words.line() + ")", expectation, always);
    return context -> {
      context.cluster();
      context.addStanding(standing);
    };
  }

  /** Parses an expectation, which may begin with {@code not}. */
  static Expectation expectation(Words words) throws SyntaxException {
    boolean negated = words.skip("not");
    Parser parser = PARSERS.get(words.oneOf(PARSERS.keySet()));
    Expectation expectation = Objects.requireNonNull(parser).parse(words);
    return negated ? expectation.negated() : expectation;
  }
}
