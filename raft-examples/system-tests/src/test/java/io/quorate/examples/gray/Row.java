// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One row of the table: a fault, the servers that have it, and what else is special. */
record Row(Target target, Fault fault, List<Option> options) {
  /** A difference from one group on three equal servers, whose callers wait for 10 s. */
  enum Option {
    SHORT("timeouts of 1 s"),
    GROUPS("50 groups"),
    WITNESS("with a witness");

    private final String text;

    Option(String text) {
      this.text = text;
    }
  }

  /** The sick servers, by their roles at the start of the fault. */
  enum Target {
    LEADER,
    FOLLOWER,
    FOLLOWERS,
    ALL
  }

  /** Reads rows such as {@code leader:disk_hung:short}, with commas or white space between them. */
  static List<Row> parse(String rows) {
    return Stream.of(rows.strip().toUpperCase(Locale.ROOT).split("[,\\s]+", -1))
        .map(row -> row.split(":", -1))
        .map(words -> new Row(
            Target.valueOf(words[0]),
            Fault.valueOf(words[1]),
            Stream.of(words).skip(2).map(Option::valueOf).toList()))
        .toList();
  }

  /**
   * Returns the timeout of all callers, so that none waits longer and finds the fault for the
   * others.
   */
  Duration timeout() {
    return Duration.ofSeconds(options.contains(Option.SHORT) ? 1 : 10);
  }

  int groups() {
    return options.contains(Option.GROUPS) ? 50 : 1;
  }

  boolean isWitness(String server) {
    return options.contains(Option.WITNESS) && server.equals("n3");
  }

  List<String> sickAmong(List<String> servers, String leader) {
    List<String> followers =
        servers.stream().filter(server -> !server.equals(leader)).toList();
    return switch (target) {
      case LEADER -> List.of(leader);
      case FOLLOWER -> followers.subList(0, 1);
      case FOLLOWERS -> followers;
      case ALL -> servers;
    };
  }

  String text() {
    return target.name().toLowerCase(Locale.ROOT) + ": " + fault.text
        + options.stream().map(option -> ", " + option.text).collect(Collectors.joining());
  }

  @Override
  public String toString() {
    String rest = options.stream().map(option -> ":" + option).collect(Collectors.joining());
    return (target + ":" + fault + rest).toLowerCase(Locale.ROOT);
  }
}
