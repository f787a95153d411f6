// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

import io.quorate.runtime.worker.Workers;

/** The meters of one node. */
public record NodeMeters(CommandMeter commands, ElectionMeter elections, SnapshotMeter snapshots) {
  /** Creates the meters of a node with this name. */
  public NodeMeters(String node, Workers workers) {
    this(
        new CommandMeter(node, workers),
        new ElectionMeter(node, workers),
        new SnapshotMeter(node, workers));
  }
}
