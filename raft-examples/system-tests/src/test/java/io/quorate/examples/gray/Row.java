// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.gray;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One row of the table: a fault, and the servers that have it. */
record Row(Target target, Fault fault) {
  /** The sick servers, by their roles at the start of the fault. */
  enum Target {
    LEADER,
    FOLLOWER,
    FOLLOWERS,
    ALL
  }

  /** Reads rows such as {@code leader:disk_hung}, with commas or white space between them. */
  static List<Row> parse(String rows) {
    return Stream.of(rows.strip().toUpperCase(Locale.ROOT).split("[,\\s]+", -1))
        .map(row -> row.split(":", 2))
        .map(words -> new Row(Target.valueOf(words[0]), Fault.valueOf(words[1])))
        .toList();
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
    return target.name().toLowerCase(Locale.ROOT) + ": " + fault.text;
  }

  @Override
  public String toString() {
    return (target + ":" + fault).toLowerCase(Locale.ROOT);
  }
}
