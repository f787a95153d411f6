// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.bank;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.compatibility.ledger.Console;
import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A server of a {@link Bank} that also proposes transfers all the time. */
public final class BankServer {
  private BankServer() {}

  /** Takes the arguments of a {@link LedgerServer} with one group. */
  public static void main(String[] args) throws IOException {
    Map<NodeId, String> seeds = new TreeMap<>();
    for (String address : args[2].split(",", -1)) {
      seeds.put(NodeId.of("n" + (seeds.size() + 1)), address);
    }
    NodeId self = NodeId.of(args[3]);
    Bank bank = new Bank(Path.of(self.value(), "state"));
    try (RaftNode<String, Long> node = RaftNode.builder(bank, Codec.utf8())
        .config(LedgerServer.CONFIG.toBuilder()
            .snapshots(
                LedgerServer.CONFIG.snapshots().toBuilder().chunkBytes(16 << 10).build())
            .build())
        .transport(NettyTransport.builder(Console.CLUSTER, self)
            .listen(seeds.getOrDefault(self, ""))
            .build())
        .dataDirectory(Path.of(self.value(), "raft"))
        .seeds(seeds)
        .openAdministration(true)
        .clients(Codec.int64())
        .start()) {
      Console.startLoad(args[0], 0, Console.PAUSE, node::propose);
      Console.serve(
          1,
          (operation, group, words) -> switch (operation) {
            case "content" -> node.read(bank::content).join();
            case "books" -> node.read(bank::books).join();
            case "propose" -> node.propose(words.get(0)).join().result();
            case "snapshot" -> node.snapshot().join().lastIncluded().index();
            case "first" -> node.status().firstIndex();
            case "transfer" -> node.transferLeadership(NodeId.of(words.get(0))).join();
            default -> throw new IllegalArgumentException(operation);
          },
          Console.Operations.NONE);
    }
  }
}
