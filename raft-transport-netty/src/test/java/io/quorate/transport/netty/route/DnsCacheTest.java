// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.transport.netty.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DnsCacheTest {
  private static final List<NodeAddress> NAME = List.of(NodeAddress.of("a.test:1"));
  private static final NodeAddress LITERAL = NodeAddress.of("10.0.0.1:1");
  private static final String TTL = "networkaddress.cache.ttl";
  private static final long SECOND = 1_000_000_000;

  private static DnsCache with(Map<String, String> settings, boolean hasSecurityManager) {
    return DnsCache.of(settings::get, settings::get, hasSecurityManager);
  }

  @Test
  void readsTheSettingsOfTheJvm() {
    String fallback = "sun.net.inetaddr.ttl";
    assertThat(with(Map.of(), false).nanos(NAME)).isEqualTo(35 * SECOND);
    assertThat(with(Map.of(TTL, "60", fallback, "1"), true).nanos(NAME)).isEqualTo(65 * SECOND);
    assertThat(with(Map.of(TTL, "soon", fallback, "1"), false).nanos(NAME)).isEqualTo(6 * SECOND);

    DnsCache stale = with(Map.of("networkaddress.cache.stale.ttl", "600"), false);
    assertThat(stale.nanos(NAME)).isEqualTo(635 * SECOND);
    assertThat(stale.nanos(List.of(LITERAL))).isEqualTo(35 * SECOND);
  }

  @Test
  void anEndlessCacheKeepsOnlyNames() {
    for (DnsCache cache : List.of(with(Map.of(TTL, "-1"), false), with(Map.of(), true))) {
      assertThat(cache.keepsForEver(NAME.get(0))).isTrue();
      assertThat(cache.keepsForEver(LITERAL)).isFalse();
      assertThat(cache.nanos(List.of(NAME.get(0), LITERAL))).isEqualTo(35 * SECOND);
    }
  }

  @Test
  void knowsLoopbackWithoutANameServer() {
    assertThat(Stream.of("localhost:1", "127.0.0.9:1", "[::1]:1").map(NodeAddress::of))
        .allMatch(DnsCache::isLoopback);
    assertThat(Stream.of("127.test:1", "10.0.0.1:1", "[::2]:1").map(NodeAddress::of))
        .noneMatch(DnsCache::isLoopback);
  }
}
