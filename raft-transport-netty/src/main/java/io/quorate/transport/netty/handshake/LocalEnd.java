// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.cluster.ClusterRegistry;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.events.ConnectionEvents;
import io.quorate.transport.netty.settings.NetworkSettings;
import org.jspecify.annotations.Nullable;

/**
 * This server, as all its connections need it.
 *
 * @param address address that this server tells others
 * @param clusters what this server knows about the clusters of its groups
 * @param callers servers that have called this one
 */
public record LocalEnd(
    NodeId self,
    NetworkSettings settings,
    OwnAddress address,
    ClusterRegistry clusters,
    ConnectionEvents events,
    SeedCallers callers,
    Transport.Receiver receiver) {
  /**
   * The state of a group on this server at one moment.
   *
   * @param view view of the group, or null if the group does not run
   * @param isStopped whether this server has stored the group, and does not run it
   */
  public record GroupState(@Nullable GroupView view, boolean isStopped) {}

  /** Returns whether a group runs on this server, is only stored, or is missing. */
  public GroupState stateOf(GroupId group) {
    // In this order, a new group that starts right now is not taken for a stopped one.
    boolean hasLog = receiver.hasLog(group);
    GroupView view = clusters.view(group);
    return new GroupState(view, hasLog && view == null);
  }
}
