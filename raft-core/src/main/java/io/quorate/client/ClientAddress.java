// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import io.quorate.model.Member;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The attribute with which a member announces a separate address for clients. */
public final class ClientAddress {
  /** The attribute with the address for clients. Operators set this attribute by its name. */
  private static final String ATTRIBUTE = "quorate.clients";

  private ClientAddress() {}

  /** Returns the attributes with this address, unless it is empty or there is no room for it. */
  public static NavigableMap<String, String> addTo(
      NavigableMap<String, String> attributes, String address) {
    if (address.isEmpty()) {
      return attributes;
    }
    NavigableMap<String, String> more = new TreeMap<>(attributes);
    // An application can announce another address, for example that of a proxy.
    more.putIfAbsent(ATTRIBUTE, address);
    try {
      return Member.UNKNOWN.withAttributes(more).attributes();
    } catch (IllegalArgumentException _) {
      return attributes;
    }
  }

  /** Returns the address of a member for clients, which may be its address for servers. */
  public static String of(Member member) {
    String separate = member.attributes().get(ATTRIBUTE);
    if (separate == null) {
      return member.address();
    }
    // A server that listens on all its addresses announces only the port.
    int colon = member.address().lastIndexOf(':');
    return separate.startsWith(":") && colon > 0
        ? member.address().substring(0, colon) + separate
        : separate;
  }
}
