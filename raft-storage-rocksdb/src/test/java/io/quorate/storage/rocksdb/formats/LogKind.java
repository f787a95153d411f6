// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import io.quorate.RaftServer;
import io.quorate.fixtures.Frozen;
import io.quorate.fixtures.Steady;
import io.quorate.log.SegmentLog;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogStorage;
import io.quorate.storage.rocksdb.RocksDbLogStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** The two logs with which a server can store its groups. */
enum LogKind {
  FILES("raft-transport-netty"),
  ROCKS_DB("raft-storage-rocksdb");

  static final NodeId SELF = NodeId.of("n1");
  static final Map<NodeId, String> SEEDS = Map.of(SELF, SELF.value());

  private final String module;

  LogKind(String module) {
    this.module = module;
  }

  Frozen archive(String name) {
    return new Frozen(module, name);
  }

  /** Describes the only server of a cluster, whose files are below this directory. */
  RaftServer.Builder server(Path directory) throws IOException {
    RaftServer.Builder server = RaftServer.builder()
        .transport(new MemoryNetwork().transport(SELF))
        .config(Steady.ALONE)
        .seeds(SEEDS);
    return this == FILES
        ? server.dataDirectory(directory.resolve("data"))
        : server
            .storage(log(directory))
            .snapshots(FileSnapshotStore.open(directory.resolve("snapshots")));
  }

  /** Opens the log of a {@link #server} that does not run. */
  LogStorage log(Path directory) throws IOException {
    return this == FILES
        ? SegmentLog.open(directory.resolve("data/log"))
        : RocksDbLogStorage.open(directory.resolve("log"));
  }
}
