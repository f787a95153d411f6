// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The addresses are only values here: no test opens a connection. */
class LoopbackMonitorTest {
  private static final NodeId B = NodeId.of("b");

  private final Reachability reachability = new Reachability(NodeId.of("a"), Duration.ZERO);

  private void start(String bound, @Nullable String advertised, String peer)
      throws UnknownHostException {
    reachability
        .loopback()
        .listensOn(
            new InetSocketAddress(bound, 7100),
            advertised == null ? null : NodeAddress.of(advertised));
    reachability.setPeer(B, true);
    reachability.resolved(B, List.of(InetAddress.getByName(peer)));
  }

  @Test
  @DisplayName("a server on loopback says so until its distant peer has reached it")
  void reportsLoopback() throws UnknownHostException {
    start("127.0.1.1", "alpha:7100", "192.0.2.2");
    assertThat(reachability.findings())
        .singleElement()
        .asString()
        .contains("loopback address 127.0.1.1:7100", "b is at 192.0.2.2", "0.0.0.0:7100");

    reachability.callerConnected(B);
    reachability.callerGone(B);
    reachability.resolved(B, List.of(InetAddress.getByName("192.0.2.2")));
    assertThat(reachability.findings()).isEmpty();
  }

  @Test
  @DisplayName("the finding ends when the distant server is no peer any more")
  void endsWithThePeer() throws UnknownHostException {
    start("127.0.0.1", null, "192.0.2.2");
    reachability.setPeer(B, false);
    assertThat(reachability.findings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.1,,127.0.0.2", "0.0.0.0,,192.0.2.2"})
  @DisplayName("local peers and a reachable address are no problem")
  void staysSilent(String bound, @Nullable String advertised, String peer)
      throws UnknownHostException {
    start(bound, advertised, peer);
    assertThat(reachability.findings()).isEmpty();
  }

  @Test
  @DisplayName("an advertised address proves no proxy, and the advice has its port")
  void advertised() throws UnknownHostException {
    start("127.0.0.1", "alpha.example.com:7200", "192.0.2.2");
    assertThat(reachability.findings()).singleElement().asString().contains("0.0.0.0:7200");
  }

  @Test
  @DisplayName("a call of any distant peer proves a proxy, also before its address is known")
  void workingProxy() throws UnknownHostException {
    NodeId c = NodeId.of("c");
    start("127.0.0.1", null, "192.0.2.2");
    reachability.setPeer(c, true);
    reachability.callerConnected(c);
    assertThat(reachability.findings()).hasSize(1);

    reachability.resolved(c, List.of(InetAddress.getByName("192.0.2.3")));
    assertThat(reachability.findings()).isEmpty();
  }
}
