// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.Table;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import io.quorate.spi.LogOutline;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code log info}. */
@Command(
    name = "info",
    description = "Shows the last entry, the snapshot and the members of each group.")
final class LogInfoCommand implements Callable<Integer> {
  @Parameters(paramLabel = "DIR", description = "Data directory of a stopped server.")
  private Path directory;

  @Mixin
  private final Output output = new Output();

  @Override
  public Integer call() throws IOException {
    Table table = new Table("GROUP", "FIRST", "LAST", "TERM", "APPLIED", "SNAPSHOT", "MEMBERS");
    List<Map<String, ?>> groups = new ArrayList<>();
    try (StoppedServer server = StoppedServer.openUntilDamage(directory)) {
      for (GroupId group : server.log().groups()) {
        RecoveredLog log = server.log().log(group).orElseThrow();
        long first = log.base().lastIncluded().index() + 1;
        long term = LogOutline.termAt(log, log.lastIndex());
        long applied = log.hardState().appliedIndex();
        long snapshot = server
            .snapshots()
            .newest(group)
            .map(newest -> newest.lastIncluded().index())
            .orElse(0L);
        table.add(
            group.value(), first, log.lastIndex(), term, applied, snapshot, log.configuration());
        Map<String, Object> map = new LinkedHashMap<>();
        map.put("group", group.value());
        map.put("firstIndex", first);
        map.put("lastIndex", log.lastIndex());
        map.put("lastTerm", term);
        map.put("appliedIndex", applied);
        map.put("snapshotIndex", snapshot);
        map.put("voters", log.configuration().voters());
        map.put("learners", log.configuration().learners());
        groups.add(map);
      }
      output.print(
          Map.of("server", server.id(), "groups", groups),
          "The data of server " + server.id() + ":" + System.lineSeparator() + table);
      server.requireWholeLog();
    }
    return 0;
  }
}
