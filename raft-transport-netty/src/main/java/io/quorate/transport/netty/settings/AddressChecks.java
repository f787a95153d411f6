// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.settings;

import io.quorate.transport.netty.NodeAddress;

/** Checks of a {@link NodeAddress} that are no part of the API. */
public final class AddressChecks {
  private AddressChecks() {}

  /** Returns whether others can connect to the address in this text. */
  public static boolean isValid(String text) {
    try {
      return NodeAddress.of(text).port() > 0;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  /**
   * Returns the address if others can connect to it.
   *
   * @throws IllegalArgumentException if the port is 0
   */
  public static NodeAddress reachable(NodeAddress address) {
    if (address.port() == 0) {
      throw new IllegalArgumentException("no server can be reached at port 0: " + address);
    }
    return address;
  }
}
