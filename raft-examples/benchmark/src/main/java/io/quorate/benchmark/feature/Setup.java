// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.benchmark.feature.Rounds.Turn;
import io.quorate.benchmark.results.Metric;
import java.io.IOException;
import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a row needs to run.
 *
 * @param otherBuild class path of another build of Quorate, or an empty text
 * @param largeMebibytes size of the large database
 */
record Setup(
    Processes processes, Rounds rounds, Inputs inputs, String otherBuild, int largeMebibytes) {
  /** What a process with Quorate does in its turn. */
  interface Load extends Serializable {
    Map<Metric, Double> run(Access access, Duration slice) throws Exception;
  }

  /** Starts a cluster of this build, and one of the other build if there is one. */
  List<QuorateCluster> startQuorate(int groups) throws IOException {
    List<QuorateCluster> clusters = new ArrayList<>();
    clusters.add(new QuorateCluster(processes, "", groups));
    if (!otherBuild.isEmpty()) {
      clusters.add(new QuorateCluster(processes, otherBuild, groups));
    }
    return clusters;
  }

  /** Returns the candidates that run a load through each interface of these clusters. */
  static Map<String, Turn> turnsOf(List<QuorateCluster> clusters, Load load) {
    Map<String, Turn> turns = new LinkedHashMap<>();
    clusters.forEach(cluster -> cluster
        .interfaces()
        .forEach((name, jvm) -> turns.put(name, slice -> jvm.call(all -> load.run(all, slice)))));
    return turns;
  }
}
