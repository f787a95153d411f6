// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.AppendEntriesResponse.Accepted;
import io.quorate.message.types.PreVoteResponse;
import io.quorate.message.types.RequestVoteResponse;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Form;
import io.quorate.model.MembershipChange.Kind;
import io.quorate.model.MembershipChange.Step;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.MessageFilter;
import io.quorate.testing.scenario.command.FilterOptions;
import io.quorate.testing.scenario.syntax.SyntaxException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Writes a run of the model as a scenario.
 *
 * <p>The links of a scenario keep the order of their messages, but the model does not. This class
 * tracks the order on each link, so that it can write a filter that selects the right message.
 */
final class ScenarioWriter {
  private final StateSpace space;
  private final List<NodeId> ids;
  private final Map<String, List<Message>> links = new HashMap<>();
  private final List<String> lines = new ArrayList<>();

  ScenarioWriter(SearchBounds bounds, StateSpace space) {
    this.space = space;
    this.ids = bounds.servers();
    lines.add(bounds.clusterLine());
    for (int i = bounds.members(); i < ids.size(); i++) {
      lines.add("node " + ids.get(i));
    }
    for (int i = 0; i < bounds.nodes(); i++) {
      if (!bounds.log(i).isEmpty()) {
        lines.add("log " + ids.get(i) + " terms="
            + String.join(",", bounds.log(i).stream().map(String::valueOf).toList()));
      }
      if (bounds.firstTerm() > 0) {
        lines.add("state " + ids.get(i) + " term=" + bounds.firstTerm());
      }
    }
    lines.add(bounds.elected() ? "elect n1" : "start");
  }

  /** Returns the lines written so far. */
  List<String> lines() {
    return lines;
  }

  /** Writes a transition from the given state. */
  void step(int[] state, Transition transition) {
    ServerState server = space.server(state, transition.server());
    String node = server.id().value();
    switch (transition.kind()) {
      case EVENT -> event(server, space.event(transition.subject()), transition.late());
      case DELIVER -> {
        hold(node, transition.late());
        onMessage("deliver", space.message(transition.subject()), true);
      }
      case DUPLICATE -> {
        hold(node, transition.late());
        onMessage("duplicate", space.message(transition.subject()), false);
        // The first of the two messages arrives. Its copy stays in flight.
        onMessage("deliver", space.message(transition.subject()), false);
      }
      case DROP -> onMessage("drop", space.message(transition.subject()), true);
    }
    if (transition.kind() != Transition.Kind.DROP) {
      ServerSteps.Step step = space
          .servers()
          .step(
              state[transition.server()],
              space.event(transition.subject()),
              transition.subject(),
              transition.late());
      step.sent.forEach(sent -> link(sent.message()).add(sent.message()));
    }
  }

  /** Forbids a stale read, which the scenario runner does not notice by itself. */
  void forbid(Observation.ReadAnswered stale) {
    lines.add("expect not read r" + stale.read() + " ready index=.." + stale.applied());
  }

  private void hold(String node, boolean late) {
    if (late) {
      lines.add("disk " + node + " hold");
    }
  }

  private void event(ServerState server, ServerEvent event, boolean late) {
    String node = server.id().value();
    if (!(event instanceof ServerEvent.WriteEnds)) {
      hold(node, late);
    }
    switch (event) {
      case ServerEvent.Timeout _ -> lines.add("timeout " + node);
      case ServerEvent.Heartbeat _ -> lines.add("advance " + node + " 1ms");
      case ServerEvent.Propose proposed ->
        lines.add("propose " + node + " \"" + proposed.command() + "\"");
      case ServerEvent.Read read -> lines.add("read " + node + " r" + read.number());
      case ServerEvent.Change asked -> lines.add("change " + node + words(asked.change()));
      case ServerEvent.Restart _ -> {
        if (server.writes() > 0) {
          lines.add("crash " + node);
          lines.add("disk " + node + " auto");
        }
        lines.add("restart " + node);
      }
      case ServerEvent.WriteEnds _ -> {
        boolean last = server.writes() == 1 && !late;
        lines.add("disk " + node + (last ? " auto" : " release count=1"));
      }
      case ServerEvent.Receive _ -> {} // A delivery is a transition of its own kind.
    }
  }

  private static String words(MembershipChange change) {
    Step step = change.steps().get(0);
    return (step.kind() == Kind.REMOVE ? " remove=" : " add-voter=")
        + step.node()
        + " joint="
        + (change.procedure().form() == Form.SIMPLE ? "off" : "on");
  }

  private List<Message> link(Message message) {
    return links.computeIfAbsent(linkOf(message), link -> new ArrayList<>());
  }

  private static String linkOf(Message message) {
    return message.from() + "->" + message.to();
  }

  private void onMessage(String command, Message message, boolean leaves) {
    List<Message> link = link(message);
    int at = link.indexOf(message);
    String filter = filter(message, link);
    if (filter == null) {
      // No filter selects the message first. The messages before it are moved behind it.
      lines.add("delay " + linkOf(message) + " count=" + at);
      List<Message> before = List.copyOf(link.subList(0, at));
      link.subList(0, at).clear();
      link.addAll(before);
      filter = "";
    }
    lines.add(command + " " + linkOf(message) + filter + " count=1 # " + message);
    if (leaves) {
      link.remove(message);
    }
  }

  /** Returns the shortest filter that selects the message first on its link, or null. */
  private static @Nullable String filter(Message message, List<Message> link) {
    for (String words : filters(message)) {
      MessageFilter filter = parse(words);
      if (message.equals(link.stream().filter(filter::matches).findFirst().orElse(null))) {
        return words;
      }
    }
    return null;
  }

  private static MessageFilter parse(String words) {
    try {
      return FilterOptions.parse(words);
    } catch (SyntaxException e) {
      throw new IllegalStateException(words, e);
    }
  }

  /** Returns filters that select the message. Each one is more exact than those before it. */
  private static List<String> filters(Message message) {
    String type = " type=" + MessageFilter.typeOf(message);
    String inTerm = type + " term=" + message.term();
    return List.of(type, inTerm, inTerm + detail(message));
  }

  private static String detail(Message message) {
    return switch (message) {
      case AppendEntries append ->
        append.entries().isEmpty() ? " entries=no" : " index=" + append.lastIndex();
      case AppendEntriesResponse response ->
        response.result() instanceof Accepted accepted
            ? " match=" + accepted.matchIndex()
            : " refused";
      case RequestVoteResponse response -> response.granted() ? " ok" : " refused";
      case PreVoteResponse response -> response.granted() ? " ok" : " refused";
      default -> "";
    };
  }
}
