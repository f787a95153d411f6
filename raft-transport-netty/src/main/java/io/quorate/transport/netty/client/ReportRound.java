// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.ServerReport;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The answers of all servers to one request for their status. Confined to the event loop. */
final class ReportRound {
  /** The reports, sorted by the ids of their servers. */
  final CompletableFuture<List<ServerReport>> reports = new CompletableFuture<>();

  /** The client may know a server at two addresses, so the key is the id. */
  private final Map<NodeId, ServerReport> found = new TreeMap<>();

  private final ServerReport first;
  private final Set<NodeId> awaited;
  private int unanswered;
  private boolean isLate;

  /**
   * Begins a round.
   *
   * @param first report that has led to this round. It is the result if no other one comes in time.
   * @param awaited servers whose reports count even if they are late
   */
  ReportRound(int requests, ServerReport first, Set<NodeId> awaited) {
    this.first = first;
    this.unanswered = requests;
    this.awaited = awaited;
  }

  /** Notes the end of a request, with null if it has brought no report. */
  void onAnswer(@Nullable ServerReport report) {
    unanswered--;
    if (report != null) {
      found.put(report.status().self(), report);
    }
    endIfDone();
  }

  /** Stops waiting for all servers but the awaited ones. */
  void onLate() {
    isLate = true;
    endIfDone();
  }

  private void endIfDone() {
    if (unanswered == 0 || (isLate && found.keySet().containsAll(awaited))) {
      // An awaited server must answer in this round, and its absence has a message of its own.
      reports.complete(
          found.isEmpty() && awaited.isEmpty() ? List.of(first) : List.copyOf(found.values()));
    }
  }
}
