// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.model.ClusterView.Verdict;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.cluster.ClusterProof;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.ClusterTold;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Introduction;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import java.net.SocketAddress;

/** The end that opens a connection: a server or a client. */
public interface CallingEnd {
  /**
   * Returns the first frame.
   *
   * @param end this end of the connection
   */
  Hello hello(SocketAddress end);

  /**
   * Returns the answer to a challenge.
   *
   * @param hello first frame of this end
   * @throws RefusedException if this end refuses the other one
   * @throws ProtocolException if the other end may not send a challenge
   */
  Proof answer(Hello hello, Challenge challenge) throws RefusedException, ProtocolException;

  /** Returns whether the other end must send a challenge before it may accept. */
  boolean demandsChallenge();

  /** Checks the last frame of the other end. */
  void check(Welcome welcome) throws RefusedException;

  /** Notes a refusal that the other end has sent, while the connection is still open. */
  default void onRefusal(Refusal refusal, Connection connection) {}

  /** A client. It proves nothing, and it accepts every server of the cluster. */
  record Client(String clusterId) implements CallingEnd {
    @Override
    public Hello hello(SocketAddress end) {
      return Handshake.clientHello(clusterId);
    }

    @Override
    public Proof answer(Hello hello, Challenge challenge) throws ProtocolException {
      throw new ProtocolException("a server must not challenge a client");
    }

    @Override
    public boolean demandsChallenge() {
      return false;
    }

    @Override
    public void check(Welcome welcome) throws RefusedException {
      Handshake.check(welcome, clusterId, null);
    }
  }

  /**
   * A server that connects to another one.
   *
   * @param own view of the group that the handshake is about. If it has a secret, each end proves
   *     that it knows the secret, or this end tells it.
   * @param isListed whether the address is in the configuration or comes from the application. Only
   *     there may this server ask for the secret of the cluster, or tell it.
   */
  record Node(LocalEnd local, Lane lane, NodeId target, GroupView own, boolean isListed)
      implements CallingEnd {
    @Override
    public Hello hello(SocketAddress end) {
      Hello.Builder hello = Handshake.nodeHello(this, end).toBuilder();
      if (isListed) {
        hello
            .getIntroductionBuilder()
            .setQuestion(local.clusters().secretRequests().questionFor(own));
      }
      return hello.build();
    }

    @Override
    public Proof answer(Hello hello, Challenge challenge) throws RefusedException {
      if (!challenge.getNodeId().equals(target.value())) {
        throw Handshake.unexpectedNode(target.value(), challenge.getNodeId());
      }
      Introduction other = challenge.getIntroduction();
      boolean proved = ClusterProof.isValid(
          challenge.getProof(), ClusterProof.ofCalled(own.provable(), hello, challenge));
      if (own.isConfirmedBy(other, proved)) {
        // This handshake fails. The next one can contain the proof of this server.
        local.receiver().clusterTold(own.group(), own.provable());
      }
      if (!hello.getIsConnectedElsewhere()) {
        local.clusters().others().compare(target, other.getClusterHash(), own);
      }
      Verdict verdict = own.judge(other, proved);
      if (verdict == Verdict.HEARD) {
        return Proof.newBuilder()
            .setProof(ClusterProof.ofCaller(own.cluster(), hello, challenge))
            .build();
      }
      ClusterTold told = verdict == Verdict.NUMBER_MISSING && isListed
          ? local.clusters().secretRequests().answerTo(target, own)
          : null;
      if (told == null) {
        throw Handshake.refusedFor(verdict, own, other);
      }
      return Proof.newBuilder().setTold(told).build();
    }

    @Override
    public boolean demandsChallenge() {
      return true;
    }

    @Override
    public void check(Welcome welcome) throws RefusedException {
      Handshake.check(welcome, local.settings().clusterId(), target);
    }
  }
}
