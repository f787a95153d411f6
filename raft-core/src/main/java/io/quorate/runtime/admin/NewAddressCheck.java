// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admin;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Kind;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The addresses in a membership change, which the leader checks before its core gets the change.
 */
final class NewAddressCheck {
  private NewAddressCheck() {}

  /**
   * Returns why other servers could not connect to a new member or to a new address, or null if
   * they can.
   */
  static @Nullable String problem(
      MembershipChange change, ClusterConfiguration now, Transport transport) {
    Set<NodeId> added = new TreeSet<>(change.nodes(Kind.ADD_VOTER));
    added.addAll(change.nodes(Kind.ADD_LEARNER));
    added.removeAll(now.members());
    added.addAll(change.addresses().keySet());
    try {
      for (NodeId node : added) {
        transport.checkAddress(node, change.addresses().getOrDefault(node, ""));
      }
      return null;
    } catch (IllegalArgumentException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
