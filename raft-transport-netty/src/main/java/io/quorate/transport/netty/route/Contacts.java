// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.transport.netty.NodeAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The addresses at which a client finds its group. Both of its lanes share this knowledge. */
final class Contacts {
  final FallbackAddresses fallbacks = new FallbackAddresses();

  private final List<NodeAddress> given;

  /** The given addresses, and those at which the last server to answer was one of the group. */
  private final Set<NodeAddress> usable;

  /** Addresses whose last request has had no answer from a server of the group. */
  private final Set<NodeAddress> down = new HashSet<>();

  private boolean hasReachedAny;

  Contacts(List<NodeAddress> given) {
    this.given = List.copyOf(given);
    this.usable = new HashSet<>(given);
  }

  boolean isUsable(NodeAddress address) {
    return usable.contains(address);
  }

  boolean isDown(NodeAddress address) {
    return down.contains(address);
  }

  boolean isUp(NodeAddress address) {
    return isUsable(address) && !isDown(address);
  }

  boolean hasReachedAny() {
    return hasReachedAny;
  }

  void onReached(NodeAddress address) {
    hasReachedAny = true;
    usable.add(address);
    down.remove(address);
  }

  void onDown(NodeAddress address) {
    down.add(address);
  }

  void onStranger(NodeAddress address) {
    if (!given.contains(address)) {
      usable.remove(address);
    }
  }

  void retain(Collection<NodeAddress> known) {
    usable.retainAll(known);
    down.retainAll(known);
  }
}
