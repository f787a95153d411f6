// SPDX-License-Identifier: Apache-2.0
package io.quorate.message.types;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;

/**
 * The state of a server that forms a cluster together with the other seeds. A server sends it once
 * more when it has formed the cluster, and afterwards only as an answer. A transport also makes
 * reports up in the name of a peer.
 *
 * <p>Design: {@code docs/design/membership.md}.
 *
 * @param diskId id of the sender's disk, or 0 in a report that the transport has made up
 * @param configuration first configuration of the cluster, if the sender has it on its disk. It has
 *     a cluster number. Otherwise, the seeds that the sender was started with, without a number,
 *     and the latest version of the commands that the sender supports. It is empty if the sender
 *     belongs to another cluster than the receiver, or has neither data nor a node of the group.
 * @param isFormed whether the sender belongs to a cluster already
 */
public record SeedReport(
    LogId log,
    NodeId from,
    NodeId to,
    long diskId,
    ClusterConfiguration configuration,
    boolean isFormed)
    implements CoreMessage {

  /** Returns 0, because this message belongs to no term. */
  @Override
  public long term() {
    return 0;
  }

  @Override
  public String toString() {
    return from + "→" + to + " SeedReport " + configuration + " " + configuration.cluster()
        + (isFormed ? " formed" : "");
  }
}
