// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.NodeSetup;
import io.quorate.testing.scenario.cluster.ScenarioFailure;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.Value;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Commands that declare a cluster before it starts. */
final class SetupCommands {
  private static final LineOption<Boolean> DISKS =
      LineOption.of("disks", Value.of("known or unknown", word -> switch (word) {
        case "known" -> true;
        case "unknown" -> false;
        default -> null;
      }));
  private static final LineOption<List<Long>> TERMS = LineOption.of("terms", ValueKinds.TERMS);
  private static final LineOption<EntryId> SNAPSHOT = LineOption.of("snapshot", ValueKinds.ID);
  private static final LineOption<Long> TERM = LineOption.of("term", ValueKinds.NUMBER);
  private static final LineOption<Long> COMMIT = LineOption.of("commit", ValueKinds.NUMBER);
  private static final LineOption<Long> AT = LineOption.required("at", ValueKinds.NUMBER);
  private static final LineOption<Optional<NodeId>> VOTE =
      LineOption.of("vote", Value.of("a node name or none", word -> {
        NodeId node = ValueKinds.NAME.parse(word);
        return node == null && !word.equals("none") ? null : Optional.ofNullable(node);
      }));

  private SetupCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("cluster", SetupCommands::cluster);
    parsers.put("node", SetupCommands::node);
    parsers.put("ghost", SetupCommands::ghost);
    parsers.put("log", SetupCommands::log);
    parsers.put("state", SetupCommands::state);
    parsers.put("config", SetupCommands::config);
    parsers.put("start", words -> ScenarioContext::cluster);
  }

  private static ScenarioCommand cluster(Words words) throws SyntaxException {
    List<NodeId> voters = words.takeAll(ValueKinds.NAME, List.of());
    List<LineOption<?>> accepted = new ArrayList<>(ConfigOptions.ALL);
    accepted.add(NodeOptions.LEARNERS);
    accepted.add(DISKS);
    GivenOptions options = words.options(accepted);
    List<NodeId> learners = options.get(NodeOptions.LEARNERS, List.of());
    return context -> {
      ClusterConfiguration configuration =
          new ClusterConfiguration(voters, List.of(), learners, List.of());
      context.begin((setup, name) -> ConfigOptions.apply(options, setup, name));
      for (NodeId member : concat(voters, learners)) {
        NodeSetup setup = context.declare(member).setup();
        setup.initial(configuration);
        if (!options.get(DISKS, true)) {
          setup.disksUnknown();
        }
      }
    };
  }

  private static ScenarioCommand node(Words words) throws SyntaxException {
    List<NodeId> names = words.takeAll(ValueKinds.NAME, List.of());
    GivenOptions options = words.options(NodeOptions.VOTERS, NodeOptions.LEARNERS);
    boolean configured = options.has(NodeOptions.VOTERS);
    return context -> {
      for (NodeId name : names) {
        Node node = context.declare(name);
        if (configured) {
          node.setup().initial(NodeOptions.configuration(options));
        }
      }
    };
  }

  private static ScenarioCommand ghost(Words words) throws SyntaxException {
    List<NodeId> names = words.takeAll(ValueKinds.NAME, List.of());
    return context -> names.forEach(context.declared()::makeGhost);
  }

  private static ScenarioCommand log(Words words) throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, List.of());
    GivenOptions options = words.options(TERMS, SNAPSHOT);
    EntryId snapshot = options.get(SNAPSHOT, EntryId.NONE);
    List<Long> terms = options.get(TERMS, List.of());
    return setUp(nodes, setup -> setup.log(snapshot, terms));
  }

  private static ScenarioCommand state(Words words) throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, List.of());
    GivenOptions options = words.options(TERM, VOTE, COMMIT);
    NodeId vote = options.get(VOTE, Optional.empty()).orElse(null);
    return setUp(nodes, setup -> setup.hardState(options.get(TERM), vote, options.get(COMMIT)));
  }

  private static ScenarioCommand config(Words words) throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, List.of());
    GivenOptions options = words.options(
        AT,
        NodeOptions.NEEDED_VOTERS,
        NodeOptions.OUTGOING,
        NodeOptions.LEARNERS,
        NodeOptions.NEXT_LEARNERS);
    return setUp(
        nodes,
        setup -> setup.configurationAt(options.need(AT), NodeOptions.configuration(options)));
  }

  private static ScenarioCommand setUp(NodeSelection nodes, Consumer<NodeSetup> change) {
    return context -> {
      List<Node> meant = nodes.isAll() ? context.declared().real() : named(context, nodes.names());
      for (Node node : meant) {
        if (node.isCreated()) {
          throw new ScenarioFailure(node + " has started, so its disk cannot be declared any more");
        }
        change.accept(node.setup());
      }
    };
  }

  private static List<Node> named(ScenarioContext context, List<NodeRef> names) {
    return names.stream()
        .map(name -> context.declared().node(NodeId.of(name.name())))
        .toList();
  }

  private static List<NodeId> concat(List<NodeId> first, List<NodeId> second) {
    List<NodeId> all = new ArrayList<>(first);
    all.addAll(second);
    return all;
  }
}
