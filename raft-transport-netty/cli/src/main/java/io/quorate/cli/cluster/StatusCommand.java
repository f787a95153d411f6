// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.Output;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.Gaps;
import io.quorate.cli.status.GroupsStatus;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code status}. */
@Command(
    name = "status",
    description =
        "Shows all servers and what is wrong, in all groups unless --group names one. The exit code is 1 if something is wrong.")
public final class StatusCommand extends ClusterCommand {
  @Option(names = "--watch", description = "Show the status again every second, until Ctrl-C.")
  private boolean watch;

  @Option(
      names = "--allow-stopped",
      description = "Do not count it as a problem if no server runs a group that has data.")
  private boolean allowsStopped;

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
    while (true) {
      boolean isHealthy = show(client);
      if (!watch) {
        return isHealthy ? 0 : 1;
      }
      TimeUnit.SECONDS.sleep(1);
    }
  }

  /** Prints the status once. Returns whether nothing is wrong. */
  private boolean show(RaftClient<Bytes, Bytes> client) {
    Overview overview;
    try {
      overview = overview(client, isGroupNamed() ? group() : null);
    } catch (CompletionException | IllegalStateException e) {
      if (!watch) {
        throw e;
      }
      // All servers may just be restarting.
      print(Output.error(Output.reasonOf(e), 1), Output.reasonOf(e));
      return false;
    }
    if (isGroupNamed() || overview.known().equals(Set.of(GroupId.FIRST))) {
      ClusterStatus status = ClusterStatus.of(overview, group());
      Map<String, Object> map = new LinkedHashMap<>(status.toMap());
      // Scripts for a single group may name former members, so the exit code stays.
      List<String> gaps = isGroupNamed() ? List.of() : Gaps.ofStrangers(overview);
      if (!gaps.isEmpty()) {
        map.put("gaps", gaps);
      }
      print(map, status.toString());
      gaps.forEach(output::warn);
      return status.isHealthy();
    }
    GroupsStatus status = new GroupsStatus(overview, allowsStopped);
    print(status.toMap(), status.toString());
    return status.isHealthy();
  }

  private void print(Map<String, ?> data, String text) {
    if (watch) {
      output.clearScreen();
    }
    output.print(data, text);
  }
}
