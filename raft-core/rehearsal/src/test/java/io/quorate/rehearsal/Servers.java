// SPDX-License-Identifier: Apache-2.0
package io.quorate.rehearsal;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Steady;
import io.quorate.log.SegmentLog;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Starts the single server whose data the tests rehearse. */
final class Servers {
  static final NodeId SELF = new NodeId("a");

  private Servers() {}

  static RaftNode<String, Object> start(Path data, Ledger ledger) throws IOException {
    return start(data, ledger, SnapshotPolicy.ON_DEMAND);
  }

  static RaftNode<String, Object> start(Path data, Ledger ledger, SnapshotPolicy policy)
      throws IOException {
    RaftNode.Builder<String, Object> builder = RaftNode.builder(ledger, Codec.utf8())
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data)
        .config(Steady.ALONE.toBuilder().snapshots(policy).build());
    RaftNode<String, Object> node = (Files.exists(data.resolve("log"))
            ? builder.restart()
            : builder.bootstrap(List.of(SELF)))
        .start();
    node.campaign();
    return node;
  }

  /** Writes a log with these commands, from index 1 on and a second apart. */
  static void writeLog(Path data, String... commands) throws IOException {
    List<LogEntry> entries = new ArrayList<>();
    for (String command : commands) {
      long index = entries.size() + 1L;
      entries.add(new LogEntry(index, 1, 1000 * index, EntryKind.COMMAND, Bytes.utf8(command)));
    }
    SnapshotMetadata base =
        SnapshotMetadata.bootstrap(ClusterConfiguration.ofVoters(List.of(SELF)));
    try (SegmentLog log = SegmentLog.open(data.resolve("log"))) {
      HardState state = new HardState(1, null, entries.size());
      log.write(List.of(new LogWrite(GroupId.FIRST, state, base, 0, entries)));
    }
  }

  /** Proposes the numbers from 1 to the last, and then 0. Returns the index of each number. */
  static Map<Integer, Long> count(RaftNode<String, Object> node, int last) {
    Map<Integer, CompletableFuture<Applied<Object>>> proposals = new HashMap<>();
    node.read(() -> true).join();
    for (int number = 1; number <= last + 1; number++) {
      proposals.put(number % (last + 1), node.propose(String.valueOf(number % (last + 1))));
    }
    Map<Integer, Long> indexes = new HashMap<>();
    proposals.forEach((number, applied) -> indexes.put(number, applied.join().index()));
    return indexes;
  }
}
