// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import com.google.protobuf.ByteString;
import io.quorate.client.Preview10Texts;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView.Verdict;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.cluster.ClusterSecretRequests;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.Versions;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import java.net.SocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * The frames and the rules of a handshake, with which every connection begins. Both ends must have
 * the same cluster id and a common version of the protocol. A server must find the node that it
 * expects. Both servers prove that they know the cluster secret of one common group.
 *
 * <pre>
 *   client:  Hello                        node:  Hello
 *                     Welcome                                 Challenge
 *                                                Proof
 *                                                             Welcome
 * </pre>
 *
 * <p>Either end can answer with a Refusal instead. A Refusal does not name the cluster of its
 * sender, because anybody can connect. {@link HandshakeDialer} and {@link HandshakeAcceptor} apply
 * these rules.
 */
final class Handshake {
  static final int MAGIC = 0x51524154; // "QRAT"

  /** The id in the Hello of an operator. */
  static final String OPERATOR = "operator";

  private static final String THROUGH_LAST_RELEASE =
      ". If one end is older than preview 10, upgrade all servers and clients to preview 10"
          + " first, or stop them all and start the newest release";

  private Handshake() {}

  /**
   * Returns the Hello of a server that connects to another one.
   *
   * @param end this end of the connection
   */
  static Hello nodeHello(CallingEnd.Node caller, SocketAddress end) {
    LocalEnd local = caller.local();
    return hello(local.settings().clusterId(), caller.lane())
        .setNodeId(local.self().value())
        .setExpectedNodeId(caller.target().value())
        .setAddress(local.address().toldAt(end))
        .setIntroduction(
            caller.own().introductionTo(caller.target(), ClusterSecretRequests.random()))
        .build();
  }

  /**
   * Returns a Hello that changes nothing on the other server. It names no secret, so a server that
   * has only stored the group does not deny it.
   */
  static Hello trialHello(String clusterId, NodeId self, NodeId target, long group) {
    return hello(clusterId, Lane.LANE_BULK)
        .setNodeId(self.value())
        .setExpectedNodeId(target.value())
        .setIntroduction(Introduction.newBuilder().setGroup(group))
        .build();
  }

  /** Returns the Hello of a client. */
  static Hello clientHello(String clusterId) {
    return hello(clusterId, Lane.LANE_CLIENT).build();
  }

  private static Hello.Builder hello(String clusterId, Lane lane) {
    return Hello.newBuilder()
        .setMagic(MAGIC)
        .setMinVersion(Versions.OWN.min())
        .setMaxVersion(Versions.OWN.max())
        .setClusterId(clusterId)
        .setLane(lane);
  }

  /**
   * Returns the Challenge for a server that has connected to this one.
   *
   * @param own view of the group that the Hello names
   */
  static Challenge challenge(LocalEnd local, GroupView own, Hello hello, NodeId caller) {
    Challenge challenge = Challenge.newBuilder()
        .setNodeId(local.self().value())
        .setIntroduction(own.introductionTo(caller, ClusterSecretRequests.random()))
        .setIdentity(ByteString.copyFrom(own.identity().bytes().toByteArray()))
        .setOmitsCaller(!local.clusters().others().isSeed(own.group(), caller))
        .build();
    return challenge.toBuilder()
        .setProof(ClusterProof.ofCalled(own.provable(), hello, challenge))
        .build();
  }

  static Welcome welcome(LocalEnd local, Hello hello) {
    return Welcome.newBuilder()
        .setVersion(Versions.OWN.newestCommon(versions(hello)))
        .setClusterId(local.settings().clusterId())
        .setNodeId(local.self().value())
        .build();
  }

  /** Checks the Hello of the end that has connected. */
  static void check(Hello hello, LocalEnd local) throws RefusedException {
    String self = local.self().value();
    if (Versions.OWN.newestCommon(versions(hello)) == 0) {
      throw otherVersion(self, Versions.OWN, versions(hello));
    }
    checkCluster(self, local.settings().clusterId(), hello.getClusterId());
    String expected = hello.getExpectedNodeId();
    if (!expected.equals(self) && (!expected.isEmpty() || isOfNodes(hello.getLane()))) {
      throw unexpectedNode(expected, self);
    }
  }

