// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.spi.Unreachable;
import io.quorate.spi.Unreachable.Cause;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.connection.DialFailure;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ReachabilityTest {
  private static final NodeAddress ADDRESS = NodeAddress.of("127.0.0.1:7100");
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final NodeId C = NodeId.of("c");

  private final Reachability a = new Reachability(A, Duration.ZERO);
  private final Reachability b = new Reachability(B, Duration.ZERO);
  private final Reachability c = new Reachability(C, Duration.ZERO);

  /** Connects b with the others, which cannot reach each other. */
  @BeforeEach
  void cut() throws ProtocolException {
    b.connected(A, ADDRESS);
    b.connected(C, ADDRESS);
    for (Reachability end : List.of(a, c)) {
      NodeId other = end == a ? C : A;
      end.setPeer(B, true);
      end.setPeer(other, true);
      end.connected(B, ADDRESS);
      end.callerConnected(B);
      end.disconnected(other, "cut");
      end.told(B, b.pong());
    }
  }

  @Test
  @DisplayName("both ends of a cut know it, and the first one reports it")
  void reportsCutOnce() {
    assertThat(a.findings()).hasSize(1);
    assertThat(c.findings()).isEmpty();
    assertThat(a.isCutOff(C)).isTrue();
    assertThat(c.isCutOff(A)).isTrue();
    assertThat(c.isCutOff(B)).isFalse();
  }

  @Test
  @DisplayName("a restarted peer that another server reaches first is no problem for a while")
  void waitsAfterRestart() throws ProtocolException {
    long[] now = {0};
    Reachability late = new Reachability(A, Duration.ofNanos(10), () -> now[0]);
    late.setPeer(C, true);
    late.connected(B, ADDRESS);
    late.disconnected(C, "closed");
    now[0] = 100;
    late.told(B, b.pong());
    assertThat(late.findings()).isEmpty();

    now[0] = 110;
    late.told(B, b.pong());
    assertThat(late.findings()).hasSize(1);
  }

  @Test
  @DisplayName("the advice blames the network only if the peer has not answered")
  void adviceFitsCause() {
    a.cannotConnect(C, ADDRESS, DialFailure.of("refused: the certificate"));
    assertThat(a.findings().get(0).advice()).contains("firewall");
    a.cannotConnect(C, ADDRESS, new DialFailure(Cause.REFUSED, "any words"));
    assertThat(a.findings().get(0).advice()).contains("is starting").doesNotContain("firewall");
    a.cannotConnect(C, ADDRESS, new DialFailure(Cause.CERTIFICATE, "any words"));
    assertThat(a.findings().get(0).advice()).contains("authorities").doesNotContain("firewall");
  }

  @Test
  @DisplayName("a server that reaches nobody says so")
  void tellsLoss() throws ProtocolException {
    b.disconnected(A, "cut");
    b.disconnected(C, "cut");
    // An empty pong would not be passed on.
    assertThat(b.pong().getSerializedSize()).isPositive();
    c.told(B, b.pong());
    assertThat(c.isCutOff(A)).isFalse();
  }

  @Test
  @DisplayName("keeps no failures to reach strangers and former peers")
  void forgetsStrangers() {
    c.disconnected(NodeId.of("stranger"), "gone");
    assertThat(c.whyUnreachable(NodeId.of("stranger"))).isNull();
    assertThat(c.whyUnreachable(A)).isEqualTo(Unreachable.of("cut"));
    c.setPeer(A, false);
    assertThat(c.whyUnreachable(A)).isNull();
  }
}
