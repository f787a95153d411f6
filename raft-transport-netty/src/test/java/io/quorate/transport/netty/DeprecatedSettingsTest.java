// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.model.NodeId;
import io.quorate.transport.netty.settings.NetworkSettings;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The deprecated settings of the transport, which programs for preview 1 use. */
@SuppressWarnings("deprecation")
class DeprecatedSettingsTest {
  private final NettyTransportBuilder builder = NettyTransport.builder("test", NodeId.of("n1"));

  @Test
  @DisplayName("the transport advertises an address that is given as an object")
  void advertises() {
    try (NettyTransport transport =
        builder.advertise(new NodeAddress("::1", 7000)).build()) {
      assertThat(transport.address()).isEqualTo("[::1]:7000");
    }
  }

  @Test
  @DisplayName("the first two of three limits are the water marks")
  void setsTheWaterMarks() {
    NetworkSettings settings = builder.outgoingBytes(10, 20, 30).settings();

    assertThat(settings.lowOutgoingBytes()).isEqualTo(10);
    assertThat(settings.highOutgoingBytes()).isEqualTo(20);
  }

  @Test
  @DisplayName("a small frame size does not limit the entries, because others may send large ones")
  void keepsTheFrameSize() {
    try (NettyTransport usual = builder.build();
        NettyTransport small = builder.maxFrameBytes(4096).eventLoopThreads(2).build()) {
      assertThat(small.maxEntryBytes()).isEqualTo(usual.maxEntryBytes());
    }
  }

  @Test
  @DisplayName("wrong values are refused, also by settings without an effect")
  void refusesWrongValues() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> builder.advertise(new NodeAddress("127.0.0.1", 0)));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.outgoingBytes(20, 10, 30));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.outgoingBytes(10, 30, 20));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.maxFrameBytes(4095));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.eventLoopThreads(0));
    assertThatIllegalArgumentException().isThrownBy(() -> builder.eventLoopThreads(3));
  }
}
