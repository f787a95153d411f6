// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.log.EntryFetch;
import io.quorate.core.progress.Progress;
import io.quorate.core.progress.RelayRequest;
import io.quorate.model.LogEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries that are no longer in memory. The request leaves as an effect and the entries come
 * back as an input, so that the core never waits for a disk.
 */
final class EntryFetcher {
  private final NodeState state;
  private long lastRequest;

  /** Entries for this server's own state machine. */
  final EntryFetch forApplying = new EntryFetch();

  EntryFetcher(NodeState state) {
    this.state = state;
  }

  /**
   * Requests durable entries.
   *
   * @param through index of the last entry that is useful
   */
  void load(EntryFetch fetch, long from, long through, long maxBytes) {
    lastRequest++;
    fetch.begin(lastRequest, from);
    long last = Math.min(state.persistence.durableIndex(), through);
    state.outbox.add(
        new Effect.LoadEntries(lastRequest, from, last, maxBytes, fetch != forApplying));
  }

  void onLoaded(long request, List<LogEntry> entries) {
    EntryFetch fetch = find(request);
    if (fetch != null) {
      fetch.complete(entries);
    }
  }

  /**
   * Ends a request for entries that the log on disk does not contain. Returns whether this is an
   * error. It is not an error if the log was shortened in the meantime, or if the entries are no
   * longer needed.
   */
  boolean onMissing(long request) {
    if (forApplying.isAnsweredBy(request)) {
      return true;
    }
    EntryFetch fetch = find(request);
    return fetch != null && fetch.fail() > state.log.base().index();
  }

  private @Nullable EntryFetch find(long request) {
    if (forApplying.isAnsweredBy(request)) {
      return forApplying;
    }
    for (RelayRequest relayed : state.relayRequests.values()) {
      if (relayed.fetch.isAnsweredBy(request)) {
        return relayed.fetch;
      }
    }
    if (state.role instanceof Leader leader) {
      for (Progress follower : leader.followers) {
        if (follower.fetch.isAnsweredBy(request)) {
          return follower.fetch;
        }
      }
    }
    return null;
  }
}
