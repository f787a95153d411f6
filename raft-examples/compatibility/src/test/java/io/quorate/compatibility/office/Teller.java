// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.compatibility.ledger.Console;
import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The operations on a server's {@link Bank}, to which it also proposes transfers all the time. */
final class Teller implements Console.Operations {
  private final Bank bank;
  private final RaftNode<String, Long> node;

  Teller(RaftServer server, String writer) throws IOException {
    bank = new Bank(Path.of(server.id() + "-bank"));
    node = server
        .node(OfficeServer.BANK, bank, Codec.utf8())
        .config(LedgerServer.LARGE_CHUNKS)
        .clients(Codec.int64())
        .start();
    Console.startLoad(writer, OfficeServer.BANK, Console.PAUSE, node::propose);
  }

  @Override
  public Object run(String operation, int group, List<String> arguments) {
    return switch (operation) {
      case "content" -> node.read(bank::content).join();
      case "books" -> node.read(bank::books).join();
      case "propose" -> node.propose(arguments.get(0)).join().result();
      case "snapshot" -> node.snapshot().join().lastIncluded().index();
      case "first" -> node.status().firstIndex();
      case "transfer" -> node.transferLeadership(NodeId.of(arguments.get(0))).join();
      case "findings" -> node.health().findings().stream().map(Finding::kind).toList();
      default -> throw new IllegalArgumentException(operation);
    };
  }
}
