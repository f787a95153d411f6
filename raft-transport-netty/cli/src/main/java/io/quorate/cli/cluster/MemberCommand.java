// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.RaftStatus;
import io.quorate.cli.console.ArgumentConverters;
import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.UsageException;
import io.quorate.cli.status.ChangeSummary;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.cli.status.MissingGroupReasons;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code member …}. */
@Command(
    name = "member",
    description = "Shows and changes the membership of a cluster.",
    subcommands = {
      MemberListCommand.class,
      MemberCommand.Add.class,
      MemberCommand.Remove.class,
      MemberCommand.Replace.class,
      MemberCommand.Promote.class,
      MemberCommand.Demote.class,
      MemberCommand.Address.class,
      MemberCommand.Priority.class
    })
public final class MemberCommand {
  private MemberCommand() {}

  /** A change of one member. */
  abstract static class ChangeOfServer extends MemberChange {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the server.")
    NodeId server;
  }

  @Command(
      name = "add",
      description = "Adds a running server. It catches up as a learner, and then becomes a voter.")
  static final class Add extends AllGroupsChange {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the new server.")
    private NodeId server;

    @Parameters(
        index = "1",
        paramLabel = "HOST:PORT",
        converter = ArgumentConverters.Address.class,
        description = "Address of the new server.")
    private String address;

    @Option(names = "--learner", description = "Add the server as a learner (non-voting member).")
    private boolean learner;

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      MemberChecks.requireFree(members, server, address, server);
      if (learner && members.isVoter(server)) {
        throw new UsageException(
            server + " is a voter. \"quorate member demote\" makes it a learner");
      }
      return !MemberChecks.isAt(members, server, address) || !(learner || members.isVoter(server));
    }

    @Override
    Words words() {
      return new Words(
          "Adding " + server,
          "Added " + server,
          "Already with " + server,
          "Update the seeds.",
          checkThatItRuns(server),
          "Other groups may still lack " + server + ".");
    }

