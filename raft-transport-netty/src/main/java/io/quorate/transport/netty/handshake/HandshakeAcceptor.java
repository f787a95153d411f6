// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView.Verdict;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.KeepAlive;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Pong;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import io.quorate.transport.netty.settings.AddressChecks;
import io.quorate.transport.netty.tls.PeerCertificate;
import io.quorate.transport.netty.tls.TlsLayer;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The end of a handshake that has accepted the connection. It decides who may connect. */
public final class HandshakeAcceptor extends HandshakeHandler {
  private final LocalEnd local;
  private final Reception reception;
  private final Set<Lane> lanes;

  /** Name of the other end in the log: its address, and the id that it claims if it is a server. */
  private String remote;

  /** The server that must prove that it belongs to the cluster, or null before its Hello. */
  private @Nullable Candidate candidate;

  private int ownTicks;

  /** The owner of the connections after their handshakes. */
  public interface Reception {
    /** Counts the connection of a client. Returns false if there is no room for it. */
    boolean admitClient(Connection connection, boolean isOperator);

    /**
     * Takes over the connection of a server, and adds the last handler to its pipeline.
     *
     * @param handsOver whether the server still writes to its older connection
     */
    void nodeConnected(Connection connection, CallingNode caller, boolean handsOver);

    /** Takes over the connection of a client, and adds the last handler to its pipeline. */
    void clientConnected(Connection connection);
  }

  /**
   * A server that has connected to this one.
   *
   * @param address address that the server has told, or null if it has not told any
   * @param own this server's view of the group that the handshake was about
   * @param proved whether the server has proved that it knows the cluster secret of the group
   */
  public record CallingNode(
      NodeId id, Lane lane, @Nullable NodeAddress address, GroupView own, boolean proved) {}

  private record Candidate(
      NodeId id, @Nullable NodeAddress address, Hello hello, Challenge challenge) {}

  /**
   * Creates one end of a handshake.
   *
   * @param lanes lanes that are served at the address to which the other end has connected
   */
  public HandshakeAcceptor(
      Connection connection, LocalEnd local, Reception reception, Set<Lane> lanes) {
    super(connection, local.settings().handshakeTimeout());
    this.local = local;
    this.reception = reception;
    this.lanes = lanes;
    this.remote = connection.remoteHost();
  }

  /** Does not count the time in which the other end waits for the TLS threads of this one. */
  @Override
  boolean isOverdue(int ticksLate) {
    ownTicks += TlsLayer.isQueued(connection()) ? 1 : 0;
    return ticksLate >= ownTicks;
  }

  @Override
  public void onFrame(Frame frame) throws ProtocolException {
    try {
      if (candidate == null && frame.type() == FrameType.HELLO) {
        onHello(frame.header(Hello.parser()));
      } else if (candidate != null && frame.type() == FrameType.PROOF) {
        onProof(candidate, frame.header(Proof.parser()));
      } else if (candidate != null && frame.type() == FrameType.REFUSAL) {
        Refusal refusal = RefusalFrames.printable(frame.header(Refusal.parser()));
        local.events().refusedCaller(remote, refusal);
        connection().closeRefused(refusal);
      } else {
        throw new ProtocolException("unexpected " + frame.type() + " in a handshake");
      }
    } catch (RefusedException e) {
      local.events().refusedCaller(remote, e.toReport());
      connection().refuse(e.toSend());
    }
  }

  private void onHello(Hello hello) throws ProtocolException, RefusedException {
    if (hello.getMagic() != Handshake.MAGIC) {
      throw new ProtocolException("not a handshake of this protocol");
    }
    NodeId node = nodeOf(hello);
    remote = node == null ? remote : node + " (" + connection().remoteHost() + ")";
    NodeAddress address = addressOf(hello);
    Handshake.check(hello, local);
    // This check must precede viewFor, because a CertificateTrial takes the refusal of its group as
    // proof that its certificate is accepted.
    if (Handshake.isOfNodes(hello.getLane())) {
      PeerCertificate.checkNode(connection(), hello.getNodeId());
    } else {
      PeerCertificate.checkClient(connection());
    }
    if (!lanes.contains(hello.getLane())) {
      throw new RefusedException(
          RefusalReason.NOT_SERVED,
          "node " + local.self() + " does not serve " + hello.getLane() + " at this address");
    }
    if (!Handshake.isOfNodes(hello.getLane())) {
      if (!reception.admitClient(connection(), isOperator(hello))) {
        throw new RefusedException(
            RefusalReason.NOT_SERVED,
            "node " + local.self() + " has too many clients for its setting maxConnections");
      }
      welcomeClient(hello);
      return;
    }
    if (node == null || node.equals(local.self())) {
      throw new RefusedException(
          RefusalReason.UNKNOWN_NODE,
          "node " + local.self() + " accepts messages only from other nodes, not from \""
              + hello.getNodeId() + "\"");
    }
    Introduction introduction = hello.getIntroduction();
    if (hello.getLane() == Lane.LANE_CONSENSUS) {
      local.callers().onCall(local, node, address, hello, System.nanoTime());
    }
    GroupView own = viewFor(hello);
    if (!hello.getIsConnectedElsewhere()) {
      local.clusters().others().compare(node, introduction.getClusterHash(), own);
    }
    noteQuestion(own, node, introduction);
    Challenge challenge = Handshake.challenge(local, own, hello, node);
    candidate = new Candidate(node, address, hello, challenge);
    connection().writeAndFlush(FrameType.CHALLENGE, challenge);
  }

