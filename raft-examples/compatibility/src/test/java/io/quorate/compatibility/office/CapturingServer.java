// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.SnapshotPolicy;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * A single server with a database. It adds the first argument as a command, and prints all
 * commands. The second argument says what else it does:
 *
 * <ul>
 *   <li>{@code crash-in-capture}: crashes when the checkpoint for a backup exists
 *   <li>{@code crash-after-backup}: crashes while it still keeps that checkpoint
 *   <li>{@code restore}: begins with that backup
 * </ul>
 */
public final class CapturingServer {
  private CapturingServer() {}

  public static void main(String[] args) throws IOException {
    NodeId id = NodeId.of("n1");
    Map<NodeId, String> seeds = Map.of(id, "n1");
    Path home = Path.of(args[1].equals("restore") ? "restored" : "server");
    if (args[1].equals("restore")) {
      Recovery.restore(Path.of("backup"), home.resolve("data"), id, seeds);
    }
    Invoices invoices = new Invoices(home.resolve("state"));
    try (var node = RaftNode.builder(invoices, Codec.utf8())
        .transport(new MemoryNetwork().transport(id))
        .config(RaftConfig.builder()
            .electionTimeout(Duration.ofMillis(300))
            .requestTimeout(Duration.ofMinutes(1))
            .snapshots(SnapshotPolicy.builder().trailingEntries(0).build())
            .build())
        .dataDirectory(home.resolve("data"))
        .seeds(seeds)
        .start()) {
      node.propose(args[0]).join();
      System.out.println(node.read(invoices::content).join());
      if (args[1].equals("crash-in-capture")) {
        invoices.onSync = () -> Runtime.getRuntime().halt(0);
      }
      if (args[1].startsWith("crash")) {
        node.backup(Path.of("backup")).join();
        Runtime.getRuntime().halt(0);
      }
    }
  }
}
