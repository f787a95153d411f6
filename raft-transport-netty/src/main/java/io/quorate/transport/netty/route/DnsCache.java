// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.netty.util.NetUtil;
import io.quorate.transport.netty.NodeAddress;
import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What the JVM's cache of names means for an address. Nothing here changes that cache.
 *
 * @param seconds longest life of an entry, or a negative number if it stays for ever
 */
record DnsCache(long seconds) {
  private static final int DEFAULT_SECONDS = 30;

  /** Time for which a connection to a stranger can outlast the cached name that has led to it. */
  private static final int MARGIN_SECONDS = 5;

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

  @SuppressWarnings("removal") // Java 17 still has security managers.
  static DnsCache ofThisJvm() {
    try {
      return of(Security::getProperty, System::getProperty, System.getSecurityManager() != null);
    } catch (SecurityException e) {
      return new DnsCache(-1);
    }
  }

  /**
   * Reads the settings as the JDK does. Later JDKs can keep an expired entry while lookups fail,
   * which they do for a server that restarts.
   */
  static DnsCache of(
      Function<String, @Nullable String> security,
      Function<String, @Nullable String> system,
      boolean hasSecurityManager) {
    long fresh = secondsIn(
        security.apply("networkaddress.cache.ttl"),
        secondsIn(system.apply("sun.net.inetaddr.ttl"), hasSecurityManager ? -1 : DEFAULT_SECONDS));
    long stale = secondsIn(
        security.apply("networkaddress.cache.stale.ttl"),
        secondsIn(system.apply("sun.net.inetaddr.stale.ttl"), 0));
    return new DnsCache(fresh > 0 ? fresh + Math.max(0, stale) : fresh);
  }

  /** Returns whether this address may lead to its former machine as long as the JVM runs. */
  boolean keepsForEver(NodeAddress address) {
    return seconds < 0 && affects(address);
  }

  /** Returns the longest time for which the rest of these addresses may do so. */
  long nanos(List<NodeAddress> addresses) {
    long longest = addresses.stream().anyMatch(DnsCache::affects)
        ? seconds
        : Math.min(seconds, DEFAULT_SECONDS);
    return TimeUnit.SECONDS.toNanos((longest < 0 ? DEFAULT_SECONDS : longest) + MARGIN_SECONDS);
  }

  private static int secondsIn(@Nullable String setting, int otherwise) {
    try {
      return setting == null ? otherwise : Integer.parseInt(setting);
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }
}
