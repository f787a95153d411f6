// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.NodeId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;

/** A network and disks in memory. */
final class MemorySurroundings implements Surroundings {
  private final MemoryNetwork network = new MemoryNetwork();
  private final Map<NodeId, MemoryDisk> logs = new TreeMap<>();
  private final Map<NodeId, MemorySnapshotDisk> snapshots = new TreeMap<>();

  @Override
  public Transport transport(NodeId self) {
    return network.transport(self);
  }

  @Override
  public LogStorage log(NodeId self) throws IOException {
    return MemoryLogStorage.open(logs.computeIfAbsent(self, id -> new MemoryDisk()));
  }

  @Override
  public SnapshotStore snapshots(NodeId self) throws IOException {
    return MemorySnapshotStore.open(
        snapshots.computeIfAbsent(self, id -> new MemorySnapshotDisk()));
  }
}
