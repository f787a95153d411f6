// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static java.util.Objects.requireNonNull;

import io.quorate.model.NodeId;
import io.quorate.model.internal.Parse;
import io.quorate.text.Printable;
import io.quorate.text.UserInput;
import io.quorate.transport.netty.libraries.ClassLoaderLeakGuard;
import io.quorate.transport.netty.settings.AddressChecks;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a server. The transport resolves a host name again for each connection, so that a
 * server can move.
 *
 * @param host a host name, an IPv4 address or an IPv6 address. It is kept in lower case, because
 *     DNS ignores case.
 * @param port a port from 1 to 65535, or 0 for any free port to listen on
 */
public record NodeAddress(String host, int port) {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");
  private static final Pattern IPV6 = Pattern.compile("[0-9A-Fa-f:.]+(%[A-Za-z0-9._-]+)?");
  private static final Pattern TEXT =
      Pattern.compile("(?:\\[([^\\[\\]]*:[^\\[\\]]*)]|([^:\\[\\]]+)):([0-9]{1,5})");

  public NodeAddress {
    requireNonNull(host, "host");
    if (!isHost(host)) {
      throw new IllegalArgumentException(
          "\"" + Printable.of(host) + "\" is neither a host name nor an IP address");
    }
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("port " + port + " of " + host + " is not 0 to 65535");
    }
    host = lowerCase(host);
  }

  private static boolean isHost(String host) {
    return NAME.matcher(host).matches()
        || (IPV6.matcher(host).matches() && ClassLoaderLeakGuard.isIpV6Address(host));
  }

  /** Returns a host in lower case, except for the name of a network interface behind a "%". */
  private static String lowerCase(String host) {
    int zone = host.contains("%") ? host.indexOf('%') : host.length();
    return host.substring(0, zone).toLowerCase(Locale.ROOT) + host.substring(zone);
  }

  /**
   * Parses an address of the form {@code host:port} or {@code [ipv6]:port}. White space, line ends
   * and byte order marks around it change nothing.
   *
   * @throws IllegalArgumentException if the text has another form; the message names the cause
   */
  public static NodeAddress of(String text) {
    String value = UserInput.strip(requireNonNull(text, "address"));
    Matcher parts = TEXT.matcher(value);
    if (!parts.matches()) {
      throw UserInput.mistake(value, "is not host:port or [ipv6]:port: " + whyNoAddress(value));
    }
    String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
    return new NodeAddress(host, Integer.parseInt(parts.group(3)));
  }

  private static String whyNoAddress(String text) {
    String afterBrackets = text.substring(text.lastIndexOf(']') + 1);
    int colon = afterBrackets.indexOf(':');
    if (text.isEmpty()) {
      return "it is empty";
    } else if (text.contains("://")) {
      return "it is a URL, so remove the scheme and the path";
    } else if (text.contains(",")) {
      return "it is a list, but only one address fits here";
    } else if (text.matches("[0-9]+") || text.matches(":[0-9]+")) {
      return "the host is missing";
    } else if (colon < 0 || text.endsWith(":")) {
      return "the port is missing";
    } else if (colon != afterBrackets.lastIndexOf(':')) {
      return "it has several colons, and an IPv6 address needs brackets, as in [::1]:7100";
    }
    return afterBrackets.substring(colon + 1).matches("[0-9]{1,5}")
        ? "brackets belong around an IPv6 address only"
        : "the port is not a number up to 65535";
  }

  /**
   * Parses the addresses of servers, such as {@code alpha:7100, beta:7100}, for
   * {@link RaftClient.Builder#servers(java.util.Collection)}. Commas, semicolons or white space
   * separate them. An id before an address, as in {@link #parseSeeds}, is ignored.
   *
   * @return the different addresses as {@code host:port}, in their order
   * @throws IllegalArgumentException if there is no address, or a wrong one
   */
  public static List<String> parseList(String text) {
    return UserInput.list(text).stream()
        .map(item -> item.contains("=") ? parseSeeds(item).values().iterator().next() : item)
        .map(NodeAddress::reachable)
        .distinct()
        .toList();
  }

  /**
   * Parses servers such as {@code n1=alpha:7100, n2=beta:7100}, for
   * {@link io.quorate.RaftNode.Builder#seeds}. Commas, semicolons or white space separate them.
   *
   * @return the addresses as {@code host:port}, sorted by id
   * @throws IllegalArgumentException if there is no server, if an id or an address is wrong, or if
   *     one of them occurs twice
   */
  public static Map<NodeId, String> parseSeeds(String text) {
    Map<NodeId, String> seeds = new TreeMap<>();
    splitServers(text).forEach((node, typed) -> {
      String address = reachable(typed);
      if (seeds.containsValue(address)) {
        throw UserInput.mistake(
            text, "has " + address + " twice: each server needs its own address");
      }
      seeds.put(node, address);
    });
    return Collections.unmodifiableMap(seeds);
  }

  private static String reachable(String text) {
    return AddressChecks.reachable(of(text)).toString();
  }

  @Override
  public String toString() {
    return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
  }

  /** Splits servers such as {@code n1=alpha:7100, n2=beta:7100} into ids and addresses. */
  private static Map<NodeId, String> splitServers(String text) {
    Map<NodeId, String> servers = new TreeMap<>();
    for (String item : UserInput.list(text)) {
      String[] parts = item.split("=", -1);
      if (parts.length != 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
        throw UserInput.mistake(item, "is not id=address, such as n1=alpha:7100");
      }
      if (servers.put(Parse.nodeId(parts[0]), parts[1]) != null) {
        throw UserInput.mistake(
            text, "names " + parts[0] + " twice: each server needs an id of its own");
      }
    }
    return servers;
  }
}