  /** Checks the Welcome of the end that has accepted. */
  static void check(Welcome welcome, String clusterId, @Nullable NodeId expected)
      throws RefusedException {
    String node = welcome.getNodeId();
    checkCluster(node, clusterId, welcome.getClusterId());
    if (expected != null && !node.equals(expected.value())) {
      throw unexpectedNode(expected.value(), node);
    }
    Versions chosen = new Versions(welcome.getVersion(), welcome.getVersion());
    if (Versions.OWN.newestCommon(chosen) == 0) {
      throw otherVersion(node, chosen, Versions.OWN);
    }
  }

  /** Returns whether the lane is for messages between servers. */
  static boolean isOfNodes(Lane lane) {
    return lane == Lane.LANE_CONSENSUS || lane == Lane.LANE_BULK;
  }

  // Both ends read the following sentences. So the sentences name nodes, and not "this end".

  /**
   * Returns why this server refuses another one.
   *
   * @param own view of the group for which this server has decided
   * @param other introduction of the other server
   */
  static RefusedException refusedFor(Verdict verdict, GroupView own, Introduction other) {
    if (verdict == Verdict.OTHER_CLUSTER) {
      String detail = own.hasSecret()
          ? "this node belongs to cluster " + own.cluster() + ", and the other node to cluster "
              + ClusterNumber.toString(other.getClusterHash())
          : "this node starts a new cluster, but the other node knows it as a member with another"
              + " disk. If this node has lost its disk, it must join with an empty directory";
      return otherCluster(own.view().self().value(), detail);
    }
    return new RefusedException(
        RefusalReason.NUMBER_MISSING,
        "one of the two servers belongs to no cluster yet. It has just been started, or must be"
            + " added");
  }

  /** Returns why a server refuses a handshake about a group that it does not have. */
  static RefusedException groupMissing(NodeId self, long group) {
    String note = group == 0 ? " (a server also asks for it before its own groups start)" : "";
    return new RefusedException(
        RefusalReason.NUMBER_MISSING, "node " + self + " does not have group " + group + note);
  }

  /**
   * Returns why a server refuses a caller without a cluster, if it has stored the group and does
   * not run it. A seed would take {@link #groupMissing} for a denial, and form a second cluster.
   */
  static RefusedException groupStopped(NodeId self) {
    return new RefusedException(
        RefusalReason.NOT_SERVED, "node " + self + " has stored the group, but does not run it");
  }

  private static void checkCluster(String node, String own, String other) throws RefusedException {
    if (!other.equals(own)) {
      throw otherCluster(
          node, "this end expects cluster \"" + own + "\", and the other end \"" + other + "\"");
    }
  }

  private static RefusedException otherCluster(String node, String detail) {
    return new RefusedException(
        RefusalReason.WRONG_CLUSTER, "node " + node + Preview10Texts.OTHER_CLUSTER, detail);
  }

  static RefusedException unexpectedNode(String expected, String found) {
    return new RefusedException(
        RefusalReason.UNEXPECTED_NODE,
        "the caller expected " + (expected.isEmpty() ? "no particular node" : "node " + expected)
            + " and found node " + found);
  }

  private static RefusedException otherVersion(String node, Versions versions, Versions ofCaller) {
    return new RefusedException(
        RefusalReason.VERSION_MISMATCH,
        "node " + node + " supports versions " + versions + " of the protocol, and the caller "
            + ofCaller + (ofCaller.max() < Versions.OWN.min() ? THROUGH_LAST_RELEASE : ""));
  }

  /** Adds the advice to the refusal by a server that may be too old to know it. */
  static Refusal withAdvice(Refusal refusal) {
    return RefusalFrames.reasonOf(refusal) == RefusalReason.VERSION_MISMATCH
        ? RefusalFrames.of(
            RefusalReason.VERSION_MISMATCH, refusal.getExplanation() + THROUGH_LAST_RELEASE)
        : refusal;
  }

  private static Versions versions(Hello hello) {
    return new Versions(hello.getMinVersion(), hello.getMaxVersion());
  }
}
