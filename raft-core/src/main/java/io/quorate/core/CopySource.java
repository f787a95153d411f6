// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static java.util.Objects.requireNonNull;

import io.quorate.core.Role.Leader;
import io.quorate.message.CopiedEntries;
import io.quorate.message.CopyEntries;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import java.util.List;

/**
 * Sends committed entries to the learners that copy them from this server. Committed entries never
 * change, so any member may send them.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
final class CopySource {
  /** Number of times that the pause before another copy of the same entries doubles. */
  private static final int MAX_DOUBLINGS = 4;

  private final NodeState state;
  private final OlderEntries olderEntries;

  CopySource(NodeState state, OlderEntries olderEntries) {
    this.state = state;
    this.olderEntries = olderEntries;
  }

  void onCopyEntries(CopyEntries request) {
    if (state.configuration().isMember(request.from())) {
      Copier copier = state.copiers.computeIfAbsent(request.from(), id -> new Copier());
      if (!request.known().equals(copier.known)) {
        copier.copies = 0;
      } else if (copier.copies > 0 && mayBeOnTheirWay(copier)) {
        return;
      }
      copier.known = request.known();
      copier.isUnanswered = true;
      copier.waits = true;
    }
  }

  /** Returns whether it is too early to send the last entries again. */
  private boolean mayBeOnTheirWay(Copier copier) {
    long timeout = state.options.electionTimeout();
    long waited = state.now - copier.sentAt;
    return waited < (timeout / 2) << Math.min(copier.copies - 1, MAX_DOUBLINGS)
        || (copier.deliveredAt - copier.sentAt > 0 && state.now - copier.deliveredAt < timeout / 2);
  }

  /** Notes that bytes of a large message have reached another server. */
  void onBytesDelivered(NodeId to) {
    Copier copier = state.copiers.get(to);
    if (copier != null) {
      copier.deliveredAt = state.now;
    }
  }

  /** Answers the requests that can be answered now. */
  void flush() {
    if (state.copiers.isEmpty()) {
      return;
    }
    state.copiers.keySet().removeIf(id -> !state.configuration().isMember(id));
    if (isUpToDate()) {
      state.copiers.forEach(this::answer);
    }
  }

  /** Returns whether this server hears the leader. If not, the learner had better ask it. */
  private boolean isUpToDate() {
    return state.role instanceof Leader
        || (state.role.leader() != null
            && state.contact.isHeardWithin(2 * state.options.electionTimeout(), state.now));
  }

  /** Returns the index of the last entry that can never change. */
  private long lastToCopy() {
    return state.commitIndex;
  }

  private void answer(NodeId learner, Copier copier) {
    long next = copier.known.index() + 1;
    if (!copier.waits) {
      return;
    }
    if (next > lastToCopy()) {
      if (copier.isUnanswered) {
        send(learner, copier, List.of());
      }
    } else if (state.log.termAt(copier.known.index()) != copier.known.term()) {
      copier.waits = false; // The log begins later. The leader will send a snapshot.
    } else if (copier.fetch.beginsAt(next)) {
      copier.waits = false;
      send(learner, copier, copier.fetch.take());
    } else if (state.log.isInMemory(next)) {
      copier.waits = false;
      send(
          learner,
          copier,
          requireNonNull(state.log.slice(
              next, lastToCopy(), state.options.maxBatchEntries(), state.options.maxBatchBytes())));
    } else if (!copier.fetch.isUnderWay()) {
      long last = Math.min(lastToCopy(), next + state.options.maxBatchEntries() - 1);
      olderEntries.load(copier.fetch, next, last, state.options.maxBatchBytes());
    }
  }

  private void send(NodeId learner, Copier copier, List<LogEntry> entries) {
    copier.isUnanswered = false;
    if (!entries.isEmpty()) {
      copier.sentAt = state.now;
      copier.copies++;
    }
    state.send(new CopiedEntries(
        state.logId, state.self, learner, state.currentTerm, copier.known, entries));
  }
}
