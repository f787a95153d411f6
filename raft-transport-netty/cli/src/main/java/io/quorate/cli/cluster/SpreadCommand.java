// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code spread}. */
@Command(
    name = "spread",
    description = "Balances the leaders of all groups of a RaftServer over the servers.")
public final class SpreadCommand extends ClusterCommand {
  /** Longest wait for the priorities. An overview needs 3 s to give up a silent server. */
  private static final int WARNING_SECONDS = 4;

  @Option(
      names = "--by-priority",
      description = "Use only the running voters with the highest priority in each group.")
  private boolean isByPriority;

  @Override
  boolean takesAllGroups() {
    return true;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) {
    Waits.join(isByPriority ? client.spreadLeadersByPriority() : client.spreadLeaders());
    output.print(Map.of("spreading", true), "The servers spread the leaders now.");
    if (!isByPriority) {
      // The request has succeeded, even if nobody answers this question.
      List<GroupId> ignored = Waits.join(ToolClient.of(client)
          .overview(null)
          .thenApply(SpreadCommand::withPriorities)
          .exceptionally(_ -> List.of())
          .completeOnTimeout(List.of(), WARNING_SECONDS, TimeUnit.SECONDS));
      if (!ignored.isEmpty()) {
        output.warn("this command ignores the priorities, which differ in "
            + GroupFormat.describe(ignored) + ". To respect them, repeat it with --by-priority.");
      }
    }
    return 0;
  }

  private static List<GroupId> withPriorities(Overview overview) {
    return overview.groups().entrySet().stream()
        .filter(group -> prioritiesDiffer(ClusterStatus.best(group.getValue()).configuration()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private static boolean prioritiesDiffer(ClusterConfiguration members) {
    return members.voters().stream()
            .map(members::member)
            .filter(voter -> !voter.isWitness())
            .map(Member::priority)
            .distinct()
            .count()
        > 1;
  }
}
