// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.progress;

import io.quorate.message.types.AppendEntries;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * What a follower knows about its membership beyond its own log. A leader begins to replicate only
 * to a member, and its first message names the end of its log. So a configuration before that index
 * proves no removal, although a server that catches up reads many that lack it.
 *
 * <p>The leader's commit index would not do, because a heartbeat may name only what the follower
 * has. The index is not stored.
 */
public final class LastAdmission {
  private @Nullable NodeId leader;
  private long term;
  private long session;
  private long index;

  /** Notes a message from the leader of the current term. */
  public void onAppendEntries(AppendEntries request) {
    boolean isFirst = request.term() != term || request.session() > session;
    // A heartbeat that comes before the first probe names no entry.
    if (isFirst && request.previous().index() > 0) {
      term = request.term();
      session = request.session();
      // After a restart of this server, only the commit index tells how far the leader is.
      index = Math.max(request.previous().index(), request.leaderCommit());
    }
    leader = request.from();
  }

  /**
   * Notes that the log equals that of the leader up to an index. Once it has reached the admission,
   * it shows the membership itself. That matters if this server has restarted during its removal,
   * and has taken a late message for the first one.
   */
  public void onMatched(long matchIndex, long configurationIndex) {
    if (matchIndex >= index) {
      index = Math.min(index, configurationIndex);
    }
  }

  /** Returns the leader that has last treated this server as a member, or null. */
  public @Nullable NodeId leader() {
    return leader;
  }

  /** Returns the lowest index at which the cluster can have removed this server. */
  public long index() {
    return index;
  }
}
