// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.route.ClientServers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a server with a late request is slow, silent, cut off or not ready, and moves
 * the requests away unless it is only slow. Confined to the event loop.
 *
 * <p>No fixed time can tell that, because the client knows neither the election timeout nor how
 * long a request needs. So the monitor asks the server and another one for their status, in rounds.
 * The client leaves as soon as the other server follows a leader that the late one does not follow,
 * or is ready while the late one is not. The monitor counts rounds and not time, so a pause of the
 * client is no evidence. It also asks the only server, because an answer without a leader lets the
 * {@code RouteFinder} connect again.
 */
final class ServerMonitor {
  /** Age from which a request is late. */
  private static final long LATE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private static final long ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  /** Pause between the rounds for a server that completes other requests, and may be overloaded. */
  private static final long BUSY_ROUND_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** Number of rounds without an answer of the judge after which a further server is dialed. */
  private static final int ROUNDS_OF_JUDGE = 5;

  /** Number of rounds with evidence after which the client leaves a server that does not lead. */
  private static final int ROUNDS = 3;

  /** The same for a silent server that still leads, and that perhaps only this client misses. */
  private static final int ROUNDS_OF_LEADER = 16;

  /** Longest time for which the connections stay for the next late request. */
  private static final long MAX_KEEP_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** What the client has found out about a server since its requests are late. */
  private static final class Suspect {
    long roundAt;
    long bytesRead;
    boolean isSilent;
    int doubts;

    @Nullable
    ServerReport report;
  }

  private final RequestSender sender;
  private final ClientServers servers;
  private final Map<NodeAddress, Suspect> suspects = new HashMap<>();

  /** Servers that have not answered the last question of the monitor yet. */
  private final Set<NodeAddress> asked = new HashSet<>();

  private int turn;

  /** The only other server that is dialed, while it answers, is ready and has a leader. */
  private @Nullable NodeAddress judge;

  private int roundsOfJudge;

  /** Number of servers left in a row. On a slow network, all of them seem silent. */
  private int left;

  private long leftAt;

  private long askedOthersAt = System.nanoTime() - MAX_KEEP_NANOS;

  ServerMonitor(RequestSender sender) {
    this.sender = sender;
    this.servers = sender.servers();
  }

  /** Begins the rounds that are due. Called regularly while the client has open calls. */
  void check(long now) {
    List<NodeAddress> late = servers.lateServers(now - LATE_NANOS);
    suspects.keySet().retainAll(late);
    for (NodeAddress server : late) {
      Suspect suspect = suspects.get(server);
      if (suspect == null) {
        suspect = new Suspect();
        suspect.roundAt = now;
        suspects.put(server, suspect);
      }
      if (now - suspect.roundAt >= 0) {
        beginRound(server, suspect, now);
      }
    }
  }

  private void beginRound(NodeAddress server, Suspect suspect, long now) {
    ClientLink link = servers.link(server);
    // The question may wait behind a large request, and its answer behind a large response.
    suspect.isSilent =
        asked.contains(server) && link.bytesRead() == suspect.bytesRead && !link.isUploading();
    suspect.bytesRead = link.bytesRead();
    suspect.roundAt = now + pause(server, suspect, now);
    if (asked.add(server)) {
      sender.probeHealth(server, now, report -> {
        asked.remove(server);
        if (report != null) {
          suspect.report = report;
          suspect.isSilent = false;
        }
      });
    }
    if (suspect.isSilent || suspect.report != null) {
      keepConnections(now);
      askAnother(server, suspect, now);
    }
  }

  /**
   * Keeps the connections for three times the pause since they were last needed. In a slow or
   * distant cluster, each request is late, and would otherwise cost a handshake with each server.
   * The rounds of a single fault follow each other closely, so its connections end soon after it.
   */
  private void keepConnections(long now) {
    long pause = now - askedOthersAt;
    askedOthersAt = now;
    if (pause < MAX_KEEP_NANOS) {
      long until = now + Math.min(3 * pause, MAX_KEEP_NANOS);
      servers.all().forEach(server -> servers.link(server).keepUntil(until));
    }
  }

  /** Returns the time until the next round. Many clients must not flood a slow cluster. */
  private long pause(NodeAddress server, Suspect suspect, long now) {
    long age = now - servers.link(server).oldestMovable(now);
    if (suspect.isSilent || suspect.doubts > 0) {
      return Math.max(ROUND_NANOS, age / 16);
    }
    boolean isBusy = servers.hasHelpedSince(server, now - LATE_NANOS);
    return Math.max(isBusy ? BUSY_ROUND_NANOS : ROUND_NANOS, age / 4);
  }

  private void askAnother(NodeAddress server, Suspect suspect, long now) {
    List<NodeAddress> all = servers.all();
    boolean needsJudge = judge == null
        || judge.equals(server)
        || !all.contains(judge)
        || (asked.contains(judge) && ++roundsOfJudge >= ROUNDS_OF_JUDGE);
    for (int i = 0; i < all.size(); i++) {
      turn = (turn + 1) % all.size();
      NodeAddress other = all.get(turn);
      boolean isJudge = needsJudge || other.equals(judge);
      if ((isJudge || servers.link(other).isConnected()) && asked.add(other)) {
        if (isJudge) {
          judge = other;
          roundsOfJudge = 0;
        }
        sender.probeHealth(other, now, report -> {
          asked.remove(other);
          if (other.equals(judge)
              && (report == null
                  || report.status().leader() == null
                  || !report.health().ready())) {
            judge = null;
          }
          if (report != null && suspect.equals(suspects.get(server))) {
            judge(server, suspect, other, report);
          }
        });
        return;
      }
    }
  }

  private void judge(NodeAddress server, Suspect suspect, NodeAddress other, ServerReport ofOther) {
    RaftStatus theirs = ofOther.status();
    ServerReport report = suspect.report;
    RaftStatus own = report == null ? null : report.status();
    boolean isBehind = own != null && (own.leader() == null || own.term() < theirs.term());
    // The requests of all servers wait for the leader, so leaving that one would not help.
    boolean isUnready = report != null
        && !report.health().ready()
        && ofOther.health().ready()
        && !report.status().self().equals(theirs.leader());
    if (!suspect.isSilent && !isBehind && !isUnready) {
      suspect.doubts = 0;
      return;
    }
    suspect.doubts++;
    NodeId leader = theirs.leader();
    if (leader == null) {
      return;
    }
    if (left > 0 && servers.hasAnyHelpedSince(leftAt)) {
      left = 0;
    }
    int rounds = servers.isAt(leader, server, theirs) ? ROUNDS_OF_LEADER : ROUNDS;
    if (suspect.doubts >= rounds << Math.min(left, 4)) {
      left++;
      leftAt = System.nanoTime();
      suspects.remove(server);
      ClientLink link = servers.link(server);
      servers.leave(server, other, theirs, leftAt);
      String why = isBehind ? " has no contact with the leader " + leader : " is not ready";
      link.failMovable(server + (suspect.isSilent ? " does not answer" : why));
    }
  }
}
