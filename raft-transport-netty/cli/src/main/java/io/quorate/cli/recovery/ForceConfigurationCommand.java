// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.recovery;

import io.quorate.Recovery;
import io.quorate.ServerReport;
import io.quorate.StoppedServer;
import io.quorate.cli.cluster.AllGroupsOptions;
import io.quorate.cli.cluster.ClusterCommand;
import io.quorate.cli.console.Confirmation;
import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.ProgressBar;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.directory.DirectoryCommand;
import io.quorate.cli.directory.OfflineRepair;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.cli.status.SplitBrain;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.model.RecoveredLog;
import io.quorate.model.internal.ForkPoint;
import io.quorate.spi.LogOutline;
import io.quorate.spi.LogStorage;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code force-configuration}, for a cluster that has lost its majority for good. */
@Command(
    name = "force-configuration",
    description = {
      "Recovers from a permanent quorum loss: makes these servers the only members."
          + " Acknowledged writes can be lost.",
      "The servers go on without a restart. If they cannot start, use --data on one of them."
    })
public final class ForceConfigurationCommand extends ClusterCommand {
  private static final String KEEP_OTHERS_DOWN =
      " Do not start a server that is not named with its old data of a forced group.";

  @Parameters(
      arity = "1..*",
      paramLabel = "SERVER",
      description = "Ids of all servers that remain.")
  private List<NodeId> voters;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Data directory of one of these servers, which is stopped."
          + " The command then connects to no server.")
  private @Nullable Path data;

  @Option(
      names = "--unchecked",
      description = "With --data: also accept servers that are no members in this log.")
  private boolean unchecked;

  @Mixin
  private final HighestTokenOption highestToken = new HighestTokenOption();

  @Mixin
  private final Confirmation confirmation = new Confirmation();

  @Mixin
  private final AllGroupsOptions allGroups = new AllGroupsOptions();

  @Override
  public Integer call() throws Exception {
    if (Set.copyOf(voters).size() < voters.size()) {
      throw new UsageException(voters + " names a server twice");
    }
    if (data != null) {
      return force(data);
    }
    highestToken.requireAbsent();
    return super.call();
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws IOException, InterruptedException {
    Overview overview = allGroups.among(client);
    if (overview != null) {
      return forceAll(client, overview);
    }
    confirmation.require(risks(best(client).configuration(), List.of()));
    ClusterConfiguration forced = Waits.join(client.forceConfiguration(voters));
    output.print(
        Map.of("voters", forced.voters()),
        "The members are now " + forced.voters()
            + ", and they have a leader. Add servers until the cluster has its old size."
            + KEEP_OTHERS_DOWN);
    return 0;
  }

  /** Forces the configuration on each group that has lost its quorum. */
  private int forceAll(RaftClient<Bytes, Bytes> client, Overview before)
      throws IOException, InterruptedException {
    requireAnswers(before);
    Set<GroupId> lost = before.groups().keySet().stream()
        .filter(group -> !hasQuorum(before, group))
        .collect(Collectors.toSet());
    if (!lost.isEmpty()) {
      confirmation.require(risks("in " + GroupFormat.describe(lost), List.of()));
    }
    // Servers may have come back while the operator was thinking.
    Overview overview = overview(client, null);
    requireAnswers(overview);
    GroupResults groupResults = new GroupResults();
    // The lost servers do not answer, and only groups of the remaining ones can be forced.
    groupResults.addServers(overview, MissingGroupReasons.ofCutLists(overview));
    groupResults.addStored(overview);
    Map<GroupId, AllGroupsOptions.Request> remaining = new HashMap<>();
    overview.groups().forEach((group, reports) -> {
      ClusterConfiguration members = ClusterStatus.best(reports).configuration();
      List<NodeId> named = voters.stream().filter(members::isMember).toList();
      if (hasQuorum(overview, group)) {
        groupResults.onUnchanged(group);
      } else if (!lost.contains(group)) {
        groupResults.onFailed(group, "it had a quorum when the command began");
      } else if (named.isEmpty()) {
        groupResults.onFailed(group, "none of " + voters + " is a member");
      } else {
        remaining.put(group, ofGroup -> ofGroup.forceConfiguration(named));
      }
    });
    allGroups.send(client, overview, remaining, groupResults, "Forcing");
    return groupResults.print(
        output,
        Map.of("voters", voters),
        "Forced",
        "With a leader and a quorum already",
        (groupResults.isSuccess()
                ? "Add servers until each group has its old size."
                : "Repeat the command for the groups that have failed.")
            + KEEP_OTHERS_DOWN);
  }

  private void requireAnswers(Overview overview) {
    for (NodeId voter : voters) {
      if (!overview.addresses().containsKey(voter) || overview.silent().containsKey(voter)) {
        throw new IllegalArgumentException(
            voter + " does not answer. Start it, or name only servers that run");
      }
    }
  }

  private static boolean hasQuorum(Overview overview, GroupId group) {
    List<ServerReport> reports = Objects.requireNonNull(overview.groups().get(group));
    return SplitBrain.leadsQuorum(
        ClusterStatus.best(reports), reports.stream().map(ServerReport::status).toList());
  }

  /** Forces the configuration on all groups of a stopped server, which is the only survivor. */
  private int forceAll(Path directory, NodeId self, Set<GroupId> groups) throws IOException {
    if (!Set.copyOf(voters).equals(Set.of(self))) {
      throw new IllegalArgumentException(
          "for all groups, --data takes only the server of the directory, "
              + self + ", because another survivor may have the later log of some groups. Start the"
              + " survivors and leave out --data, or choose the server for each group with --group");
    }
    confirmation.require(risks("in " + GroupFormat.describe(groups), List.of()));
    GroupResults groupResults = new GroupResults();
    try (OfflineRepair repair = OfflineRepair.open(directory);
        ProgressBar progress = output.progress("Forcing", groups.size())) {
      for (GroupId group : groups) {
        force(repair.log(), group, self, groupResults);
        progress.step();
      }
    }
    return groupResults.print(
        output,
        Map.of("voters", voters),
        "Forced",
        "With " + self + " as the only voter already",
        (groupResults.isSuccess()
                ? "Start " + self + " now."
                : "A repetition does not help. Decide on the groups that have failed before you start "
                    + self + ".")
            + KEEP_OTHERS_DOWN);
  }

  private void force(LogStorage log, GroupId group, NodeId self, GroupResults groupResults)
      throws IOException {
    RecoveredLog stored = log.recover(group).orElseThrow();
    ClusterConfiguration members = stored.configuration();
    if (!members.isMember(self)) {
      groupResults.onFailed(group, self + " is no member");
      return;
    }
    try {
      Recovery.forceConfiguration(log, group, self, voters);
    } catch (IllegalArgumentException e) {
      if (!members.allVoters().equals(List.of(self))) {
        groupResults.onFailed(group, Output.reasonOf(e));
      } else if (highestToken.isAbove(stored.hardState().term())) {
        groupResults.onFailed(
            group,
            self + " is the only voter already, so the fencing tokens stay. To raise them, take a"
                + " backup and restore it with --highest-token");
      } else {
        groupResults.onUnchanged(group);
      }
      return;
    }
    highestToken.applyTo(log, group);
    groupResults.onDone(group);
  }

  /** Forces the configuration on a stopped server. */
  private int force(Path directory) throws IOException {
    NodeId self;
    Set<GroupId> groups;
    try (StoppedServer server = StoppedServer.open(directory)) {
      self = server.id();
      groups = server.log().groups();
    }
    if (!groups.isEmpty() && allGroups.appliesTo(groups)) {
      return forceAll(directory, self, groups);
    }
    confirmation.require(risks(directory));
    ClusterConfiguration forced = Recovery.forceConfiguration(directory, group(), voters);
    highestToken.applyTo(directory, group());
    output.print(
        Map.of("voters", forced.voters()),
        "The members of this server are now " + forced.voters()
            + ". Start this server first, and then the other named ones." + KEEP_OTHERS_DOWN);
    return 0;
  }

  private String risks(Path directory) throws IOException {
    try (StoppedServer server = StoppedServer.open(directory)) {
      RecoveredLog log = DirectoryCommand.log(server, group());
      checkVoters(log);
      return risks(
          log.configuration(),
          List.of(
              "- The last entry of " + server.id() + " is " + log.lastIndex() + " (term "
                  + LogOutline.termAt(log, log.lastIndex()) + "). If another remaining server has a"
                  + " last entry with a later term, or with the same term and a higher index, use"
                  + " that server instead. \"quorate log info\" shows it.",
              "- Run this command on one server only."));
    }
  }

  /** Refuses unknown ids, except in the correction of a list that has just left members out. */
  private void checkVoters(RecoveredLog log) {
    HardState state = log.hardState();
    EntryId last = new EntryId(log.lastIndex(), LogOutline.termAt(log, log.lastIndex()));
    boolean corrects = ForkPoint.isCorrectable(state.fork(), last, state.term(), state.votedFor());
    for (NodeId voter : voters) {
      if (!log.configuration().isMember(voter)) {
        String stranger =
            voter + " is none of the members " + log.configuration().members();
        if (!unchecked && !corrects) {
          throw new UsageException(
              stranger + ", so nothing was changed. Add --unchecked if the id is right");
        }
        output.warn(stranger + ", but becomes a voter.");
      }
    }
  }

  private String risks(ClusterConfiguration now, List<String> further) {
    return risks("instead of " + now.members(), further);
  }

  private String risks(String scope, List<String> further) {
    List<String> risks = new ArrayList<>();
    risks.add("Only " + voters + " will be members, " + scope + ".");
    risks.add("- Writes that only other servers have are lost for good.");
    risks.add("- If a quorum still runs where you cannot reach it, there will be two clusters"
        + " with different data.");
    risks.addAll(further);
    risks.add(
        "- Empty the directories of all servers that are not named before you start them again.");
    return String.join(System.lineSeparator(), risks);
  }
}
