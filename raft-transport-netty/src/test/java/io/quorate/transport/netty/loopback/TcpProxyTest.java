// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.loopback;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.quorate.fixtures.proxy.TcpProxy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The proxy on which other tests and the benchmarks rely. */
class TcpProxyTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  @Test
  @DisplayName("targets get connections in turn, a dead one is skipped, and a delay loses no byte")
  void balances() throws IOException {
    try (ServerSocket first = new ServerSocket(0, 5, LOOPBACK);
        ServerSocket second = new ServerSocket(0, 5, LOOPBACK);
        TcpProxy proxy =
            TcpProxy.to(first.getLocalPort(), LoopbackPorts.reserve(), second.getLocalPort())) {
      sendThreeBytes(proxy, first);
      sendThreeBytes(proxy, second);
      sendThreeBytes(proxy.target(first.getLocalPort()).roundTrip(Duration.ofMillis(20)), first);

      assertThat(proxy.connections()).isEqualTo(3);
      proxy.requireCarried(9);
      assertThatIllegalStateException().isThrownBy(() -> proxy.requireCarried(1));
    }
  }

  @Test
  @DisplayName("a run that has not used its proxy fails")
  void bypassed() throws IOException {
    assertThatIllegalStateException()
        .isThrownBy(TcpProxy.to()::close)
        .withMessageContaining("went around the proxy");
  }

  private static void sendThreeBytes(TcpProxy proxy, ServerSocket target) throws IOException {
    try (Socket caller = new Socket(LOOPBACK, proxy.port())) {
      caller.getOutputStream().write(new byte[] {1, 2, 3});
    }
    target.setSoTimeout(30_000);
    try (Socket accepted = target.accept()) {
      assertThat(accepted.getInputStream().readAllBytes()).containsExactly(1, 2, 3);
    }
  }
}
