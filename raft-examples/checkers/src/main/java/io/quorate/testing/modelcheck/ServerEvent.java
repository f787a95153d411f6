// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.core.api.ReadRequest;
import io.quorate.message.Message;
import io.quorate.model.MembershipChange;

/** An event at one server. */
sealed interface ServerEvent {
  /** The server receives a message. */
  record Receive(Message message) implements ServerEvent {}

  /** The election timeout ends. */
  record Timeout() implements ServerEvent {}

  /** The heartbeat interval ends. */
  record Heartbeat() implements ServerEvent {}

  /** A client proposes a command. */
  record Propose(String command) implements ServerEvent {}

  /** A client begins a linearizable read. The reads of a run are numbered from 1. */
  record Read(int number) implements ServerEvent, ReadRequest {}

  /** An operator requests a membership change. */
  record Change(MembershipChange change) implements ServerEvent {}

  /** The oldest waiting write completes. */
  record WriteEnds() implements ServerEvent {}

  /** The server crashes and restarts from its disk. */
  record Restart() implements ServerEvent {}
}
