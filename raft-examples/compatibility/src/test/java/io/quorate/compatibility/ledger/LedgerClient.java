// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.ledger;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A remote client that also proposes commands all the time. */
public final class LedgerClient {
  private LedgerClient() {}

  /**
   * Runs the client.
   *
   * @param args the name of the writer, the number of groups, and all addresses
   * @param further operations for the groups without a ledger
   */
  public static void serve(String[] args, Console.Operations further) throws IOException {
    List<RaftClient<String, Long>> clients = new ArrayList<>();
    for (int group = 0; group < Integer.parseInt(args[1]); group++) {
      RaftClient<String, Long> client = Console.connect(
              RaftClient.builder(Console.CLUSTER, Codec.utf8(), Codec.int64()), args[2], group)
          .build();
      clients.add(client);
      Console.startLoad(args[0], group, Console.PAUSE, client::propose);
    }
    Console.serve(
        clients.size(),
        (operation, group, arguments) ->
            run(clients.get(group), operation, arguments.isEmpty() ? "" : arguments.get(0)),
        further);
  }

  private static Object run(RaftClient<String, Long> client, String operation, String argument)
      throws IOException {
    return switch (operation) {
      case "content" -> client.query(Ledger.CONTENT).join();
      case "fail" -> client.propose(Ledger.BAD).join();
      case "follow" -> {
        long index = client.propose(argument).join().index();
        yield client.changes(index).join().entries().get(0).command();
      }
      case "status" ->
        client.reports().join().stream()
            .map(report ->
                report.status().self() + "=" + report.status().configuration().voters())
            .toList();
      case "snapshot" -> client.snapshot(NodeId.of(argument)).join();
      case "transfer" -> client.transferLeadership(NodeId.of(argument)).join();
      case "demote" ->
        client.change(change -> change.demote(NodeId.of(argument))).join().learners();
      case "promote" ->
        client.change(change -> change.promote(NodeId.of(argument))).join().learners();
      case "backup" -> client.backup(Path.of(argument)).join().last();
      case "restore" -> restore(argument);
      default -> throw new IllegalArgumentException(operation);
    };
  }

  /** Begins a cluster of one server with a backup of group 0, and returns its content. */
  private static String restore(String backup) throws IOException {
    NodeId self = NodeId.of("restored");
    Map<NodeId, String> seeds = Map.of(self, self.value());
    Path data = Path.of(backup + ".data");
    Recovery.restore(Path.of(backup), data, self, seeds);
    Ledger ledger = new Ledger();
    try (RaftNode<String, Long> node = RaftNode.builder(ledger, Codec.utf8())
        .transport(new MemoryNetwork().transport(self))
        .dataDirectory(data)
        .seeds(seeds)
        .start()) {
      return node.read(ledger::content, Console.TIMEOUT).join();
    }
  }
}
