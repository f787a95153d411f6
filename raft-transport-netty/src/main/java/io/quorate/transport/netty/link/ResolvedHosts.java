// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.link;

import io.netty.util.NetUtil;
import io.quorate.transport.netty.NodeAddress;
import java.net.InetAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The IP addresses of a link's host as they were last resolved, and which one comes first. */
final class ResolvedHosts {
  private static final int MAX_SHOWN = 4;

  private List<InetAddress> hosts = List.of();

  /** Addresses that the link has left since it last ran out of them. */
  private final Set<InetAddress> left = new HashSet<>();

  void onResolved(List<InetAddress> resolved) {
    hosts = resolved;
    left.retainAll(resolved);
  }

  int size() {
    return hosts.size();
  }

  boolean contains(String host) {
    return hosts.stream().map(InetAddress::getHostAddress).anyMatch(host::equals);
  }

  @Nullable
  InetAddress preferred() {
    return hosts.stream().filter(host -> !left.contains(host)).findFirst().orElse(null);
  }

  /** Prefers another address than the connected one. */
  void leave(InetAddress connected) {
    // The preferred address is another one if it has failed. It must not block the later ones.
    Optional.ofNullable(preferred()).ifPresent(left::add);
    left.add(connected);
    if (left.containsAll(hosts)) {
      left.retainAll(Set.of(connected));
    }
  }

  /** Prefers a random one of the addresses that another link knows. */
  void preferAnyOf(ResolvedHosts other) {
    if (other.size() > 1) {
      left.addAll(other.hosts.subList(0, ThreadLocalRandom.current().nextInt(other.size())));
    }
  }

  /** Returns an addition to a message about a name, which may be cached with former addresses. */
  String describe(NodeAddress address) {
    if (hosts.isEmpty() || NetUtil.createByteArrayFromIpAddressString(address.host()) != null) {
      return "";
    }
    return hosts.stream()
        .limit(MAX_SHOWN)
        .map(InetAddress::getHostAddress)
        .collect(
            Collectors.joining(", ", " (resolved to ", size() > MAX_SHOWN ? " and more)" : ")"));
  }
}