  /**
   * Accepts every server that belongs to the cluster, not only the peers. A server that waits to be
   * added does not know the leader, and a removed server must be able to learn of its removal.
   */
  private void onProof(Candidate node, Proof proof) throws RefusedException {
    GroupView own = viewFor(node.hello);
    Introduction introduction = node.hello.getIntroduction();
    // The node of this server may have started since the Hello, and know its members only now.
    noteQuestion(own, node.id, introduction);
    boolean isValid = ClusterProof.isValid(
        proof.getProof(), ClusterProof.ofCaller(own.provable(), node.hello, node.challenge));
    ClusterNumber told = proof.hasTold()
        ? local.clusters().secretRequests().takenFrom(introduction, own, proof.getTold())
        : own.isConfirmedBy(introduction, isValid) ? own.provable() : null;
    boolean proved = told != null || (own.hasSecret() && isValid);
    if (told != null) {
      local.receiver().clusterTold(own.group(), told);
    } else {
      Verdict verdict = own.judge(introduction, proved);
      if (verdict != Verdict.HEARD) {
        throw Handshake.refusedFor(verdict, own, introduction);
      }
    }
    // Only members learn which servers this one reaches.
    boolean tellsMore = proved && node.hello.getLane() == Lane.LANE_CONSENSUS;
    CallingNode caller = new CallingNode(node.id, node.hello.getLane(), node.address, own, proved);
    welcome(
        Handshake.welcome(local, node.hello),
        KeepAlive.answeringServer(
            connection(),
            local.settings().deadAfter(),
            tellsMore ? local.events().reachability()::pong : Pong::getDefaultInstance),
        () -> reception.nodeConnected(connection(), caller, proof.getHandsOver()));
  }

  /** With TLS, the certificate decides. Without it, nobody can prove anything. */
  private boolean isOperator(Hello hello) {
    ClientRole role = PeerCertificate.roleOf(connection());
    return role == ClientRole.OPERATOR
        || (role == ClientRole.ANYBODY && hello.getNodeId().equals(Handshake.OPERATOR));
  }

  private void noteQuestion(GroupView own, NodeId node, Introduction told) {
    local
        .clusters()
        .secretRequests()
        .note(own, node, connection().remoteHost(), told.getQuestion());
  }

  private GroupView viewFor(Hello hello) throws RefusedException {
    long group = hello.getIntroduction().getGroup();
    if (group < 0) {
      throw Handshake.groupMissing(local.self(), group);
    }
    LocalEnd.GroupState state = local.stateOf(new GroupId(group));
    GroupView own = state.view();
    // An assumed view would tell SeedQuestions that a server which is starting is empty.
    if (own != null
        && own.isAssumed()
        && hello.getLane() == Lane.LANE_BULK
        && local.receiver().hasLog(own.group())) {
      throw Handshake.groupStopped(local.self());
    }
    if (own == null) {
      throw state.isStopped() && hello.getIntroduction().getClusterHash() == 0
          ? Handshake.groupStopped(local.self())
          : Handshake.groupMissing(local.self(), group);
    }
    return own;
  }

  private void welcomeClient(Hello hello) {
    Duration idleTimeout = local.settings().clientDeadAfter();
    welcome(
        Handshake.welcome(local, hello).toBuilder()
            .setIdleTimeoutMillis(idleTimeout.toMillis())
            .build(),
        KeepAlive.answeringClient(connection(), local.settings().deadAfter(), idleTimeout),
        () -> reception.clientConnected(connection()));
  }

  private void welcome(Welcome welcome, KeepAlive keepAlive, Runnable takeOver) {
    connection().writeAndFlush(FrameType.WELCOME, welcome);
    finish(keepAlive, takeOver);
  }

  private static @Nullable NodeId nodeOf(Hello hello) throws ProtocolException {
    try {
      return hello.getNodeId().isEmpty() ? null : NodeId.of(hello.getNodeId());
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("a handshake with an invalid node id", e);
    }
  }

  private static @Nullable NodeAddress addressOf(Hello hello) throws ProtocolException {
    try {
      return hello.getAddress().isEmpty()
          ? null
          : AddressChecks.reachable(NodeAddress.of(hello.getAddress()));
    } catch (IllegalArgumentException e) {
      throw new ProtocolException("a handshake with an invalid address", e);
    }
  }
}
