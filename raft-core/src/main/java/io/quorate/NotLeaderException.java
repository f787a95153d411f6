// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import io.quorate.model.Internal;
import io.quorate.model.NodeId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** There was no leader that could take the request in time. You can safely retry it. */
public final class NotLeaderException extends RaftException {
  private static final long serialVersionUID = 1;

  private final transient @Nullable NodeId leader;

  /** Creates the exception with the leader, or with null if no leader is known. */
  public NotLeaderException(@Nullable NodeId leader) {
    this(leader == null ? "no leader is known" : leader + " leads", leader);
  }

  private NotLeaderException(String message, @Nullable NodeId leader) {
    super(message);
    this.leader = leader;
  }

  /**
   * Returns the exception for a request to a server that the cluster has removed.
   *
   * @hidden
   */
  @Internal
  public static NotLeaderException ofRemovedServer() {
    return new NotLeaderException("the cluster has removed this server", null);
  }

  /**
   * Returns the exception for a change that was asked of a server outside the cluster.
   *
   * @hidden
   */
  @Internal
  public static NotLeaderException ofNonMember(String why) {
    return new NotLeaderException(
        "no leader is known, because this server is no member: " + why
            + ". Ask a member through a RaftClient",
        null);
  }

  /**
   * Returns the exception for a command that no leader has taken. It sends no caller back to this
   * server.
   *
   * @param why reason why this server can have no leader, or null
   * @hidden
   */
  @Internal
  public static NotLeaderException ofCommand(
      NodeId self, @Nullable NodeId leader, @Nullable String why) {
    return new NotLeaderException(
        leader != null
            ? leader + " leads, but has not taken the command"
            : "no leader is known" + (why == null ? "" : ", because " + why),
        self.equals(leader) ? null : leader);
  }

  /** Returns the leader, or nothing if this server knows none at the moment. */
  public Optional<NodeId> leader() {
    return Optional.ofNullable(leader);
  }
}
