// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.directory.LogDifference.Run;
import io.quorate.cli.directory.LogDifference.Side;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code log diff}. */
@Command(
    name = "diff",
    description = "Shows where the logs of two servers diverge, and which entries were never"
        + " committed. The exit code is 1 if both go on with different entries.")
final class LogDiffCommand extends DirectoryCommand {
  @Parameters(index = "1", paramLabel = "DIR2", description = "Data directory of another server.")
  private Path other;

  @Override
  public Integer call() throws IOException {
    try (StoppedServer first = StoppedServer.open(directory);
        StoppedServer second = StoppedServer.open(other)) {
      RecoveredLog one = log(first);
      RecoveredLog two = log(second);
      LogDifference difference = LogDifference.of(one, two);
      boolean isForced = !one.hardState().fork().equals(two.hardState().fork());
      Map<String, Object> map = new LinkedHashMap<>();
      EntryId last = difference.lastCommon();
      map.put("lastCommonIndex", last == null ? null : last.index());
      map.put("lastCommonTerm", last == null ? null : last.term());
      map.put("first", toMap(first.id(), difference.first(), Side.FIRST, difference));
      map.put("second", toMap(second.id(), difference.second(), Side.SECOND, difference));
      output.print(map, describe(first.id(), second.id(), difference, isForced));
      return difference.isParted() ? 1 : 0;
    }
  }

  private static Map<String, ?> toMap(
      NodeId server, List<Run> runs, Side side, LogDifference difference) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("server", server);
    map.put(
        "further",
        runs.stream()
            .map(run -> Map.of("from", run.from(), "to", run.through(), "term", run.term()))
            .toList());
    map.put("neverCommitted", difference.obsolete() == side);
    return map;
  }

  private static String describe(
      NodeId first, NodeId second, LogDifference difference, boolean isForced) {
    StringJoiner lines = new StringJoiner(System.lineSeparator());
    EntryId last = difference.lastCommon();
    if (last == null) {
      lines.add("The logs have no entry in common, because one begins after the other ends, or they"
          + " part before the first entry of one log.");
    } else {
      lines.add("The logs are the same up to entry " + last.index() + " (term " + last.term()
          + "). Then:");
    }
    lines.add(describe(first, difference.first()));
    lines.add(describe(second, difference.second()));
    if (isForced) {
      lines.add("A configuration was forced on one of the logs after that.");
    } else if (difference.obsolete() != null) {
      NodeId server = difference.obsolete() == Side.FIRST ? first : second;
      lines.add("These entries of " + server + " were never committed. " + server
          + " replaces them by itself after its start.");
    } else if (last != null && difference.isParted()) {
      lines.add("The entries of at most one server are committed. The next leader decides.");
    }
    return lines.toString();
  }

  private static String describe(NodeId server, List<Run> runs) {
    return "  " + server + " has "
        + (runs.isEmpty()
            ? "no further entries"
            : runs.stream()
                .map(run -> "the entries " + run.from() + " to " + run.through() + " (term "
                    + run.term() + ")")
                .collect(Collectors.joining(", ")));
  }
}
