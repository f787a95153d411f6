// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One server in one group.
 *
 * @param status its own answer, or null if there is none
 * @param isUnheard whether a leader answers, and has not heard this server for a while
 */
record MemberView(
    NodeId id, ClusterConfiguration members, @Nullable RaftStatus status, boolean isUnheard) {
  static MemberView of(NodeId id, @Nullable RaftStatus own, ServerReport best) {
    // The leader of a quiescent group measures no silence, but reports the finding.
    boolean isReported = best.health().findings().stream()
        .anyMatch(
            finding -> finding.kind().equals("no-answer") && finding.server().equals(id));
    boolean isUnheard = best.status().followers().stream()
        .anyMatch(follower -> follower.id().equals(id)
            && (isReported || (own == null && follower.silentFor().toMillis() >= 1_000)));
    return new MemberView(id, best.status().configuration(), own, isUnheard);
  }

  boolean isWitness() {
    return members.member(id).isWitness();
  }

  /** Returns whether the server is known to be able to store the leader's entries. */
  boolean isWorking() {
    return status != null
        && !isUnheard
        && status.stopReason() == null
        && !status.lostDisk()
        && !status.diskFull()
        && !status.configuration().isEmpty();
  }

  boolean isStuck(List<Finding> findings) {
    return (status != null && status.stalledIndex() != 0)
        || findings.stream()
            .anyMatch(one -> one.kind().equals("state-machine") && one.server().equals(id));
  }

  /** Returns how many entries up to an index a member that answers has not applied. */
  long lagBehind(long index) {
    if (status == null || !members.isMember(id)) {
      return 0;
    }
    return Math.max(0, index - (isWitness() ? status.commitIndex() : status.lastApplied()));
  }

  private String kind() {
    if (!members.isMember(id)) {
      return "no member";
    } else if (!members.isVoter(id)) {
      return "learner";
    }
    return isWitness() ? "witness" : "voter";
  }

  Map<String, @Nullable Object> toJson() {
    var json = object("id", id, "address", members.member(id).address(), "kind", kind());
    json.put("isUnheard", isUnheard);
    if (status != null) {
      json.put("role", status.role().name().toLowerCase(Locale.ROOT).replace('_', '-'));
      json.put("term", status.term());
      json.put("commit", status.commitIndex());
      json.put("applied", isWitness() ? null : status.lastApplied());
    }
    return json;
  }
}
