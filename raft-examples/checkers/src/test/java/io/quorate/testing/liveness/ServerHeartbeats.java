// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import static java.util.stream.Collectors.joining;

import io.quorate.model.ClusterConfiguration;
import io.quorate.testing.scenario.cluster.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A model of {@code HeartbeatExchange}, which tells a core which members do not run. Its commands
 * are no steps of a history, so shrinking cannot take away news that a real server would get.
 */
final class ServerHeartbeats {
  private final Play play;

  /** Links that are cut, as in {@code n1->n2}. */
  private final Set<String> cuts = new HashSet<>();

  /** The members that each server has last taken for lost. */
  private final Map<Node, List<Node>> lost = new HashMap<>();

  /** Servers that have crashed since the last notice. The others see that, even after a restart. */
  private final Set<String> crashed = new HashSet<>();

  ServerHeartbeats(Play play) {
    this.play = play;
  }

  /** Notes the words of a command that has run. */
  void after(String[] words) {
    switch (words[0]) {
      case "block" -> cuts.add(words[1]);
      case "heal" -> cuts.clear();
      case "crash", "wipe", "restart" -> {
        crashed.add(words[1]);
        lost.keySet().removeIf(node -> node.toString().equals(words[1]));
      }
      default -> {}
    }
  }

  void notice() {
    for (Node node : play.nodes()) {
      if (node.isUp() && node.setup().config().quiescence) {
        tellLost(node, crashed);
        tellLost(node, Set.of());
      }
    }
    crashed.clear();
  }

  private void tellLost(Node node, Set<String> restarted) {
    List<Node> before = lost.getOrDefault(node, List.of());
    List<Node> now = play.nodes().stream()
        .filter(other -> other != node && shares(node, other))
        .filter(other -> restarted.contains(other.toString())
            || !other.isUp()
            || !reaches(other, node)
            || !shares(other, node))
        .toList();
    if (now.equals(before)) {
      return;
    }
    lost.put(node, now);
    play.run("lost " + node + " members=" + now.stream().map(Node::toString).collect(joining(",")));
    for (Node other : before) {
      if (!now.contains(other) && Play.leads(other) && reaches(node, other)) {
        play.run("forget-leader " + other); // It learns that it was taken for lost.
      }
    }
  }

  /** Returns whether a server tells another one that it runs the group. */
  private static boolean shares(Node node, Node other) {
    ClusterConfiguration configuration = node.configuration();
    return configuration.isEmpty() || configuration.isMember(other.id());
  }

  private boolean reaches(Node from, Node to) {
    return !cuts.contains(from + "->" + to)
        && !cuts.contains(from + "->*")
        && !cuts.contains("*->" + to);
  }
}
