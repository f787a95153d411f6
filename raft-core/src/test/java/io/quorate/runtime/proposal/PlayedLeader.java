// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.message.Message;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ProposeResponse.Result;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import io.quorate.session.SessionCommand;
import io.quorate.session.SessionLimits;
import io.quorate.session.SessionOpening;
import java.util.List;

/** Node {@code a}, and a leader that the test plays. */
abstract class PlayedLeader {
  static final long PAUSE = 20_000_000;

  SteppedNode node = new SteppedNode(A, B, C);

  /** The log of the leader that the test plays. */
  EntryId last = EntryId.NONE;

  long term = 1;
  NodeId leader = B;

  /** Lets another server lead a later term. */
  void elect(NodeId next) {
    leader = next;
    term++;
    commit(EntryKind.NO_OP, Bytes.EMPTY);
  }

  /** Appends an entry to the log of node {@code a}, and commits it. */
  void commit(EntryKind kind, Bytes payload) {
    LogEntry entry = new LogEntry(last.index() + 1, term, kind, payload);
    node.append(leader, term, last, entry.index(), entry);
    last = entry.id();
    node.workers.runAll();
  }

  void commit(Propose request) {
    request.commands().forEach(payload -> commit(request.kind(), payload));
  }

  void answer(Propose request, Result result) {
    node.transport.deliver(new ProposeResponse(
        LogId.FIRST, request.to(), A, request.term(), request.request(), result));
    node.workers.runAll();
  }

  <T extends Message> List<T> sent(Class<T> type) {
    node.workers.runAll();
    return node.transport.takeSent().stream()
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  Propose onlyRequest() {
    List<Propose> requests = sent(Propose.class);
    assertThat(requests).hasSize(1);
    return requests.get(0);
  }

  static List<String> commands(Propose request) {
    return request.commands().stream()
        .map(payload -> SessionCommand.fromBytes(payload).command().toUtf8())
        .toList();
  }

  /** Lets node {@code a} follow {@code b} and open its session. */
  void follow() {
    commit(EntryKind.NO_OP, Bytes.EMPTY);
    TrackedRequest<Applied<String>> first = node.propose("first");
    Propose opening = onlyRequest();
    assertThat(opening.kind()).isEqualTo(EntryKind.OPEN_SESSION);
    answer(opening, Result.APPENDED);
    commit(opening);
    Propose request = onlyRequest();
    answer(request, Result.APPENDED);
    commit(request);
    assertThat(first.result().result()).isEqualTo("first done");
    node.applied.clear();
  }

  /** Ends all sessions of servers, as many new ones would. */
  void endSessions() {
    SessionLimits one = new SessionLimits(true, 1, SessionLimits.MIN_SESSION_BYTES);
    commit(EntryKind.OPEN_SESSION, new SessionOpening(9, one).toBytes());
  }
}
