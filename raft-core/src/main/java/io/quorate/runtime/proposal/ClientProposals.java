// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.model.Bytes;
import io.quorate.model.LogEntry;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.session.SessionCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The open proposals of remote clients. Each payload names its session and number. */
final class ClientProposals<C, R> {
  /**
   * A payload whose hash covers only the session and the numbers, and not a large command. A client
   * can send many payloads with one hash, and the map searches them as a tree only if they compare.
   */
  record Key(Bytes payload) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      return payload.asByteBuffer().compareTo(other.payload.asByteBuffer());
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Key key && payload.equals(key.payload);
    }

    @Override
    public int hashCode() {
      return payload.size() < SessionCommand.HEADER_BYTES
          ? payload.hashCode()
          : Long.hashCode(payload.getLong(Long.BYTES) + SessionCommand.sequenceOf(payload));
    }
  }

  private final Map<Key, PendingProposal<C, R>> open = new LinkedHashMap<>();
  private final CleanupSchedule cleanup = new CleanupSchedule();

  /** Adds a proposal. If the client has sent it before, only the last one gets the outcome. */
  void add(PendingProposal<C, R> proposal) {
    if (cleanup.isDue(open.size(), proposal)) {
      open.values().removeIf(PendingRequest::isEnded);
      cleanup.done(open.size());
    }
    open.put(new Key(proposal.command()), proposal);
  }

  /** Removes and returns the proposal that an entry contains, or returns null. */
  @Nullable
  PendingProposal<C, R> remove(LogEntry entry) {
    return open.isEmpty() ? null : open.remove(new Key(entry.payload()));
  }

  /** Calls this function for each open proposal, in the order of their arrival. */
  void forEach(Consumer<PendingProposal<C, R>> action) {
    if (!open.isEmpty()) {
      List.copyOf(open.values()).stream()
          .filter(proposal -> !proposal.isEnded())
          .forEach(action);
    }
  }

  void clear() {
    open.clear();
  }
}
