// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

/** A request for a linearizable read. The core names this object when it answers. */
public interface ReadRequest {
  /**
   * Returns whether the answer may rely on the lease of the leader, and so on clocks (§6.4.1).
   * Without a lease, a quorum confirms that the leader still leads.
   */
  default boolean lease() {
    return false;
  }
}
