// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.DialFailure;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.connection.RefusedException;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.Welcome;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.tls.PeerCertificate;
import io.quorate.transport.netty.tls.PeerExpiry;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A handshake that only shows whether two servers accept each other's present certificates. It asks
 * for a group that cannot exist. Every release refuses that quietly, after it has checked the
 * certificate and before it changes any state, so the working connections stay. Confined to the
 * event loop.
 */
public final class CertificateTrial implements CallingEnd, Dialer.Attempt {
  /** Receives exactly one of these calls. */
  public interface Outcome {
    /** Notes a success, with the end of the other server's certificate, or null without TLS. */
    void accepted(@Nullable Instant end);

    void rejected(String why);

    /** Notes a failure that says nothing about the certificates, such as a timeout. */
    void undecided();
  }

  private final NetworkSettings settings;
  private final NodeId self;
  private final NodeId target;
  private final Outcome outcome;
  private long dialedAt = System.nanoTime();
  private boolean isAccepted;
  private @Nullable Instant end;
  private @Nullable String rejection;

  public CertificateTrial(NetworkSettings settings, NodeId self, NodeId target, Outcome outcome) {
    this.settings = settings;
    this.self = self;
    this.target = target;
    this.outcome = outcome;
  }

  @Override
  public void resolved(List<InetAddress> hosts) {
    dialedAt = System.nanoTime();
  }

  @Override
  public Hello hello(SocketAddress own) {
    return Handshake.trialHello(settings.clusterId(), self, target, /* group= */ -1);
  }

  @Override
  public Proof answer(Hello hello, Challenge challenge) throws ProtocolException {
    throw new ProtocolException("a challenge for a group that cannot exist");
  }

  @Override
  public boolean demandsChallenge() {
    return true;
  }

  @Override
  public void check(Welcome welcome) {}

  @Override
  public void established(Connection connection) {
    throw new IllegalStateException("a trial answers no challenge");
  }

  @Override
  public void onRefusal(Refusal refusal, Connection connection) {
    RefusalReason reason = RefusalFrames.reasonOf(refusal);
    if (reason == RefusalReason.UNTRUSTED) {
      rejection = describe(target, self, refusal.getExplanation());
    } else if (reason == RefusalReason.NUMBER_MISSING) {
      try {
        PeerCertificate.checkNode(connection, target.value());
        end = PeerExpiry.endOf(connection);
        isAccepted = true;
      } catch (RefusedException e) {
        refused(e.toReport());
      }
    }
  }

  @Override
  public void refused(Refusal refusal) {
    if (rejection == null && RefusalFrames.reasonOf(refusal) == RefusalReason.UNTRUSTED) {
      rejection = describe(self, target, refusal.getExplanation());
    }
  }

  @Override
  public void failed(DialFailure why) {
    // A timeout also explains a hang-up, and the dialer's fallback to plaintext.
    boolean isLate =
        Duration.ofNanos(System.nanoTime() - dialedAt).compareTo(settings.handshakeTimeout()) >= 0;
    if (isLate && (isAccepted ? end == null : why.isRejection())) {
      outcome.undecided();
    } else if (isAccepted) {
      outcome.accepted(end);
    } else if (why.isRejection()) {
      outcome.rejected(describe(target, self, why.why()));
    } else if (rejection != null) {
      outcome.rejected(rejection);
    } else {
      outcome.undecided();
    }
  }

  private static String describe(NodeId refuser, NodeId owner, String why) {
    return refuser + " refuses the certificate of " + owner + " (" + why + ")";
  }
}
