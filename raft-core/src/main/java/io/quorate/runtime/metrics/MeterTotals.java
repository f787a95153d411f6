// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.metrics;

/** Sums of everything that the meters of some nodes have counted. Used by one thread at a time. */
public final class MeterTotals {
  final WorkMeter commands = new WorkMeter();
  final WorkMeter entries = new WorkMeter();
  final WorkMeter elections = new WorkMeter();
  final WorkMeter snapshots = new WorkMeter();
  long failed;
  long refused;
  long unknown;
  long stalls;

  public void add(NodeMeters node) {
    commands.add(node.commands().results().work());
    entries.add(node.commands().entries());
    elections.add(node.elections().elections());
    snapshots.add(node.snapshots().snapshots());
    failed += node.commands().failed();
    refused += node.commands().refused();
    unknown += node.commands().unknown();
    stalls += node.elections().stalls();
  }

  void add(MeterTotals other) {
    commands.add(other.commands);
    entries.add(other.entries);
    elections.add(other.elections);
    snapshots.add(other.snapshots);
    failed += other.failed;
    refused += other.refused;
    unknown += other.unknown;
    stalls += other.stalls;
  }
}
