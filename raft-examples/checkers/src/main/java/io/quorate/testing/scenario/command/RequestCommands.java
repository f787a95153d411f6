// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.NamedSessions;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.TrackedProposal;
import io.quorate.testing.scenario.cluster.TrackedRead;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Commands of a cluster's clients. */
final class RequestCommands {
  private static final LineOption<Integer> COUNT = LineOption.of("count", ValueKinds.COUNT);
  private static final LineOption<String> SESSION = LineOption.of("session", ValueKinds.LABEL);
  private static final LineOption<Long> SEQUENCE = LineOption.of("seq", ValueKinds.NUMBER);
  private static final LineOption<Long> LOWEST = LineOption.of("lowest", ValueKinds.NUMBER);
  private static final LineOption<NodeRef> FROM = LineOption.of("from", ValueKinds.NODE);
  private static final LineOption<Boolean> LEASE = LineOption.flag("lease");

  private RequestCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("propose", RequestCommands::propose);
    parsers.put("open-session", RequestCommands::openSession);
    parsers.put("read", RequestCommands::read);
  }

  private static ScenarioCommand propose(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    String text = words.text();
    GivenOptions options = words.options(COUNT, SESSION, SEQUENCE, LOWEST, FROM);
    if (options.has(SESSION) != options.has(SEQUENCE)) {
      throw words.problem("session= and seq= together");
    }
    if (options.has(LOWEST) && !options.has(SEQUENCE)) {
      throw words.problem("lowest= only with session= and seq=");
    }
    if (options.has(FROM) && options.has(SESSION)) {
      throw words.problem("from= only without session=");
    }
    List<String> texts = texts(text, options.get(COUNT));
    return stage -> {
      Node node = stage.node(name);
      NodeId sender = options.has(FROM) ? stage.node(options.need(FROM)).id() : null;
      List<TrackedProposal> proposals = options.has(SESSION)
          ? inSession(stage.cluster().sessions(), options, texts)
          : texts.stream().map(each -> new TrackedProposal(each, sender)).toList();
      for (TrackedProposal proposal : proposals) {
        stage.cluster().proposals().put(proposal.text(), proposal);
      }
      stage.refused(stage.client().propose(node, proposals));
    };
  }

  /**
   * Returns proposals whose numbers in the session follow each other. Without {@code lowest}, the
   * client may still repeat all of its commands.
   */
  private static List<TrackedProposal> inSession(
      NamedSessions sessions, GivenOptions options, List<String> texts) {
    List<TrackedProposal> proposals = new ArrayList<>();
    long sequence = options.need(SEQUENCE);
    for (String text : texts) {
      proposals.add(
          sessions.command(options.need(SESSION), sequence++, options.get(LOWEST, 1L), text));
    }
    return proposals;
  }

  private static List<String> texts(String text, @Nullable Integer count) {
    if (count == null) {
      return List.of(text);
    }
    List<String> texts = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      texts.add(text + "-" + i);
    }
    return List.copyOf(texts);
  }

  private static ScenarioCommand openSession(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    String session = words.take(ValueKinds.LABEL);
    return stage -> {
      Node node = stage.node(name);
      TrackedProposal opening = stage.cluster().sessions().open(session);
      stage.refused(stage.client().propose(node, List.of(opening)));
    };
  }

  private static ScenarioCommand read(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    String label = words.take(ValueKinds.LABEL);
    GivenOptions options = words.options(LEASE);
    return stage -> {
      Node node = stage.node(name);
      TrackedRead read = new TrackedRead(options.has(LEASE));
      stage.cluster().reads().put(label, read);
      stage.refused(stage.client().read(node, read));
    };
  }
}
