// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.core.api.Input;
import io.quorate.model.NodeId;
import io.quorate.model.internal.DiskOrigin;
import io.quorate.testing.scenario.cluster.Driver;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.WorkQueue;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Commands that slow down, break, stop and restart nodes, disks and state machines. */
final class FaultCommands {
  private static final LineOption<Integer> COUNT = LineOption.of("count", ValueKinds.COUNT);
  private static final LineOption<Boolean> SEEDS = LineOption.of("seeds", ValueKinds.ON_OFF);
  private static final LineOption<List<NodeId>> MEMBERS =
      LineOption.of("members", ValueKinds.NAMES);

  private FaultCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("disk", FaultCommands::disk);
    parsers.put("apply", FaultCommands::apply);
    parsers.put("cannot-apply", FaultCommands::cannotApply);
    parsers.put(
        "can-apply", words -> onNodes(words, (context, node) -> node.cannotApply(List.of())));
    parsers.put(
        "crash", words -> onNodes(words, (context, node) -> context.driver().crash(node)));
    parsers.put("restart", FaultCommands::restart);
    parsers.put("wipe", FaultCommands::wipe);
    parsers.put("lost", FaultCommands::lost);
    parsers.put("pause", words -> onNodes(words, (context, node) -> node.setPaused(true)));
    parsers.put("resume", words -> onNodes(words, (context, node) -> node.setPaused(false)));
    parsers.put(
        "allow-stop",
        words -> onNodes(words, (context, node) -> context.cluster().allowStop(node)));
  }

  private static ScenarioCommand onNodes(Words words, BiConsumer<ScenarioContext, Node> action)
      throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, List.of());
    return context -> context.nodes(nodes).forEach(node -> action.accept(context, node));
  }

  private static ScenarioCommand wipe(Words words) throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, List.of());
    DiskOrigin next = words.options(SEEDS).get(SEEDS, false) ? DiskOrigin.SEEDS : DiskOrigin.JOIN;
    return context -> context.nodes(nodes).forEach(node -> context.driver().wipe(node, next));
  }

  private static ScenarioCommand lost(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    Input lost = new Input.MembersLost(words.options(MEMBERS).get(MEMBERS, List.of()));
    return context -> context.driver().feedAndSettle(context.node(name), lost);
  }

  private static ScenarioCommand disk(Words words) throws SyntaxException {
    return onWork(
        words,
        List.of("hold", "release", "auto", "fail", "full", "free"),
        Node::writes,
        Driver::completeWrite);
  }

  private static ScenarioCommand apply(Words words) throws SyntaxException {
    return onWork(words, List.of("hold", "release", "auto"), Node::applies, Driver::completeApply);
  }

  private static ScenarioCommand cannotApply(Words words) throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, List.of());
    List<String> commands = words.texts();
    return context -> context.nodes(nodes).forEach(node -> node.cannotApply(commands));
  }

  private static ScenarioCommand onWork(
      Words words,
      List<String> modes,
      Function<Node, WorkQueue<?>> queue,
      BiConsumer<Driver, Node> complete)
      throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, modes);
    String mode = words.oneOf(modes);
    GivenOptions options = words.options(COUNT);
    return context -> {
      for (Node node : context.nodes(nodes)) {
        WorkQueue<?> work = queue.apply(node);
        switch (mode) {
          case "hold" -> work.hold();
          case "fail" -> node.failWrites(options.get(COUNT, 1));
          case "full", "free" -> context.driver().fillDisk(node, mode.equals("full"));
          case "auto" -> {
            work.resume();
            release(work, work.size(), () -> complete.accept(context.driver(), node));
          }
          default ->
            release(
                work,
                Math.min(work.size(), options.get(COUNT, Integer.MAX_VALUE)),
                () -> complete.accept(context.driver(), node));
        }
      }
    };
  }

  /** Completes pieces of work. Stops early if the node stops, because that drops its work. */
  private static void release(WorkQueue<?> work, int count, Runnable complete) {
    for (int i = 0; i < count && work.size() > 0; i++) {
      complete.run();
    }
  }

  private static ScenarioCommand restart(Words words) throws SyntaxException {
    NodeSelection nodes = NodeSelection.take(words, List.of());
    GivenOptions options = words.options(ConfigOptions.ALL);
    return context -> {
      for (Node node : context.nodes(nodes)) {
        if (node.isUp()) {
          context.driver().crash(node);
        }
        if (ConfigOptions.apply(options, node.setup(), node.id().value())) {
          node.reseed();
        }
        context.driver().start(node);
      }
    };
  }
}
