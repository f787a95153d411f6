// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.netty.util.NetUtil;
import io.quorate.transport.netty.NodeAddress;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What the JVM's cache of names means for an address. Nothing here changes that cache. */
final class DnsCache {
  private static final int DEFAULT_SECONDS = 30;

  /** Time for which a connection to a stranger can outlast the cached name that has led to it. */
  private static final int MARGIN_SECONDS = 5;

  private DnsCache() {}

  /** Returns whether the host is a name that can get another IP address. */
  static boolean affects(NodeAddress address) {
    return NetUtil.createByteArrayFromIpAddressString(address.host()) == null
        && !isLoopback(address);
  }

  /** Returns whether the address means this machine, whatever a name server says. */
  static boolean isLoopback(NodeAddress address) {
    byte[] literal = NetUtil.createByteArrayFromIpAddressString(address.host());
    if (literal == null) {
      return address.host().equalsIgnoreCase("localhost");
    }
    return literal.length == 4
        ? literal[0] == 127
        : Arrays.equals(literal, NetUtil.LOCALHOST6.getAddress());
  }

  /** Returns the longest time for which these addresses may lead to their former machines. */
  static long nanos(List<NodeAddress> addresses) {
    return nanos(
        addresses,
        Security.getProperty("networkaddress.cache.ttl"),
        System.getProperty("sun.net.inetaddr.ttl"));
  }

  /**
   * Reads the settings as the JDK does: the first number counts, and a negative one is for ever.
   */
  static long nanos(
      List<NodeAddress> addresses, @Nullable String policy, @Nullable String fallback) {
    long seconds = secondsIn(policy, secondsIn(fallback, DEFAULT_SECONDS));
    if (seconds < 0 && addresses.stream().anyMatch(DnsCache::affects)) {
      return Long.MAX_VALUE;
    }
    return TimeUnit.SECONDS.toNanos((seconds < 0 ? DEFAULT_SECONDS : seconds) + MARGIN_SECONDS);
  }

  private static int secondsIn(@Nullable String setting, int otherwise) {
    try {
      return setting == null ? otherwise : Integer.parseInt(setting);
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }
}
