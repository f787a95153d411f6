// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * What the servers of a group have reported some seconds ago. Work that waited then should be done
 * by now, whatever the load is. Every release reports the indexes that this needs.
 *
 * @param ageMillis least time between these reports and the present ones
 */
public record Baseline(List<ServerReport> reports, long ageMillis) {
  /** The baseline of a first look, against which nothing is late. */
  public static final Baseline NONE = new Baseline(List.of(), 0);

  /** The default request timeout. No report tells the configured one. */
  private static final long TIMEOUT_MILLIS = RaftConfig.DEFAULT.requestTimeout().toMillis();

  /** How an index has moved towards the entries that waited. */
  enum Pace {
    IN_TIME,
    /** At this rate, the entries wait for longer than their callers. */
    TOO_SLOW,
    STILL
  }

  /** Returns the index that was committed, and that each member should have by now. */
  long due(RaftStatus best) {
    return reports.isEmpty()
        ? 0
        : Math.min(ClusterStatus.best(reports).commitIndex(), best.commitIndex());
  }

  /** Judges the commits, also across a change of the leader. */
  Pace ofCommits(RaftStatus leader) {
    if (reports.isEmpty()) {
      return Pace.IN_TIME;
    }
    RaftStatus then = ClusterStatus.best(reports);
    return pace(
        then.commitIndex(), leader.commitIndex(), Math.min(then.lastIndex(), leader.lastIndex()));
  }

  /** Judges the state machine of a server. */
  Pace ofApplying(RaftStatus now) {
    return statusOf(now.self())
        .map(then -> pace(then.lastApplied(), now.lastApplied(), then.commitIndex()))
        .orElse(Pace.IN_TIME);
  }

  /** Judges how a follower stores the entries of a leader. */
  Pace ofStoring(RaftStatus leader, RaftStatus.Follower now) {
    return statusOf(leader.self())
        .filter(then -> then.term() == leader.term())
        .flatMap(then -> MemberState.followerOf(then, now.id())
            .map(follower -> pace(follower.matchIndex(), now.matchIndex(), then.lastIndex())))
        .orElse(Pace.IN_TIME);
  }

  private Pace pace(long then, long now, long goal) {
    // An index falls when its server restarts.
    if (now >= goal || now < then) {
      return Pace.IN_TIME;
    } else if (now == then) {
      return Pace.STILL;
    }
    return (double) ageMillis * (goal - then) / (now - then) > TIMEOUT_MILLIS
        ? Pace.TOO_SLOW
        : Pace.IN_TIME;
  }

  private Optional<RaftStatus> statusOf(NodeId server) {
    return reports.stream()
        .map(ServerReport::status)
        .filter(status -> status.self().equals(server))
        .findFirst();
  }
}
