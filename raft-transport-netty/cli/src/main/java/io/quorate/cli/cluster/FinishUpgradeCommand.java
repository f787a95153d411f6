// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.Confirmation;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The command {@code finish-upgrade}. */
@Command(
    name = "finish-upgrade",
    description = "Finishes the upgrade from preview 9. There is no way back.")
public final class FinishUpgradeCommand extends ClusterCommand {
  @Mixin
  private final AllGroupsOptions allGroups = new AllGroupsOptions();

  @Mixin
  private final Confirmation confirmation = new Confirmation();

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws IOException, InterruptedException {
    Overview overview = allGroups.isAsked() ? allGroups.among(client) : null;
    if (overview == null) {
      var _ = reportsBeforeChange(client);
    }
    confirmation.require(
        "The new rules can fail commands that work now, and there is no way back.");
    if (overview == null) {
      var _ = Waits.join(ToolClient.of(client).finishUpgrade());
      output.print(Map.of("finished", true), "The upgrade is finished.");
      return 0;
    }
    GroupResults groupResults = new GroupResults();
    groupResults.addServers(overview, MissingGroupReasons.of(overview));
    groupResults.addStored(overview);
    Map<GroupId, AllGroupsOptions.Request> requests = new HashMap<>();
    for (GroupId group : overview.groups().keySet()) {
      requests.put(group, ofGroup -> ToolClient.of(ofGroup).finishUpgrade());
    }
    allGroups.send(client, overview, requests, groupResults, "Finishing");
    return groupResults.print(
        output,
        Map.of(),
        "The upgrade is finished",
        "Nothing was to finish",
        groupResults.isSuccess()
            ? "All groups have the current rules."
            : AllGroupsChange.ASK_STATUS);
  }
}
