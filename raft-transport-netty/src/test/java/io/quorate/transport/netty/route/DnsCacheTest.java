// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transport.netty.NodeAddress;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DnsCacheTest {
  private static final List<NodeAddress> NAME = List.of(NodeAddress.of("a.test:1"));
  private static final long SECOND = 1_000_000_000;

  @Test
  void readsTheSettingsOfTheJvm() {
    assertThat(DnsCache.nanos(NAME, null, null)).isEqualTo(35 * SECOND);
    assertThat(DnsCache.nanos(NAME, "60", "1")).isEqualTo(65 * SECOND);
    assertThat(DnsCache.nanos(NAME, "soon", "1")).isEqualTo(6 * SECOND);
    assertThat(DnsCache.nanos(NAME, "-1", null)).isEqualTo(Long.MAX_VALUE);
    assertThat(DnsCache.nanos(List.of(NodeAddress.of("10.0.0.1:1")), "-1", null))
        .isEqualTo(35 * SECOND);
  }

  @Test
  void knowsLoopbackWithoutANameServer() {
    assertThat(Stream.of("localhost:1", "127.0.0.9:1", "[::1]:1").map(NodeAddress::of))
        .allMatch(DnsCache::isLoopback);
    assertThat(Stream.of("127.test:1", "10.0.0.1:1", "[::2]:1").map(NodeAddress::of))
        .noneMatch(DnsCache::isLoopback);
  }
}
