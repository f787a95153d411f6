// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.Codec;
import io.quorate.compatibility.ledger.Console;
import io.quorate.compatibility.ledger.Console.Operations;
import io.quorate.compatibility.ledger.LedgerClient;
import io.quorate.compatibility.typed.NotesClient;
import io.quorate.structures.RemoteStructures;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;

/** A {@link LedgerClient} that also uses the further groups of an {@link OfficeServer}. */
public final class OfficeClient {
  private OfficeClient() {}

  /** Takes the arguments of a {@link LedgerClient}. */
  public static void main(String[] args) throws IOException {
    var invoices = RaftClient.builder(Console.CLUSTER, Codec.utf8(), Codec.int64());
    RaftClient<String, Long> database =
        Console.connect(invoices, args[2], OfficeServer.INVOICES).build();
    Operations desk = new Registry(RemoteStructures.connect(
        Console.CLUSTER,
        Desk.LEASE,
        client -> Console.connect(client, args[2], OfficeServer.STRUCTURES)));
    var transfers = RaftClient.builder(Console.CLUSTER, Codec.utf8(), Codec.int64());
    RaftClient<String, Long> bank =
        Console.connect(transfers, args[2], OfficeServer.BANK).build();
    Console.startLoad(args[0], OfficeServer.BANK, Console.PAUSE, bank::propose);
    Operations notes = NotesClient.start(args[0], args[2], OfficeServer.NOTES);
    LedgerClient.serve(args, (operation, group, arguments) -> switch (group) {
      case OfficeServer.NOTES -> notes.run(operation, group, arguments);
      case OfficeServer.STRUCTURES -> desk.run(operation, group, arguments);
      default ->
        operation.equals("once")
            ? database.proposeOnce(arguments.get(0), arguments.get(1)).join().result()
            : database.query(Invoices.CONTENT).join();
    });
  }
}