    @Override
    MembershipChange change(MembershipChange nothing) {
      return learner ? nothing.addLearner(server, address) : nothing.addVoter(server, address);
    }
  }

  @Command(
      name = "remove",
      description = "Removes a server, or cancels the change that adds it. Stop it afterwards.")
  static final class Remove extends AllGroupsChange {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the server.")
    private NodeId server;

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      return members.isMember(server);
    }

    @Override
    void checkUnneeded(List<RaftStatus> groups) {
      requireMember(groups, server);
    }

    @Override
    List<String> gaps(Overview overview) {
      return MissingGroupReasons.without(server, overview, output::warn);
    }

    @Override
    void warn(Overview overview) {
      List<GroupId> complete = overview.groups().entrySet().stream()
          .filter(group -> ClusterStatus.best(group.getValue()).configuration().isVoter(server))
          .map(Map.Entry::getKey)
          .toList();
      if (!complete.isEmpty()
          && ChangeSummary.of(overview).stream()
              .anyMatch(change -> change.joiners().contains(server))) {
        output.warn(server + " votes already in " + GroupFormat.describe(complete)
            + ", so there this command removes a voter, and cancels nothing."
            + " If it has replaced a server, add that server again.");
      }
    }

    @Override
    Words words() {
      return new Words(
          "Removing " + server,
          "Removed " + server,
          "Already without " + server,
          "Stop " + server + ", and update the seeds.",
          ASK_STATUS,
          server + " may still be a member of other groups.");
    }

    @Override
    MembershipChange change(MembershipChange nothing) {
      return nothing.remove(server);
    }
  }

  @Command(
      name = "replace",
      description = "Replaces a server by a new one atomically, with joint consensus.")
  static final class Replace extends AllGroupsChange {
    @Parameters(index = "0", paramLabel = "OLD", description = "Id of the old server.")
    private NodeId old;

    @Parameters(index = "1", paramLabel = "NEW", description = "Id of the new server.")
    private NodeId server;

    @Parameters(
        index = "2",
        paramLabel = "HOST:PORT",
        converter = ArgumentConverters.Address.class,
        description = "Address of the new server.")
    private String address;

    @Override
    MembershipChange change(MembershipChange nothing) {
      return nothing.addVoter(server, address).remove(old);
    }

    @Override
    public int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
      if (old.equals(server)) {
        throw new UsageException("OLD and NEW are both " + old
            + ". To keep the id, start the new machine with an empty directory");
      }
      return super.run(client);
    }

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      // Among all groups, one without the old server needs no change, whatever the new one is
      // there.
      if (members.isMember(old) || !allGroups.isAsked()) {
        MemberChecks.requireFree(members, server, address, old);
      }
      return members.isMember(old);
    }

    @Override
    void checkUnneeded(List<RaftStatus> groups) {
      if (groups.stream()
          .anyMatch(best -> MemberChecks.votesAt(best.configuration(), server, address))) {
        // An interrupted run may have done everything, so its repetition must succeed.
        output.warn(
            old + " is no member, and " + server + " is a voter already, so nothing changes.");
      } else {
        requireMember(groups, old);
      }
    }

    @Override
    List<String> gaps(Overview overview) {
      return MissingGroupReasons.without(old, overview, output::warn);
    }

    @Override
    Words words() {
      return new Words(
          "Replacing " + old,
          server + " has replaced " + old,
          "Already without " + old,
          "Keep " + old + " stopped, and update the seeds.",
          checkThatItRuns(server),
          old + " may still be a member of other groups.");
    }

    /** Replaces a learner by a learner. */
    @Override
    MembershipChange changeOf(ClusterConfiguration members, MembershipChange nothing) {
      boolean votes = members.isVoter(old) || members.member(old).diskId() == Member.RETURNING;
      return votes || members.isVoter(server)
          ? change(nothing)
          : nothing.addLearner(server, address).remove(old);
    }
  }

  @Command(name = "promote", description = "Promotes a learner to a voter.")
  static final class Promote extends ChangeOfServer {
    @Override
    MembershipChange change(MembershipChange nothing) {
      return nothing.promote(server);
    }
  }

  @Command(name = "demote", description = "Demotes a voter to a learner.")
  static final class Demote extends ChangeOfServer {
    @Override
    MembershipChange change(MembershipChange nothing) {
      return nothing.demote(server);
    }
  }

  @Command(name = "address", description = "Corrects the address of a member.")
  static final class Address extends AllGroupsChange {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the server.")
    private NodeId server;

    @Parameters(
        index = "1",
        paramLabel = "HOST:PORT",
        converter = ArgumentConverters.Address.class,
        description = "New address of the server.")
    private String address;

    @Override
    MembershipChange change(MembershipChange nothing) {
      return nothing.address(server, address);
    }

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      return members.isMember(server) && !MemberChecks.isAt(members, server, address);
    }

    @Override
    void checkUnneeded(List<RaftStatus> groups) {
      // In a single group the cluster refuses a stranger, and scripts rely on that exit code.
      if (allGroups.isAsked()) {
        requireMember(groups, server);
      }
    }

    @Override
    Words words() {
      return new Words(
          "Moving " + server,
          server + " is now at " + address,
          "Needed no change",
          "Update the seeds.",
          ASK_STATUS,
          "Other groups may still have the old address.");
    }
  }

  @Command(name = "priority", description = "Sets the priority of a member in elections.")
  static final class Priority extends AllGroupsChange {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the server.")
    private NodeId server;

    @Parameters(
        index = "1",
        paramLabel = "N",
        description = "New priority. The highest one usually wins, and all members begin with 0.")
    private int priority;

    @Override
    MembershipChange change(MembershipChange nothing) {
      return ArgumentConverters.checked("N", () -> nothing.priority(server, priority));
    }

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      var _ = change(MembershipChange.NONE); // A wrong number is no failure of each group.
      return members.isMember(server) && members.member(server).priority() != priority;
    }

    @Override
    void checkUnneeded(List<RaftStatus> groups) {
      // In a single group the cluster refuses a stranger, and scripts rely on that exit code.
      if (allGroups.isAsked()) {
        requireMember(groups, server);
      }
    }

    @Override
    Words words() {
      return new Words(
          "Setting the priority of " + server,
          server + " has priority " + priority,
          "Needed no change",
          "The leaders stay until you run \"quorate spread --by-priority\".",
          ASK_STATUS,
          "Other groups may still have the old priority.");
    }
  }
}
