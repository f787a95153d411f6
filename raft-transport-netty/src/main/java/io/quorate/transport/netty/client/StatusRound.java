// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.ServerReport;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.route.ClientServers;
import io.quorate.transport.netty.threads.LoopTimer;
import io.quorate.transport.netty.threads.NetworkThread;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The answers of all servers to one request for their status. Confined to the event loop. */
final class StatusRound {
  /** Longest time for which the client waits for the status of one server. */
  private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(1);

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
  StatusRound(int requests, ServerReport first, Set<NodeId> awaited) {
    this.first = first;
    this.unanswered = requests;
    this.awaited = awaited;
  }

  /** Asks all servers that the first report names, and returns the reports of the round. */
  static CompletableFuture<List<ServerReport>> askAll(
      RequestSender sender,
      LoopTimer timer,
      ServerReport first,
      Set<NodeId> awaited,
      long deadline) {
    ClientServers servers = sender.servers();
    StatusRound round = new StatusRound(servers.all().size(), first, awaited);
    long soon = System.nanoTime() + STATUS_NANOS;
    long limit = awaited.isEmpty() || deadline - soon < 0 ? soon : deadline;
    for (NodeAddress server : servers.all()) {
      sender.ask(server, new Status(), limit, (response, failure) -> {
        ServerReport report = null;
        try {
          if (response != null && response.outcome() == Outcome.DONE) {
            report = StatusFormat.read(response.content());
            if (sender.isFromNewServer(response)
                && round.found.containsKey(report.status().self())) {
              report = null; // A blank server of another cluster must not hide the member.
            } else {
              servers.onFound(report.status().self(), server);
            }
          }
        } finally {
          // A server of another release may send a report that this client cannot read.
          round.onAnswer(report);
        }
      });
    }
    timer.after(TimeUnit.NANOSECONDS.toMillis(STATUS_NANOS), round::onLate);
    return round.reports;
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
      NetworkThread.clearInterrupt();
      // An awaited server must answer in this round, and its absence has a message of its own.
      reports.complete(
          found.isEmpty() && awaited.isEmpty() ? List.of(first) : List.copyOf(found.values()));
    }
  }
}
