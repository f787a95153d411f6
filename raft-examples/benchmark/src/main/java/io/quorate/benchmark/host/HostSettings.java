// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The arguments of a {@link Host}.
 *
 * @param directory parent of the servers' directories
 * @param ports two ports for each server of the cluster
 * @param servers numbers of the servers in this process, from 0; none in the process of the clients
 */
public record HostSettings(
    Library library,
    Scenario scenario,
    Path directory,
    List<Integer> ports,
    List<Integer> servers) {
  static final String CLUSTER = "bench";
  static final String LOOPBACK = "127.0.0.1";

  static String name(int server) {
    return "n" + server;
  }

  Path directory(int server) {
    return directory.resolve(name(server));
  }

  int port(int server) {
    return ports.get(2 * server);
  }

  int secondPort(int server) {
    return ports.get(2 * server + 1);
  }

  String address(int server) {
    return LOOPBACK + ":" + port(server);
  }

  /** Returns a text for each server of the cluster. */
  static List<String> forAllServers(Function<Integer, String> text) {
    return IntStream.range(0, Scenario.SERVERS).boxed().map(text).toList();
  }

  public List<String> toArguments() {
    return List.of(
        library.name(), scenario.name(), directory.toString(), join(ports), join(servers));
  }

  static HostSettings parse(String[] arguments) {
    return new HostSettings(
        Library.valueOf(arguments[0]),
        Scenario.valueOf(arguments[1]),
        Path.of(arguments[2]),
        split(arguments[3]),
        split(arguments[4]));
  }

  private static String join(List<Integer> numbers) {
    return numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  private static List<Integer> split(String text) {
    return Stream.of(text.split(",", -1))
        .filter(word -> !word.isEmpty())
        .map(Integer::valueOf)
        .toList();
  }
}
