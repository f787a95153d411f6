// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.benchmark.database.LargeState;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a {@link Host}.
 *
 * @param directory parent of the servers' directories
 * @param ports five ports for each server of the cluster
 * @param server number of the server in this process, from 0, or {@link #CLIENT}
 */
public record HostSettings(
    Library library, Scenario scenario, String directory, List<Integer> ports, int server)
    implements Serializable {
  public static final int PORTS_OF_SERVER = 5;
  public static final int CLIENT = -1;

  static final String CLUSTER = "bench";
  static final String LOOPBACK = "127.0.0.1";

  static String name(int server) {
    return "n" + server;
  }

  /** Returns the files with which the database of a server begins. A later server has none. */
  @Nullable
  Path initialDatabase(int server) {
    return server < Scenario.SERVERS ? LargeState.directoryIn(Path.of(directory, "..")) : null;
  }

  public Path directory(int server) {
    return Path.of(directory, name(server));
  }

  public int port(int server) {
    return ports.get(PORTS_OF_SERVER * server);
  }

  public int secondPort(int server) {
    return ports.get(PORTS_OF_SERVER * server + 1);
  }

  int thirdPort(int server) {
    return ports.get(PORTS_OF_SERVER * server + 2);
  }

  /** Returns the address to which the other servers connect. */
  String advertisedAddress(int server) {
    return LOOPBACK + ":" + advertisedPort(server);
  }

  int advertisedPort(int server) {
    return scenario.hasProxies() ? secondPort(server) : port(server);
  }

  String address(int server) {
    return LOOPBACK + ":" + port(server);
  }

  /** Returns the address of one of the server's ports, from 0. */
  String address(int server, int port) {
    return LOOPBACK + ":" + ports.get(PORTS_OF_SERVER * server + port);
  }

  /** Returns a text for each server of the cluster. */
  static List<String> forAllServers(Function<Integer, String> text) {
    return IntStream.range(0, Scenario.SERVERS).boxed().map(text).toList();
  }
}
