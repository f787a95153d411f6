// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.text.FindingKind;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command {@code transfer}. */
@Command(name = "transfer", description = "Transfers the leadership to another voter.")
public final class TransferCommand extends ClusterCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "SERVER",
      description = "Id of the new leader. Default: the voter that is most up to date.")
  private @Nullable NodeId target;

  @Mixin
  private final AllGroupsOptions allGroups = new AllGroupsOptions();

  @Override
  protected OnlyGroup onlyGroup() {
    return OnlyGroup.IF_MOST_ANSWER;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
    Overview overview = allGroups.isAsked() ? allGroups.among(client) : null;
    if (overview != null) {
      return transferAll(client, overview);
    }
    var _ = reportsBeforeChange(client);
    NodeId leader = Waits.join(transfer(client));
    output.print(Map.of("leader", leader), leader + " is the leader now");
    return 0;
  }

  private CompletableFuture<NodeId> transfer(RaftClient<Bytes, Bytes> client) {
    return target == null ? client.transferLeadership() : client.transferLeadership(target);
  }

  private int transferAll(RaftClient<Bytes, Bytes> client, Overview overview)
      throws InterruptedException {
    GroupResults groupResults = new GroupResults();
    groupResults.addServers(overview, MissingGroupReasons.of(overview));
    groupResults.addStored(overview);
    Map<GroupId, AllGroupsOptions.Request> affected = new HashMap<>();
    boolean isStranger = true;
    for (Map.Entry<GroupId, List<ServerReport>> group : overview.groups().entrySet()) {
      RaftStatus best = ClusterStatus.best(group.getValue());
      boolean lacksTarget = target != null
          && !best.configuration().isEmpty()
          && !best.configuration().isMember(target);
      isStranger &= lacksTarget;
      if (lacksTarget || (best.role() == RaftRole.LEADER && best.self().equals(target))) {
        groupResults.onUnchanged(group.getKey());
      } else if (isTargetDisputed(group.getValue())) {
        // A named transfer declares the target's state right, which nobody means for all groups.
        groupResults.onFailed(
            group.getKey(),
            "the state of " + target + " differs. If it is the right one, use --group");
      } else {
        affected.put(group.getKey(), this::transfer);
      }
    }
    if (isStranger && groupResults.isSuccess()) {
      throw new UsageException(target + " is a member of no group, so nothing was changed");
    }
    allGroups.send(client, overview, affected, groupResults, "Transferring");
    return groupResults.print(
        output,
        Map.of(),
        (target == null ? "Another voter" : target) + " is the leader now",
        target + " leads already, or is no member",
        groupResults.isSuccess()
            ? "\"quorate spread\" balances the leaders again."
            : AllGroupsChange.ASK_STATUS);
  }

  private boolean isTargetDisputed(List<ServerReport> reports) {
    return reports.stream()
        .flatMap(report -> report.health().findings().stream())
        .anyMatch(finding ->
            FindingKind.STATE_DIFFERS.is(finding.kind()) && finding.server().equals(target));
  }
}
