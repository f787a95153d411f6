// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.core.quorum.CommitRule;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.ScenarioFailure;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.Range;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The expectations that check the rules for majorities without a cluster.
 *
 * <ul>
 *   <li>{@code commit-of voters=a,b,c [outgoing=…] match=a:9,b:7 = 7} checks the highest index that
 *       a majority of each half has. A voter that is not in {@code match} has nothing. With
 *       {@code terms=TERMS term=T from=N}, it checks where a leader of term T with this log moves
 *       its commit index from N.
 *   <li>{@code vote-of voters=a,b,c [outgoing=…] [yes=a] [no=b] = won|lost|pending} checks the
 *       result of an election.
 * </ul>
 */
final class QuorumCommands {
  private static final LineOption<Map<NodeId, Long>> MATCH =
      LineOption.required("match", ValueKinds.INDEXES);
  private static final LineOption<List<Long>> TERMS = LineOption.of("terms", ValueKinds.TERMS);
  private static final LineOption<Long> TERM = LineOption.of("term", ValueKinds.NUMBER);
  private static final LineOption<Long> FROM = LineOption.of("from", ValueKinds.NUMBER);
  private static final LineOption<List<NodeId>> YES = LineOption.of("yes", ValueKinds.NAMES);
  private static final LineOption<List<NodeId>> NO = LineOption.of("no", ValueKinds.NAMES);

  private QuorumCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("commit-of", QuorumCommands::commitOf);
    parsers.put("vote-of", QuorumCommands::voteOf);
  }

  private static ScenarioCommand commitOf(Words words) throws SyntaxException {
    GivenOptions options =
        words.options(NodeOptions.NEEDED_VOTERS, NodeOptions.OUTGOING, MATCH, TERMS, TERM, FROM);
    boolean asLeader = options.has(TERMS);
    if (options.has(TERM) != asLeader || options.has(FROM) != asLeader) {
      throw words.problem("terms=, term= and from= together");
    }
    words.expect("=");
    Range expected = words.take(ValueKinds.RANGE);
    return stage -> {
      Map<NodeId, Long> match = options.need(MATCH);
      long index = Quorum.committedIndex(
          NodeOptions.configuration(options), node -> match.getOrDefault(node, 0L));
      if (asLeader) {
        List<Long> terms = options.need(TERMS);
        index = CommitRule.advance(
            index,
            options.need(FROM),
            options.need(TERM),
            at -> at == 0 ? 0 : at > terms.size() ? -1 : terms.get((int) at - 1));
      }
      if (!expected.contains(index)) {
        throw new ScenarioFailure("commit-of: expected " + expected + ", is " + index);
      }
    };
  }

  private static ScenarioCommand voteOf(Words words) throws SyntaxException {
    GivenOptions options = words.options(NodeOptions.NEEDED_VOTERS, NodeOptions.OUTGOING, YES, NO);
    words.expect("=");
    Set<String> expected = words.take(ValueKinds.choice("won", "lost", "pending"));
    return stage -> {
      String outcome = Quorum.vote(
              NodeOptions.configuration(options),
              options.get(YES, List.of())::contains,
              options.get(NO, List.of())::contains)
          .name()
          .toLowerCase(Locale.ROOT);
      if (!expected.contains(outcome)) {
        throw new ScenarioFailure(
            "vote-of: expected " + String.join("|", expected) + ", is " + outcome);
      }
    };
  }
}
