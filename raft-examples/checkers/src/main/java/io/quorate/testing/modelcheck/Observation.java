// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import java.util.List;

/** An event in one server's step that the invariants of the whole cluster check. */
sealed interface Observation {
  /** The server became the leader of a term, with this log. */
  record Elected(NodeId node, long term, List<LogEntry> log) implements Observation {}

  /** The server regards an entry as committed. The term is the server's current term. */
  record Committed(NodeId node, EntryId entry, long term) implements Observation {}

  /** The server appended an entry behind the previous one. */
  record Appended(NodeId node, EntryId previous, LogEntry entry) implements Observation {}

  /** A client began the read with this number. */
  record ReadBegun(int read) implements Observation {}

  /** A state machine answered a read after it had applied the entries up to this index. */
  record ReadAnswered(int read, long applied) implements Observation {}

  /** The state machine of the server applied an entry. */
  record Applied(NodeId node, LogEntry entry) implements Observation {}
}
