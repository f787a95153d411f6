// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.directory;

import io.quorate.StoppedServer;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.UsageException;
import io.quorate.log.StoppedLog;
import io.quorate.model.GroupId;
import io.quorate.model.RecoveredLog;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command for the data directory of a stopped server. */
public abstract class DirectoryCommand implements Callable<Integer> {
  @Parameters(
      index = "0",
      paramLabel = "DIR",
      description = "Data directory of a stopped server: the dataDirectory of the application.")
  Path directory;

  @Option(
      names = "--group",
      paramLabel = "N",
      defaultValue = "0",
      description = "Group id on a RaftServer (Multi-Raft). Default: 0.")
  private long group;

  @Mixin
  final Output output = new Output();

  final GroupId group() {
    return new GroupId(group);
  }

  /** Returns the log of the group that the user has chosen. */
  final RecoveredLog log(StoppedServer server) {
    return log(server, group());
  }

  public static RecoveredLog log(StoppedServer server, GroupId group) {
    return log(server.log(), server.id().toString(), group);
  }

  static RecoveredLog log(StoppedLog logs, String owner, GroupId group) {
    return logs.log(group)
        .orElseThrow(() -> new UsageException(owner + " has no data of group "
            + group.value() + ". Choose one of its groups with --group: "
            + logs.groups().stream().map(GroupId::value).sorted().limit(10).toList()));
  }
}
