// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark;

import io.quorate.benchmark.cluster.Candidate;
import io.quorate.benchmark.cluster.Cluster;
import io.quorate.benchmark.cluster.Launcher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The running clusters. Parts that follow each other share them, because a warm-up is long. */
final class Clusters implements AutoCloseable {
  private final Options options;
  private final Map<Candidate, Cluster> running = new HashMap<>();
  private Launcher launcher;

  Clusters(Options options) throws IOException {
    this.options = options;
    this.launcher = new Launcher(options.directory(), options.jvmOptions());
  }

  Path directory() {
    return launcher.directory();
  }

  void requireOpen() {
    launcher.requireOpen();
  }

  boolean isRunning(Candidate candidate) {
    return running.containsKey(candidate);
  }

  /** Returns the cluster of a candidate, and starts it if necessary. */
  Cluster get(Candidate candidate) throws IOException {
    Cluster cluster = running.get(candidate);
    if (cluster == null) {
      cluster = new Cluster(candidate, launcher);
      running.put(candidate, cluster);
    }
    return cluster;
  }

  void kill(Candidate candidate) throws IOException {
    Cluster cluster = running.remove(candidate);
    if (cluster != null) {
      cluster.kill();
    }
  }

  /** Stops the clusters of other candidates. All data is deleted when no cluster remains. */
  void keepOnly(List<Candidate> candidates) throws IOException {
    for (Cluster cluster : running.values()) {
      if (!candidates.contains(cluster.candidate())) {
        cluster.stop();
      }
    }
    if (running.keySet().retainAll(candidates) && running.isEmpty()) {
      launcher.close();
      launcher = new Launcher(options.directory(), options.jvmOptions());
    }
  }

  @Override
  public void close() {
    launcher.close();
  }
}
