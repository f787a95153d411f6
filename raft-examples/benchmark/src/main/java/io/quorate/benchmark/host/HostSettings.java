// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The arguments of a {@link Host}.
 *
 * @param directory parent of the servers' directories
 * @param ports three ports for each server of the cluster
 * @param servers numbers of the servers in this process, from 0; none in the process of the clients
 */
public record HostSettings(
    Library library,
    Scenario scenario,
    String directory,
    List<Integer> ports,
    List<Integer> servers)
    implements Serializable {
  public static final int PORTS = 3 * Scenario.SERVERS;

  static final String CLUSTER = "bench";
  static final String LOOPBACK = "127.0.0.1";

  static String name(int server) {
    return "n" + server;
  }

  Path directory(int server) {
    return Path.of(directory, name(server));
  }

  public int port(int server) {
    return ports.get(3 * server);
  }

  public int secondPort(int server) {
    return ports.get(3 * server + 1);
  }

  int thirdPort(int server) {
    return ports.get(3 * server + 2);
  }

  /** Returns the address to which the other servers connect. */
  String advertisedAddress(int server) {
    return scenario == Scenario.LONG_LINK ? LOOPBACK + ":" + secondPort(server) : address(server);
  }

  String address(int server) {
    return LOOPBACK + ":" + port(server);
  }

  /** Returns a text for each server of the cluster. */
  static List<String> forAllServers(Function<Integer, String> text) {
    return IntStream.range(0, Scenario.SERVERS).boxed().map(text).toList();
  }
}
