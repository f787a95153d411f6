// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.typed;

import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.compatibility.ledger.Console;
import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.json.Caller;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/** A server of {@link Notes} that also adds notes all the time. */
public final class NotesServer {
  private NotesServer() {}

  /**
   * Takes the arguments of a {@link LedgerServer} with one group. A cluster begins with version 1.
   */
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
        .openAdministration(true)
        .config(LedgerServer.LARGE_CHUNKS)
        .transport(Console.transport(self, voters.getOrDefault(self, "")))
        .dataDirectory(data);
    try (var node = (Files.exists(data) ? builder.restart() : builder.bootstrap(voters)).start()) {
      Console.serve(1, start(args[0], 0, machine.caller(node), node), Console.Operations.NONE);
    }
  }

  /** Starts the notes as a further group of a server, and returns their operations. */
  public static Console.Operations start(String writer, RaftServer server, int group)
      throws IOException {
    var machine = Notes.SERVICE.newStateMachine();
    var builder = server.node(group, machine, Notes.SERVICE.commandCodec());
    var node = machine.configure(builder).config(LedgerServer.LARGE_CHUNKS).start();
    return start(writer, group, machine.caller(node), node);
  }

  private static Console.Operations start(
      String writer, int group, Caller<Notes> caller, RaftNode<?, ?> node) {
    return NotesClient.start(writer, group, caller, (operation, same, words) -> switch (operation) {
      case "snapshot" -> node.snapshot().join().lastIncluded().index();
      case "first" -> node.status().firstIndex();
      case "transfer" -> node.transferLeadership(NodeId.of(words.get(0))).join();
      case "raise" -> node.change(change -> change.version(2)).join().version();
      case "findings" -> node.health().findings().stream().map(Finding::kind).toList();
      default -> throw new IllegalArgumentException(operation);
    });
  }
}
