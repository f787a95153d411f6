// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.KeepAlive;
import io.quorate.transport.netty.connection.QuietKeepAlive;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.tls.PeerCertificate;
import java.time.Duration;

/** The end of a handshake that has opened the connection. */
final class HandshakeDialer extends HandshakeHandler {
  private final CallingEnd caller;
  private final NetworkSettings settings;
  private final Outcome outcome;
  private Hello hello = Hello.getDefaultInstance();
  private boolean challenged;

  /** Receiver of the outcome of a handshake. If it gets none, the connection is closed. */
  interface Outcome {
    /** Takes over the connection, and adds the last handler to its pipeline. */
    void welcomed(Connection connection);

    /** Notes that one end has refused the other. The connection is about to be closed. */
    void refused(Refusal refusal);

    /** Notes that the limit has passed, and returns whether the handshake may go on. */
    boolean keepsSlow(Connection connection);
  }

  HandshakeDialer(
      Connection connection, CallingEnd caller, NetworkSettings settings, Outcome outcome) {
    super(connection, settings.handshakeTimeout());
    this.caller = caller;
    this.settings = settings;
    this.outcome = outcome;
  }

  @Override
  public void channelActive(ChannelHandlerContext ctx) {
    super.channelActive(ctx);
    hello = caller.hello(ctx.channel().localAddress());
    if (settings.operator() && PeerCertificate.isMissing(connection())) {
      hello = hello.toBuilder().setNodeId(Handshake.OPERATOR).build();
    }
    connection().writeAndFlush(FrameType.HELLO, hello);
  }

  @Override
  boolean isOverdue(int ticksLate) {
    return ticksLate == 0 && !outcome.keepsSlow(connection());
  }

  @Override
  public void onFrame(Frame frame) throws ProtocolException {
    try {
      switch (frame.type()) {
        case CHALLENGE -> {
          Challenge challenge = frame.header(Challenge.parser());
          PeerCertificate.checkNode(connection(), challenge.getNodeId());
          Proof proof = caller.answer(hello, challenge);
          challenged = true;
          connection().writeAndFlush(FrameType.PROOF, proof);
        }
        case WELCOME -> {
          if (caller.demandsChallenge() && !challenged) {
            throw new ProtocolException("the other end welcomed this one without a challenge");
          }
          Welcome welcome = frame.header(Welcome.parser());
          PeerCertificate.checkNode(connection(), welcome.getNodeId());
          caller.check(welcome);
          connection().version(welcome.getVersion());
          finish(keepAliveAfter(welcome), () -> outcome.welcomed(connection()));
        }
        case REFUSAL -> {
          Refusal refusal =
              Handshake.withAdvice(RefusalFrames.printable(frame.header(Refusal.parser())));
          caller.onRefusal(refusal, connection());
          outcome.refused(refusal);
          connection().closeRefused(refusal);
        }
        default -> throw new ProtocolException("unexpected " + frame.type() + " in a handshake");
      }
    } catch (RefusedException e) {
      outcome.refused(e.toReport());
      connection().refuse(e.toSend());
    }
  }

  private ChannelHandler keepAliveAfter(Welcome welcome) {
    Duration ofServer = Duration.ofMillis(welcome.getIdleTimeoutMillis());
    return caller instanceof CallingEnd.Client
            && QuietKeepAlive.isTolerated(settings.deadAfter(), ofServer)
        ? new QuietKeepAlive(connection(), settings.deadAfter(), System::nanoTime)
        : KeepAlive.asking(connection(), settings.deadAfter());
  }
}
