// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.liveness;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.testing.invariant.LogImage;
import io.quorate.testing.scenario.cluster.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cases in which the manual promises no service. They depend only on the committed log and on
 * the servers that run. In particular, an outdated configuration on a server excuses nothing, and
 * neither do its role, term or beliefs.
 */
enum Excuse {
  NO_MAJORITY(
      "guarantees.md",
      "These promises need a deterministic state machine, and a majority of the"
          + " voters with intact disks"),
  UNFINISHED_CHANGE(
      "limits.md", "Until a change is committed, a majority of the new voters must run too"),
  ONLY_WITNESSES("limits.md", "a group that only a diverged server or a witness could lead");

  /** The page in {@code docs/understand} that names this case. */
  final String page;

  final String words;

  Excuse(String page, String words) {
    this.page = page;
    this.words = words;
  }

  /** Returns why the running servers need not serve, or nothing if they must. */
  static Optional<Excuse> of(Play play, List<Node> running) {
    if (!haveMajority(running, play.committedConfiguration())) {
      return Optional.of(NO_MAJORITY);
    }
    List<ClusterConfiguration> possible = new ArrayList<>(List.of(play.committedConfiguration()));
    for (Node node : running) {
      // A change can only be committed from a log that contains all committed entries.
      LogImage log = node.log();
      if (log.configurationIndex() > play.committed().index() && log.holds(play.committed())) {
        possible.add(log.configuration());
      }
    }
    if (!possible.stream().allMatch(configuration -> haveMajority(running, configuration))) {
      return Optional.of(UNFINISHED_CHANGE);
    }
    boolean onlyWitnesses = possible.stream()
        .anyMatch(configuration -> intact(running, configuration, configuration.voters()).stream()
            .allMatch(Play::isWitness));
    return onlyWitnesses ? Optional.of(ONLY_WITNESSES) : Optional.empty();
  }

  static boolean haveMajority(List<Node> running, ClusterConfiguration configuration) {
    List<NodeId> voters = configuration.voters();
    List<NodeId> old = configuration.outgoingVoters();
    return 2 * intact(running, configuration, voters).size() > voters.size()
        && (old.isEmpty() || 2 * intact(running, configuration, old).size() > old.size());
  }

  /** Returns the voters that run on the disks that the configuration names. */
  private static List<Node> intact(
      List<Node> running, ClusterConfiguration configuration, List<NodeId> voters) {
    return running.stream()
        .filter(node -> voters.contains(node.id()))
        .filter(node ->
            configuration.member(node.id()).diskId() == node.disk().hardState().diskId())
        .toList();
  }
}
