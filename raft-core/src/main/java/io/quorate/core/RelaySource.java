// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static java.util.Objects.requireNonNull;

import io.quorate.core.Role.Leader;
import io.quorate.core.progress.RelayRequest;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * Sends committed entries to the learners that use this server as their relay. Committed entries
 * never change, so any member may send them.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
record RelaySource(NodeState state, EntryFetcher entryFetcher) {
  /** Number of times that the pause before another message with the same entries doubles. */
  private static final int MAX_DOUBLINGS = 4;

  void onCopyEntries(CopyEntries message) {
    if (state.configuration().isMember(message.from())) {
      RelayRequest request =
          state.relayRequests.computeIfAbsent(message.from(), id -> new RelayRequest());
      if (!message.known().equals(request.known)) {
        request.sends = 0;
      } else if (request.sends > 0 && mayBeOnTheirWay(request)) {
        return;
      }
      request.known = message.known();
      request.isUnanswered = true;
      request.waits = true;
    }
  }

  /** Returns whether it is too early to send the last entries again. */
  private boolean mayBeOnTheirWay(RelayRequest request) {
    long timeout = state.options.electionTimeout();
    long waited = state.now - request.sentAt;
    return waited < (timeout / 2) << Math.min(request.sends - 1, MAX_DOUBLINGS)
        || (request.deliveredAt - request.sentAt > 0
            && state.now - request.deliveredAt < timeout / 2);
  }

  /** Notes that bytes of a large message have reached another server. */
  void onBytesDelivered(NodeId to) {
    RelayRequest request = state.relayRequests.get(to);
    if (request != null) {
      request.deliveredAt = state.now;
    }
  }

  /** Answers the requests that can be answered now. */
  void flush() {
    if (state.relayRequests.isEmpty()) {
      return;
    }
    state.relayRequests.keySet().removeIf(id -> !state.configuration().isMember(id));
    if (isUpToDate()) {
      state.relayRequests.forEach(this::answer);
    }
  }

  /** Returns whether this server hears the leader. If not, the learner had better ask it. */
  private boolean isUpToDate() {
    return state.role instanceof Leader
        || (state.role.leader() != null
            && state.contact.isHeardWithin(2 * state.options.electionTimeout(), state.now));
  }

  /** Returns the index of the last entry that can never change. */
  private long lastToRelay() {
    return state.commitIndex;
  }

  private void answer(NodeId learner, RelayRequest request) {
    long next = request.known.index() + 1;
    if (!request.waits) {
      return;
    }
    if (next > lastToRelay()) {
      if (request.isUnanswered) {
        send(learner, request, List.of());
      }
    } else if (state.log.termAt(request.known.index()) != request.known.term()) {
      request.waits = false; // The log begins later. The leader will send a snapshot.
    } else if (request.fetch.beginsAt(next)) {
      request.waits = false;
      send(learner, request, request.fetch.take());
    } else if (state.log.isInMemory(next)) {
      request.waits = false;
      send(
          learner,
          request,
          requireNonNull(state.log.slice(
              next,
              lastToRelay(),
              state.options.maxBatchEntries(),
              state.options.maxBatchBytes())));
    } else if (!request.fetch.isUnderWay()) {
      long last = Math.min(lastToRelay(), next + state.options.maxBatchEntries() - 1);
      entryFetcher.load(request.fetch, next, last, state.options.maxBatchBytes());
    }
  }

  private void send(NodeId learner, RelayRequest request, List<LogEntry> entries) {
    request.isUnanswered = false;
    if (!entries.isEmpty()) {
      request.sentAt = state.now;
      request.sends++;
    }
    state.send(new CopiedEntries(
        state.logId, state.self, learner, state.currentTerm, request.known, entries));
  }
}
