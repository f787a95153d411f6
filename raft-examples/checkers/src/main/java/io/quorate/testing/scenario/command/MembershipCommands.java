// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Kind;
import io.quorate.model.MembershipChange.Step;
import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.TrackedChange;
import io.quorate.testing.scenario.cluster.TrackedTransfer;
import io.quorate.testing.scenario.syntax.GivenOptions;
import io.quorate.testing.scenario.syntax.LineOption;
import io.quorate.testing.scenario.syntax.LinkRef;
import io.quorate.testing.scenario.syntax.NodeRef;
import io.quorate.testing.scenario.syntax.SyntaxException;
import io.quorate.testing.scenario.syntax.ValueKinds;
import io.quorate.testing.scenario.syntax.Words;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Commands that change who takes part, who leads, and what the log begins after. */
final class MembershipCommands {
  private static final LineOption<List<NodeRef>> ADD_VOTER =
      LineOption.of("add-voter", ValueKinds.NODES);
  private static final LineOption<List<NodeRef>> ADD_LEARNER =
      LineOption.of("add-learner", ValueKinds.NODES);
  private static final LineOption<List<NodeRef>> PROMOTE =
      LineOption.of("promote", ValueKinds.NODES);
  private static final LineOption<List<NodeRef>> DEMOTE = LineOption.of("demote", ValueKinds.NODES);
  private static final LineOption<List<NodeRef>> REMOVE = LineOption.of("remove", ValueKinds.NODES);
  private static final LineOption<Boolean> JOINT = LineOption.of("joint", ValueKinds.ON_OFF);
  private static final LineOption<Boolean> CHECKED = LineOption.flag("checked");
  private static final LineOption<Long> UP_TO = LineOption.required("upto", ValueKinds.NUMBER);

  private MembershipCommands() {}

  static void addTo(Map<String, Commands.Parser> parsers) {
    parsers.put("change", MembershipCommands::change);
    parsers.put("transfer", MembershipCommands::transfer);
    parsers.put("snapshot", MembershipCommands::snapshot);
    parsers.put("compact", MembershipCommands::compact);
    parsers.put("reset-config", MembershipCommands::resetConfiguration);
    parsers.put("force-config", MembershipCommands::forceConfiguration);
  }

  private static ScenarioCommand change(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    if (words.skip("leave")) {
      return context -> ask(
          context, context.node(name), MembershipChange.NONE.withoutCatchingUp().leaveJoint());
    }
    GivenOptions options =
        words.options(ADD_VOTER, ADD_LEARNER, PROMOTE, DEMOTE, REMOVE, JOINT, CHECKED);
    return context -> {
      Node node = context.node(name);
      ask(context, node, change(context, options, node.setup().config().autoLeave));
    };
  }

  private static void ask(ScenarioContext context, Node node, MembershipChange what) {
    boolean isReal = node.setup().config().production;
    TrackedChange change =
        new TrackedChange(what, isReal ? new TreeMap<>() : knownDisks(context, what));
    context.cluster().changing(change);
    context.refused(context.client().change(node, change));
  }

  private static MembershipChange change(
      ScenarioContext context, GivenOptions options, boolean autoLeave) {
    MembershipChange change =
        options.has(CHECKED) ? MembershipChange.NONE : MembershipChange.NONE.withoutCatchingUp();
    for (NodeId node : ids(context, options, ADD_VOTER)) {
      change = joining(context, change.addVoter(node), node);
    }
    for (NodeId node : ids(context, options, ADD_LEARNER)) {
      change = joining(context, change.addLearner(node), node);
    }
    for (NodeId node : ids(context, options, PROMOTE)) {
      change = joining(context, change.promote(node), node);
    }
    for (NodeId node : ids(context, options, DEMOTE)) {
      change = change.demote(node);
    }
    for (NodeId node : ids(context, options, REMOVE)) {
      change = change.remove(node);
    }
    Boolean joint = options.get(JOINT);
    if (joint != null) {
      change = joint ? change.joint() : change.simple();
    }
    return autoLeave ? change : change.stayJoint();
  }

  /** Adds what the cluster knows about a server that joins, or that becomes a voter. */
  private static MembershipChange joining(
      ScenarioContext context, MembershipChange change, NodeId node) {
    return change.priority(node, context.cluster().known(node).priority());
  }

  private static NavigableMap<NodeId, Long> knownDisks(
      ScenarioContext context, MembershipChange change) {
    NavigableMap<NodeId, Long> disks = new TreeMap<>();
    for (Step step : change.steps()) {
      if (step.kind() != Kind.DEMOTE && step.kind() != Kind.REMOVE) {
        // The disk of a ghost is not known, so any disk may answer for it.
        long known = context.cluster().known(step.node()).diskId();
        disks.put(step.node(), Math.max(known, Member.ANY_DISK));
      }
    }
    return disks;
  }

  private static List<NodeId> ids(
      ScenarioContext context, GivenOptions options, LineOption<List<NodeRef>> option) {
    return options.get(option, List.of()).stream()
        .map(name -> context.cluster().node(context.id(name)).id())
        .toList();
  }

  private static ScenarioCommand transfer(Words words) throws SyntaxException {
    LinkRef link = words.take(ValueKinds.ONE_LINK);
    return context -> {
      Node node = context.node(Objects.requireNonNull(link.from()));
      NodeId target = context.id(Objects.requireNonNull(link.to()));
      TrackedTransfer transfer = new TrackedTransfer(target);
      context.cluster().transferring(transfer);
      context.refused(context.client().transfer(node, transfer));
    };
  }

  private static ScenarioCommand snapshot(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    return context -> context.refused(context.client().snapshot(context.node(name)));
  }

  private static ScenarioCommand compact(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    long upTo = words.options(UP_TO).need(UP_TO);
    return context -> context.refused(context.client().compact(context.node(name), upTo));
  }

  private static ScenarioCommand resetConfiguration(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    List<NodeId> voters = words.options(NodeOptions.NEEDED_VOTERS).need(NodeOptions.NEEDED_VOTERS);
    return context -> context.driver().resetConfiguration(context.node(name), voters);
  }

  private static ScenarioCommand forceConfiguration(Words words) throws SyntaxException {
    NodeRef name = words.take(ValueKinds.NODE);
    List<NodeId> voters = words.options(NodeOptions.NEEDED_VOTERS).need(NodeOptions.NEEDED_VOTERS);
    return context ->
        context.refused(context.client().forceConfiguration(context.node(name), voters));
  }
}
