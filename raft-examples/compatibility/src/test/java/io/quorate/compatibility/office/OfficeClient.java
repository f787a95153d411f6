// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.Codec;
import io.quorate.compatibility.ledger.Console;
import io.quorate.compatibility.ledger.Console.Operations;
import io.quorate.compatibility.ledger.LedgerClient;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.RaftClient;
import java.io.IOException;
import java.util.function.Function;

/** A {@link LedgerClient} that also uses the further groups of an {@link OfficeServer}. */
public final class OfficeClient {
  private OfficeClient() {}

  /** Takes the arguments of a {@link LedgerClient}. */
  public static void main(String[] args) throws IOException {
    serve(args, Desk::new);
  }

  /** Runs the client with these operations on the structures. */
  public static void serve(String[] args, Function<Structures, Operations> desks)
      throws IOException {
    String[] servers = args[2].split(",", -1);
    RaftClient<String, Long> database = RaftClient.builder(
            Console.CLUSTER, Codec.utf8(), Codec.int64())
        .servers(servers)
        .group(OfficeServer.INVOICES)
        .timeout(Console.TIMEOUT)
        .build();
    Operations desk = desks.apply(RemoteStructures.connect(
        Console.CLUSTER,
        Desk.LEASE,
        client -> client.servers(servers).group(OfficeServer.STRUCTURES).timeout(Console.TIMEOUT)));
    LedgerClient.serve(args, (operation, group, arguments) -> switch (operation) {
      case "once" ->
        database.proposeOnce(arguments.get(0), arguments.get(1)).join().result();
      case "content" -> database.query(Invoices.CONTENT).join();
      default -> desk.run(operation, group, arguments);
    });
  }
}
