// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionDecision;
import io.quorate.session.SessionTable;
import java.util.function.Consumer;

/** The session table of a node. */
final class ServerSessions {
  private final SessionTable table;

  /** Creates an empty table. */
  ServerSessions() {
    table = new SessionTable();
  }

  /** Restores a table from a snapshot. */
  ServerSessions(Bytes snapshot) {
    table = SessionTable.fromBytes(snapshot);
  }

  /** Returns the table in its binary form. */
  Bytes toBytes() {
    return table.toBytes();
  }

  /**
   * Applies an entry to the session table. Returns the outcome for the client that proposed it.
   *
   * @param machine applies the command of the entry, unless it is a duplicate or has no open
   *     session
   */
  TrackedProposal.Outcome apply(LogEntry entry, Consumer<String> machine) {
    if (entry.kind() == EntryKind.OPEN_SESSION) {
      table.open(entry);
    } else if (entry.kind() == EntryKind.SESSION_COMMAND) {
      return apply(entry, table.decide(entry), machine);
    }
    return TrackedProposal.Outcome.COMMITTED;
  }

  private TrackedProposal.Outcome apply(
      LogEntry entry, SessionDecision decision, Consumer<String> machine) {
    if (decision instanceof SessionDecision.Apply) {
      Bytes command = SessionCommand.commandIn(entry.payload());
      machine.accept(command.toUtf8());
      // The response only has to differ between commands.
      table.respond(entry, command);
      return TrackedProposal.Outcome.COMMITTED;
    }
    return decision instanceof SessionDecision.Duplicate
        ? TrackedProposal.Outcome.DUPLICATE
        : TrackedProposal.Outcome.REJECTED;
  }
}
