// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.RaftStatus;
import io.quorate.RaftStatus.Follower;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state of one server, from its own answer and from that of the leader.
 *
 * @param status answer of the server, or null if it does not answer
 * @param isMember whether the cluster has the server as a member
 * @param address address in the configuration, or empty
 * @param lag number of entries that the server has not stored yet, or null if nobody knows
 */
record ServerStatus(
    NodeId id,
    @Nullable RaftStatus status,
    boolean isMember,
    String address,
    @Nullable Long lag) {
  /**
   * Puts together what is known about a server.
   *
   * @param own answer of the server, or null if it does not answer
   * @param best status of the leader, or of another server if there is no leader
   */
  static ServerStatus of(NodeId id, @Nullable RaftStatus own, RaftStatus best) {
    Follower follower = best.followers().stream()
        .filter(other -> other.id().equals(id))
        .findFirst()
        .orElse(null);
    Long lag = null;
    if (follower != null && own != null && own.stopReason() != null) {
      // A stopped server tells a new leader nothing about its log.
      lag = Math.max(0, best.lastIndex() - own.lastIndex());
    } else if (follower != null) {
      lag = best.lastIndex() - follower.matchIndex();
    } else if (best.role() == RaftRole.LEADER && best.self().equals(id)) {
      lag = 0L;
    }
    ClusterConfiguration members = best.configuration();
    return new ServerStatus(id, own, members.isMember(id), members.member(id).address(), lag);
  }

  /** Returns the role in words. */
  String role() {
    if (status == null) {
      return "unknown";
    }
    return isMember ? status.role().name().toLowerCase(Locale.ROOT).replace('_', '-') : "no-member";
  }

  Map<String, ?> toMap() {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("id", id);
    map.put("address", address);
    map.put("role", role());
    if (status != null) {
      map.put("term", status.term());
      map.put("firstIndex", status.firstIndex());
      map.put("lastIndex", status.lastIndex());
      map.put("commitIndex", status.commitIndex());
      map.put("lastApplied", status.lastApplied());
      map.put("snapshotIndex", status.snapshotIndex());
      map.put("follows", status.leader());
      map.put("configurationCommitted", status.configurationCommitted());
    }
    map.put("lag", lag);
    return map;
  }
}
