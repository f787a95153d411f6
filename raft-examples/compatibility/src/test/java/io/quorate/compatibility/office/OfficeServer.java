// SPDX-License-Identifier: Apache-2.0
package io.quorate.compatibility.office;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.compatibility.ledger.Console.Operations;
import io.quorate.compatibility.ledger.LedgerServer;
import io.quorate.compatibility.typed.NotesServer;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A {@link LedgerServer} with four further groups. */
public final class OfficeServer implements Operations {
  public static final int INVOICES = 100;
  public static final int STRUCTURES = 101;
  public static final int NOTES = 102;
  public static final int BANK = 103;

  /** Only the policy takes light snapshots. */
  private static final RaftConfig COMPACTING = LedgerServer.CONFIG.toBuilder()
      .snapshots(LedgerServer.CONFIG.snapshots().toBuilder()
          .everyEntries(5)
          .adaptive(false)
          .build())
      .build();

  private final Invoices invoices;
  private final RaftNode<String, Long> database;
  private final Structures structures;
  private final Operations desk;
  private final Operations notes;
  private final Operations teller;

  private OfficeServer(RaftServer server, String writer) throws IOException {
    invoices = new Invoices(Path.of(server.id() + "-invoices"));
    database = server
        .node(INVOICES, invoices, Codec.utf8())
        .config(COMPACTING)
        .keys(Codec.int64(), Duration.ofHours(1))
        .clients(Codec.int64())
        .query(Invoices.CONTENT, invoices::content)
        .start();
    structures = Structures.builder().lease(Desk.LEASE).clients().start(server, STRUCTURES);
    desk = new Registry(structures);
    notes = NotesServer.start(writer, server, NOTES);
    teller = new Teller(server, writer);
  }

  /** Takes the arguments of a {@link LedgerServer}. */
  public static void main(String[] args) throws IOException {
    LedgerServer.serve(args, server -> new OfficeServer(server, args[0]));
  }

  @Override
  public Object run(String operation, int group, List<String> arguments) throws IOException {
    if (group == NOTES) {
      return notes.run(operation, group, arguments);
    } else if (group == BANK) {
      return teller.run(operation, group, arguments);
    }
    RaftNode<?, ?> node = group == INVOICES ? database : structures.node();
    return switch (operation) {
      case "transfer" -> node.transferLeadership(NodeId.of(arguments.get(0))).join();
      case "snapshot" -> node.snapshot().join().lastIncluded().index();
      case "first" -> node.status().firstIndex();
      case "last" -> node.status().lastIndex();
      case "version" -> node.status().configuration().version();
      case "findings" -> node.health().findings().stream().map(Finding::kind).toList();
      case "once" ->
        database.proposeOnce(arguments.get(0), arguments.get(1)).join().result();
      case "content" -> database.read(invoices::content).join();
      case "restored" -> database.read(invoices::restored).join();
      default -> desk.run(operation, group, arguments);
    };
  }
}
