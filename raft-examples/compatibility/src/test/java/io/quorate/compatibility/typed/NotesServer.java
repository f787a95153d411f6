// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.typed;

import io.quorate.compatibility.ledger.Console;
import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A server of {@link Notes} that also adds notes all the time. A cluster begins with version 1. */
public final class NotesServer {
  private NotesServer() {}

  /** Takes the arguments of a {@link LedgerServer} with one group. */
  public static void main(String[] args) throws IOException {
    Map<NodeId, String> voters = new TreeMap<>();
    for (String address : args[2].split(",", -1)) {
      voters.put(NodeId.of("n" + (voters.size() + 1)), address);
    }
    NodeId self = NodeId.of(args[3]);
    Path data = Path.of(self.value());
    var machine = Notes.SERVICE.newStateMachine();
    var builder = machine
        .nodeBuilder()
        .config(LedgerServer.CONFIG.toBuilder()
            .snapshots(
                LedgerServer.CONFIG.snapshots().toBuilder().chunkBytes(16 << 10).build())
            .build())
        .transport(NettyTransport.builder(Console.CLUSTER, self)
            .listen(voters.getOrDefault(self, ""))
            .build())
        .dataDirectory(data);
    try (var node = (Files.exists(data) ? builder.restart() : builder.bootstrap(voters)).start()) {
      NotesClient.serve(
          args[0], machine.caller(node), (operation, group, words) -> switch (operation) {
            case "snapshot" -> node.snapshot().join().lastIncluded().index();
            case "first" -> node.status().firstIndex();
            case "transfer" -> node.transferLeadership(NodeId.of(words.get(0))).join();
            case "raise" -> node.change(change -> change.version(2)).join().version();
            case "findings" ->
              node.health().findings().stream().map(Finding::kind).toList();
            default -> throw new IllegalArgumentException(operation);
          });
    }
  }
}
