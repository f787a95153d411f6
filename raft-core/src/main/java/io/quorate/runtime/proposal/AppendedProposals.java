// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.model.LogEntry;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.PendingRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The proposals that this server has appended itself, as the leader. No other server has a copy of
 * them but in the log, so the index and the term of the entry identify them.
 */
final class AppendedProposals<C, R> {
  /** Proposals by their terms. Those of one term are in the order of the log. */
  private final ArrayDeque<PendingProposal<C, R>> open = new ArrayDeque<>();

  private final CleanupSchedule cleanup = new CleanupSchedule();

  void add(PendingProposal<C, R> proposal) {
    if (cleanup.isDue(open.size(), proposal)) {
      open.removeIf(PendingRequest::isEnded);
      cleanup.done(open.size());
    }
    open.addLast(proposal);
  }

  boolean isEmpty() {
    return open.isEmpty();
  }

  /**
   * Removes and returns the proposal that an entry contains, or returns null. The proposals of
   * earlier terms must have been removed.
   */
  @Nullable
  PendingProposal<C, R> remove(LogEntry entry) {
    PendingProposal<C, R> first = open.peekFirst();
    return first != null && first.index() == entry.index() && first.takenIn() == entry.term()
        ? open.removeFirst()
        : null;
  }

  /** Removes and returns the proposals that were appended before this term. */
  List<PendingProposal<C, R>> removeBefore(long term) {
    return removeIf(proposal -> proposal.takenIn() < term);
  }

  /** Removes and returns the proposals whose entries have at most this index. */
  List<PendingProposal<C, R>> removeThrough(long index) {
    return removeIf(proposal -> proposal.index() <= index);
  }

  private List<PendingProposal<C, R>> removeIf(Predicate<PendingProposal<C, R>> condition) {
    List<PendingProposal<C, R>> removed = new ArrayList<>();
    open.removeIf(proposal -> condition.test(proposal) && removed.add(proposal));
    return removed;
  }

  /** Calls this function for each proposal whose caller still waits. */
  void forEach(Consumer<PendingProposal<C, R>> action) {
    open.stream().filter(proposal -> !proposal.isEnded()).forEach(action);
  }

  void clear() {
    open.clear();
  }
}
