// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.scenario.cluster.Disk;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.command.Expectation.Outcome;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.IdRange;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.Range;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Expectations about logs, disks and configurations. */
final class LogExpectations {
  private static final LineOption<List<Range>> TERMS =
      LineOption.required("terms", ValueKinds.TERM_RANGES);
  private static final LineOption<Long> FIRST = LineOption.of("first", ValueKinds.NUMBER);
  private static final LineOption<Range> TERM = LineOption.of("term", ValueKinds.RANGE);
  private static final LineOption<List<NodeRef>> VOTE =
      LineOption.of("vote", ValueKinds.NODE_OR_NONE);
  private static final LineOption<IdRange> LAST = LineOption.of("last", ValueKinds.ID_RANGE);
  private static final LineOption<List<NodeRef>> VOTERS =
      LineOption.required("voters", ValueKinds.NODES);
  private static final LineOption<List<NodeRef>> OUTGOING =
      LineOption.of("outgoing", ValueKinds.NODES);
  private static final LineOption<List<NodeRef>> LEARNERS =
      LineOption.of("learners", ValueKinds.NODES);
  private static final LineOption<List<NodeRef>> NEXT_LEARNERS =
      LineOption.of("next-learners", ValueKinds.NODES);

  private LogExpectations() {}

  static void addTo(Map<String, ExpectCommands.Parser> parsers) {
    parsers.put("log", LogExpectations::log);
    parsers.put("last", LogExpectations::last);
    parsers.put("disk", LogExpectations::disk);
    parsers.put("config", LogExpectations::config);
    parsers.put("same-log", LogExpectations::sameLog);
  }

  private static Expectation log(Words words) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    GivenOptions options = words.options(TERMS, FIRST);
    List<Range> terms = options.need(TERMS);
    Long first = options.get(FIRST);
    return subject.expect(
        node -> hasTerms(node.log(), first, terms), node -> "has " + describe(node.log()));
  }

  private static boolean hasTerms(LogImage log, @Nullable Long given, List<Range> terms) {
    long first = given == null ? log.firstIndex() : given;
    if (first < log.firstIndex() || log.last().index() - first + 1 != terms.size()) {
      return false;
    }
    for (int i = 0; i < terms.size(); i++) {
      if (!terms.get(i).contains(log.termAt(first + i))) {
        return false;
      }
    }
    return true;
  }

  private static String describe(LogImage log) {
    List<String> terms =
        log.entries().stream().map(entry -> Long.toString(entry.term())).toList();
    return "terms=" + String.join(",", terms) + " from index " + log.firstIndex();
  }

  private static Expectation last(Words words) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    IdRange id = words.take(ValueKinds.ID_RANGE);
    return subject.expect(
        node -> id.contains(node.log().last()),
        node -> "ends with " + node.log().last());
  }

  private static Expectation disk(Words words) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    GivenOptions options = words.options(TERM, VOTE, LAST);
    Range term = options.get(TERM);
    IdRange last = options.get(LAST);
    List<NodeRef> vote = options.get(VOTE);
    return context -> {
      List<String> votes = vote == null ? null : NodeExpectations.names(context, vote);
      return subject
          .expect(node -> isOnDisk(node.disk(), term, votes, last), node -> "has " + node.disk())
          .evaluate(context);
    };
  }

  private static boolean isOnDisk(
      Disk disk, @Nullable Range term, @Nullable List<String> votes, @Nullable IdRange last) {
    return (term == null || term.contains(disk.hardState().term()))
        && (votes == null
            || votes.contains(NodeExpectations.nameOf(disk.hardState().votedFor())))
        && (last == null || last.contains(disk.log().last()));
  }

  private static Expectation config(Words words) throws SyntaxException {
    ExpectationSubject subject = ExpectationSubject.take(words);
    GivenOptions options = words.options(VOTERS, OUTGOING, LEARNERS, NEXT_LEARNERS);
    return context -> {
      ClusterConfiguration wanted = new ClusterConfiguration(
          ids(context, options.get(VOTERS, List.of())),
          ids(context, options.get(OUTGOING, List.of())),
          ids(context, options.get(LEARNERS, List.of())),
          ids(context, options.get(NEXT_LEARNERS, List.of())));
      return subject
          .expect(
              node -> hasSameMembers(node.configuration(), wanted),
              node -> "has " + node.configuration())
          .evaluate(context);
    };
  }

  /** Returns whether two configurations have the same members in the same roles. */
  private static boolean hasSameMembers(ClusterConfiguration one, ClusterConfiguration other) {
    return one.voters().equals(other.voters())
        && one.outgoingVoters().equals(other.outgoingVoters())
        && one.learners().equals(other.learners())
        && one.nextLearners().equals(other.nextLearners());
  }

  private static List<NodeId> ids(ScenarioContext context, List<NodeRef> refs) {
    return refs.stream().map(context::id).toList();
  }

  private static Expectation sameLog(Words words) throws SyntaxException {
    NodeSelection refs = NodeSelection.take(words, List.of());
    return context -> {
      List<Node> nodes = refs.subjects(context);
      String difference = "all logs are the same";
      boolean same = true;
      for (Node node : nodes) {
        String found = difference(nodes.get(0), node);
        if (found != null) {
          difference = found;
          same = false;
          break;
        }
      }
      return new Outcome(same, difference);
    };
  }

  /**
   * Describes the first difference between two logs, or returns null if there is none. Entries are
   * compared where both logs contain them. The logs must also end with the same entry.
   */
  private static @Nullable String difference(Node one, Node other) {
    LogImage log = one.log();
    for (LogEntry entry : other.log().entries()) {
      if (log.holds(entry.index()) && !log.entry(entry.index()).equals(entry)) {
        return "at index " + entry.index() + " " + one + " has " + log.entry(entry.index())
            + " and " + other + " has " + entry
            + (log.entry(entry.index()).id().equals(entry.id()) ? ", with another command" : "");
      }
    }
    return log.last().equals(other.log().last())
        ? null
        : one + " ends with " + log.last() + ", " + other + " with "
            + other.log().last();
  }
}
