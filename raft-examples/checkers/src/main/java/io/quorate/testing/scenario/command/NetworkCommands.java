// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.Link;
import io.quorate.testing.scenario.cluster.MessageFilter;
import io.quorate.testing.scenario.cluster.MessageInFlight;
import io.quorate.testing.scenario.cluster.Network;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.LinkRef;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Commands that move and hold messages, and that cut and repair links. */
final class NetworkCommands {
  private static final LineOption<Integer> COUNT = LineOption.of("count", ValueKinds.COUNT);
  private static final LineOption<Integer> NTH = LineOption.of("nth", ValueKinds.COUNT);
  private static final LineOption<Boolean> TOGETHER = LineOption.flag("together");

  private NetworkCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("deliver", NetworkCommands::deliver);
    parsers.put(
        "drop", words -> onMessages(words, (context, m) -> network(context).drop(m)));
    parsers.put(
        "duplicate", words -> onMessages(words, (context, m) -> network(context).duplicate(m)));
    parsers.put(
        "delay", words -> onMessages(words, (context, m) -> network(context).delay(m)));
    parsers.put("repeat", NetworkCommands::repeat);
    parsers.put("hold", NetworkCommands::hold);
    parsers.put("release", NetworkCommands::release);
    parsers.put("partition", NetworkCommands::partition);
    parsers.put("block", NetworkCommands::block);
    parsers.put("heal", words -> context -> network(context).heal());
    parsers.put("mark", words -> context -> network(context).mark());
  }

  private static Network network(ScenarioContext context) {
    return context.cluster().network();
  }

  private static ScenarioCommand deliver(Words words) throws SyntaxException {
    if (words.atEnd()) {
      return context -> {
        context.cluster();
        context.deliveries().all();
      };
    }
    return onMessages(
        words,
        (context, messages) -> context.deliveries().only(messages),
        (context, messages) -> context.deliveries().together(messages));
  }

  private static ScenarioCommand onMessages(
      Words words, BiConsumer<ScenarioContext, List<MessageInFlight>> action)
      throws SyntaxException {
    return onMessages(words, action, null);
  }

  /**
   * Parses a selection of messages.
   *
   * @param together the action for messages that arrive together, or null if there is no such
   *     option
   */
  private static ScenarioCommand onMessages(
      Words words,
      BiConsumer<ScenarioContext, List<MessageInFlight>> action,
      @Nullable BiConsumer<ScenarioContext, List<MessageInFlight>> together)
      throws SyntaxException {
    LinkRef link = words.take(ValueKinds.LINK);
    GivenOptions options = words.options(
        together == null ? FilterOptions.with(COUNT) : FilterOptions.with(COUNT, TOGETHER));
    MessageFilter filter = FilterOptions.filter(options);
    int count = options.get(COUNT, Integer.MAX_VALUE);
    BiConsumer<ScenarioContext, List<MessageInFlight>> chosen =
        together != null && options.has(TOGETHER) ? together : action;
    return context ->
        chosen.accept(context, network(context).matching(context.link(link), filter, count));
  }

  private static ScenarioCommand repeat(Words words) throws SyntaxException {
    LinkRef link = words.take(ValueKinds.LINK);
    GivenOptions options = words.options(FilterOptions.with(NTH));
    return context -> network(context).sent().stream()
        .filter(context.link(link)::carries)
        .filter(FilterOptions.filter(options)::matches)
        .filter(message -> !(message instanceof InstallSnapshot))
        .skip(options.get(NTH, 1) - 1)
        .findFirst()
        .ifPresent(context.driver()::repeat);
  }

  private static ScenarioCommand hold(Words words) throws SyntaxException {
    LinkRef link = words.take(ValueKinds.LINK);
    MessageFilter filter = FilterOptions.filter(words.options(FilterOptions.with()));
    return context -> network(context).hold(context.link(link), filter);
  }

  private static ScenarioCommand release(Words words) throws SyntaxException {
    if (words.atEnd()) {
      return context -> network(context).releaseAll();
    }
    LinkRef link = words.take(ValueKinds.LINK);
    return context -> network(context).release(context.link(link));
  }

  private static ScenarioCommand block(Words words) throws SyntaxException {
    LinkRef link = words.take(ValueKinds.LINK);
    return context -> network(context).cut(context.link(link));
  }

  private static ScenarioCommand partition(Words words) throws SyntaxException {
    List<List<NodeRef>> groups = new ArrayList<>();
    groups.add(words.takeAll(ValueKinds.NODE, List.of()));
    words.expect("|");
    do {
      groups.add(words.takeAll(ValueKinds.NODE, List.of()));
    } while (words.skip("|"));
    return context -> {
      List<List<NodeId>> nodes =
          groups.stream().map(group -> group.stream().map(context::id).toList()).toList();
      for (List<NodeId> here : nodes) {
        for (List<NodeId> there : nodes) {
          if (!here.equals(there)) {
            cut(context, here, there);
          }
        }
      }
    };
  }

  private static void cut(ScenarioContext context, List<NodeId> here, List<NodeId> there) {
    for (NodeId from : here) {
      for (NodeId to : there) {
        network(context)
            .cut(new Link(
                context.cluster().node(from).id(), context.cluster().node(to).id()));
      }
    }
  }
}
