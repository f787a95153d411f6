// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.cli.console.GroupResults;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Mixin;

/**
 * A change that {@code --all-groups} makes in each group that needs it. One group passes the same
 * checks, as a list of one.
 */
abstract class AllGroupsChange extends MemberChange {
  static final String ASK_STATUS = "Run \"quorate status\", and repeat the command.";

  /**
   * The texts of a change in all groups.
   *
   * @param progress label of the progress bar
   * @param done what has happened to the groups that have changed
   * @param unchanged why the other groups have needed nothing
   * @param next next step after a success
   * @param remedy next step if groups with a leader have failed
   * @param gap what it means that groups may be missing
   */
  record Words(
      String progress, String done, String unchanged, String next, String remedy, String gap) {}

  @Mixin
  final AllGroupsOptions allGroups = new AllGroupsOptions();

  /**
   * Returns whether a group needs the change. Throws a {@link UsageException} if it must not get
   * it.
   */
  abstract boolean isNeeded(ClusterConfiguration members);

  abstract Words words();

  /** Checks the arguments if none of these groups needs the change. */
  void checkUnneeded(List<RaftStatus> groups) {}

  @Override
  final void check(RaftStatus best) {
    if (!isNeeded(best.configuration())) {
      checkUnneeded(List.of(best));
    }
  }

  /** Returns the change for one of all groups. */
  MembershipChange changeOf(ClusterConfiguration members, MembershipChange nothing) {
    return change(nothing);
  }

  /** Warns of what the change would do in all groups. */
  void warn(Overview overview) {}

  List<String> gaps(Overview overview) {
    return MissingGroupReasons.of(overview);
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
    Overview overview = allGroups.isAsked() ? allGroups.among(client) : null;
    return overview == null ? super.run(client) : changeAll(client, overview);
  }

  private int changeAll(RaftClient<Bytes, Bytes> client, Overview overview)
      throws InterruptedException {
    GroupResults groupResults = new GroupResults();
    List<String> gaps = gaps(overview);
    groupResults.addServers(overview, gaps);
    groupResults.addStored(overview);
    Map<GroupId, AllGroupsOptions.Request> affected = new HashMap<>();
    List<RaftStatus> all = new ArrayList<>();
    boolean lacksLeader = false;
    for (Map.Entry<GroupId, List<ServerReport>> group : overview.groups().entrySet()) {
      RaftStatus best = ClusterStatus.best(group.getValue());
      ClusterConfiguration members = best.configuration();
      all.add(best);
      if (isNeeded(members)) {
        affected.put(group.getKey(), ofGroup -> request(ofGroup, none -> changeOf(members, none)));
        lacksLeader |= best.role() != RaftRole.LEADER;
      } else if (members.isEmpty() || best.configurationIndex() > best.commitIndex()) {
        groupResults.onFailed(group.getKey(), "no server that answers knows its committed members");
      } else {
        groupResults.onUnchanged(group.getKey());
      }
    }
    if (affected.isEmpty() && gaps.isEmpty()) {
      checkUnneeded(all);
    }
    warn(overview);
    Words words = words();
    CatchUpDisplay display = display(client, null);
    try (display) {
      allGroups.send(client, overview, affected, groupResults, words.progress);
    }
    String remedy = lacksLeader
        ? "Some groups had no leader, and a change needs a quorum. Run \"quorate status\". If the"
            + " majority is lost for good, see \"Quorum loss\" in the manual."
        : words.remedy;
    return groupResults.print(
        output,
        Map.of(),
        words.done,
        words.unchanged,
        groupResults.isSuccess()
            ? words.next
            : groupResults.hasFailedGroups() ? remedy : words.gap);
  }

  /** Refuses an id that is a member of none of these groups. */
  final void requireMember(List<RaftStatus> groups, NodeId id) {
    if (!allGroups.isAsked()) {
      MemberChecks.requireMember(groups.get(0), id);
    } else if (groups.stream().noneMatch(best -> best.configuration().isMember(id))) {
      throw new UsageException(id + " is a member of no group, so nothing was changed");
    }
  }

  static String checkThatItRuns(NodeId server) {
    return "Check that " + server + " runs these groups. " + ASK_STATUS;
  }
}
