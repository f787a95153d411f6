// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import com.google.protobuf.ByteString;
import io.quorate.client.GroupIdentity;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.ClusterView.Verdict;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.proto.GroupIntroduction;
import io.quorate.transport.netty.proto.Introduction;

/**
 * This server's knowledge about the cluster of one group.
 *
 * @param isAssumed whether no node has told the view yet; see {@link ClusterRegistry}
 */
public record GroupView(GroupId group, ClusterView view, boolean isAssumed) {
  /** Returns the secret of the cluster. It may be unknown. */
  public ClusterNumber cluster() {
    return view.cluster();
  }

  public GroupIdentity identity() {
    return GroupIdentity.of(group, cluster());
  }

  public boolean hasSecret() {
    return view.cluster().isKnown();
  }

  /** Returns whether this server is a seed without data, which may form a new cluster. */
  public boolean isEmptySeed() {
    return !hasSecret() && view.isNew() && view.configuration().isVoter(view.self());
  }

  /**
   * Returns the secret with which this server gives and checks proofs. If it does not know the
   * secret of the cluster, this is the secret in its log, which may not be committed.
   */
  public ClusterNumber provable() {
    return hasSecret() ? cluster() : view.configuration().cluster();
  }

  /**
   * Returns whether another server confirms the secret in this server's log: it knows the secret of
   * the cluster, and has proved the same one.
   */
  public boolean isConfirmedBy(Introduction other, boolean proved) {
    return proved && !hasSecret() && other.getClusterHash() != 0;
  }

  /** Returns the introduction of this server to another one in a handshake about this group. */
  public Introduction introductionTo(NodeId other, ByteString nonce) {
    return Introduction.newBuilder()
        .setNonce(nonce)
        .setClusterHash(cluster().hash())
        .setKnownDisk(view.diskOf(other))
        .setGroup(group.value())
        .build();
  }

  /** Returns the introduction of this group to a server on an existing connection. */
  public GroupIntroduction groupIntroductionTo(NodeId other) {
    return GroupIntroduction.newBuilder()
        .setGroup(group.value())
        .setClusterHigh(cluster().high())
        .setClusterLow(cluster().low())
        .setDisk(view.diskId())
        .setKnownDisk(view.diskOf(other))
        .setHasMembers(!view.configuration().isEmpty())
        .setIsNew(view.isNew())
        .setKnowsReceiver(view.configuration().isMember(other))
        .build();
  }

  /** Returns whether this server accepts a connection of another one and connects to it. */
  public Verdict judge(Introduction other, boolean proved) {
    // A server whose nodes have not started does not know the id of its disk yet.
    long knownDisk = isAssumed ? 0 : other.getKnownDisk();
    return view.judge(other.getClusterHash() != 0, proved, knownDisk);
  }
}
