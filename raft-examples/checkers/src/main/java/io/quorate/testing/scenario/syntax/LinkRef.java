// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.syntax;

import org.jspecify.annotations.Nullable;

/**
 * Reference to one or several links in a scenario.
 *
 * @param from the sender, or null for any node
 * @param to the receiver, or null for any node
 */
public record LinkRef(@Nullable NodeRef from, @Nullable NodeRef to) {
  @Override
  public String toString() {
    return (from == null ? "*" : from) + "->" + (to == null ? "*" : to);
  }
}
