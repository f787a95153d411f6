// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.settings;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Finds the IP address of a host name. */
@FunctionalInterface
public interface NameResolver {
  /** The resolver of the system, which may cache its results for a while. */
  NameResolver SYSTEM = InetAddress::getByName;

  InetAddress resolve(String host) throws UnknownHostException;
}
