// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The reasons for which a server still waits for its cluster, as text for people.
 *
 * @param own first configuration on this server's disk, or the seeds if there is none
 * @param reports newest report of each other seed that is not silent
 */
record FormationCheck(
    NodeId self,
    ClusterConfiguration seeds,
    ClusterConfiguration own,
    Map<NodeId, SeedReport> reports) {

  String why() {
    if (!seeds.isVoter(self)) {
      return self + " is not one of the seeds " + seeds.voters() + ": " + howToAdd();
    }
    return silent().isEmpty()
        ? whoIsMissing()
        : whoIsMissing()
            + ". They cannot be reached, have not started this group, or belong to a cluster"
            + " without " + self + ". In the last case, " + howToAdd();
  }

  /** Returns the seeds for which this seed waits, each with the reason. */
  String whoIsMissing() {
    List<String> reasons = new ArrayList<>();
    for (NodeId seed : seeds.voters()) {
      SeedReport report = reports.get(seed);
      if (report == null) {
        continue;
      }
      if (report.isFormed()) {
        reasons.add(seed + " belongs to a cluster already");
      } else if (!report.configuration().voters().equals(seeds.voters())) {
        reasons.add(seed + " has the seeds " + report.configuration().voters() + ", and " + self
            + " has the seeds " + seeds.voters());
      }
    }
    if (!silent().isEmpty()) {
      reasons.add("no answer from " + silent());
    }
    return reasons.isEmpty() ? whyNotFormed() : String.join("; ", reasons);
  }

  private List<NodeId> silent() {
    return seeds.voters().stream()
        .filter(seed -> !seed.equals(self) && !reports.containsKey(seed))
        .toList();
  }

  /** Returns why a seed forms no cluster while a member of an existing one calls it. */
  String whyCalledBy(NodeId caller) {
    return caller + " belongs to an existing cluster and calls " + self + ", which has no data and"
        + " forms no second one. If that cluster has a leader, " + self + " gets its place back."
        + " If its quorum is lost, force a configuration on " + caller + ". To begin a new"
        + " cluster without the old data, stop " + caller;
  }

  /** Returns which seed has to take the next step, although all of them have no data. */
  private String whyNotFormed() {
    if (!own.cluster().isKnown()) {
      return seeds.voters().get(0) + " has not created the cluster yet. Its log says why";
    }
    List<NodeId> missing = reports.values().stream()
        .filter(report -> !report.configuration().equals(own))
        .map(SeedReport::from)
        .toList();
    return "no confirmation from " + missing + ". Check that all seeds can reach them";
  }

  private String howToAdd() {
    return "add this server on any server of the cluster: change(c -> c.addVoter(" + self
        + ", address)) in each group, or run quorate member add or quorate member replace"
        + " with --all-groups. If none of the seeds is still a member, first restart this"
        + " server with the present members as its seeds";
  }
}
