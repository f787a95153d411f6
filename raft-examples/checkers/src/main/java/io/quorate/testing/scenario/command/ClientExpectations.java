// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.ScenarioFailure;
import io.quorate.testing.scenario.cluster.TrackedChange;
import io.quorate.testing.scenario.cluster.TrackedProposal;
import io.quorate.testing.scenario.cluster.TrackedRead;
import io.quorate.testing.scenario.cluster.TrackedTransfer;
import io.quorate.testing.scenario.command.Expectation.Outcome;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.Range;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** Expectations about the states that clients read and the outcomes of their requests. */
final class ClientExpectations {
  private static final LineOption<Range> INDEX = LineOption.of("index", ValueKinds.RANGE);

  private ClientExpectations() {}

  static void addTo(Map<String, ExpectCommands.Parser> parsers) {
    parsers.put("state", ClientExpectations::state);
    parsers.put("count", ClientExpectations::count);
    parsers.put("same-state", ClientExpectations::sameState);
    parsers.put("proposal", ClientExpectations::proposal);
    parsers.put("read", ClientExpectations::read);
    parsers.put("change", ClientExpectations::change);
    parsers.put("transfer", ClientExpectations::transfer);
    parsers.put("error", ClientExpectations::error);
  }

  private static Expectation state(Words words) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    boolean ends = words.skip("ends");
    List<String> texts = words.texts();
    return subject.expect(
        node -> ends ? endsWith(node.commands(), texts) : node.commands().equals(texts),
        node -> "has applied " + quoted(node.commands()));
  }

  private static boolean endsWith(List<String> commands, List<String> texts) {
    int before = commands.size() - texts.size();
    return before >= 0 && commands.subList(before, commands.size()).equals(texts);
  }

  private static String quoted(List<String> commands) {
    return commands.isEmpty() ? "no command" : "\"" + String.join("\" \"", commands) + "\"";
  }

  private static Expectation count(Words words) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    String text = words.text();
    Range count = words.take(ValueKinds.RANGE);
    return subject.expect(
        node -> count.contains(Collections.frequency(node.commands(), text)),
        node -> "applied the command " + Collections.frequency(node.commands(), text) + " times");
  }

  private static Expectation sameState(Words words) throws SyntaxException {
    NodeSelection refs = NodeSelection.take(words, List.of());
    return stage -> {
      List<Node> nodes = refs.subjects(stage);
      for (Node node : nodes) {
        Node first = nodes.get(0);
        if (!node.commands().equals(first.commands())) {
          return new Outcome(
              false,
              first + " has applied " + quoted(first.commands()) + ", " + node + " has applied "
                  + quoted(node.commands()));
        }
      }
      return new Outcome(true, "all states are the same");
    };
  }

  private static Expectation proposal(Words words) throws SyntaxException {
    String text = words.text();
    Set<String> outcomes = words.take(
        ValueKinds.choice("pending", "committed", "rejected", "failed", "unknown", "duplicate"));
    return stage -> {
      TrackedProposal proposal = stage.cluster().proposals().get(text);
      if (proposal == null) {
        throw new ScenarioFailure("nobody proposed \"" + text + "\"");
      }
      return compare(outcomes, proposal.outcome());
    };
  }

  private static Expectation read(Words words) throws SyntaxException {
    String label = words.take(ValueKinds.LABEL);
    Set<String> outcomes = words.take(ValueKinds.choice("pending", "failed", "ready"));
    Range index = words.options(INDEX).get(INDEX);
    return stage -> {
      TrackedRead read = stage.cluster().reads().get(label);
      if (read == null) {
        throw new ScenarioFailure("nobody asked for a read " + label);
      }
      Outcome outcome = compare(outcomes, read.outcome());
      return new Outcome(
          outcome.holds() && (index == null || index.contains(read.index())),
          outcome.actual() + (read.index() < 0 ? "" : " index=" + read.index()));
    };
  }

  private static Expectation change(Words words) throws SyntaxException {
    Set<String> outcomes = words.take(ValueKinds.choice("pending", "done", "rejected"));
    return stage -> {
      TrackedChange change = stage.cluster().change();
      if (change == null) {
        throw new ScenarioFailure("nobody asked for a membership change");
      }
      return compare(outcomes, change.outcome(stage.cluster()));
    };
  }

  private static Expectation transfer(Words words) throws SyntaxException {
    Set<String> outcomes = words.take(ValueKinds.choice("pending", "done", "failed"));
    return stage -> {
      TrackedTransfer transfer = stage.cluster().transfer();
      if (transfer == null) {
        throw new ScenarioFailure("nobody asked for a leadership transfer");
      }
      return compare(outcomes, transfer.outcome());
    };
  }

  private static Outcome compare(Set<String> expected, Enum<?> outcome) {
    String actual = outcome.name().toLowerCase(Locale.ROOT);
    return new Outcome(expected.contains(actual), "it is " + actual);
  }

  private static Expectation error(Words words) throws SyntaxException {
    Pattern pattern = words.regex();
    return stage -> {
      String refusal = stage.refusal();
      return new Outcome(
          refusal != null && pattern.matcher(refusal).find(),
          refusal == null ? "it was not refused" : "it was refused: " + refusal);
    };
  }
}
