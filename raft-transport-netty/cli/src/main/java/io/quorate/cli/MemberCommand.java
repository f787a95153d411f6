// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli;

import io.quorate.RaftStatus;
import io.quorate.ServerReport;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code member …}. */
@Command(
    name = "member",
    description = "Shows and changes the membership of a cluster.",
    subcommands = {
      MemberCommand.ListMembers.class,
      MemberCommand.Add.class,
      MemberCommand.Remove.class,
      MemberCommand.Replace.class,
      MemberCommand.Promote.class,
      MemberCommand.Demote.class,
      MemberCommand.Address.class,
      MemberCommand.Priority.class
    })
final class MemberCommand {
  private MemberCommand() {}

  private static void print(ClusterConfiguration members, Output output) {
    Table table = new Table("SERVER", "ADDRESS", "VOTES", "ATTRIBUTES");
    List<Map<String, ?>> list = new ArrayList<>();
    for (NodeId id : members.members()) {
      Member member = members.member(id);
      boolean votes = members.isVoter(id);
      table.add(id, member.address(), votes ? "yes" : "no (learner)", member.attributes());
      list.add(Map.of(
          "id",
          id,
          "address",
          member.address(),
          "votes",
          votes,
          "attributes",
          member.attributes()));
    }
    output.print(Map.of("members", list), table.toString());
  }

  @Command(name = "list", description = "Shows the members.")
  static final class ListMembers extends ClusterCommand {
    @Override
    int run(RaftClient<Bytes, Bytes> client) {
      if (!isGroupNamed() && Waits.join(client.hasOtherGroups())) {
        Overview overview = overview(client, null);
        if (!overview.known().contains(GroupId.FIRST)) {
          printAll(overview);
          return 0;
        }
      }
      print(best(client).configuration(), output);
      return 0;
    }

    /** A member, as some groups have it. */
    private record Seat(NodeId id, String address, boolean votes) {}

    private void printAll(Overview overview) {
      Map<Seat, List<GroupId>> seats = new TreeMap<>(
          Comparator.comparing(Seat::id).thenComparing(Seat::address).thenComparing(Seat::votes));
      overview.groups().forEach((group, reports) -> {
        ClusterConfiguration members = ClusterStatus.best(reports).configuration();
        for (NodeId id : members.members()) {
          Seat seat = new Seat(id, members.member(id).address(), members.isVoter(id));
          seats.computeIfAbsent(seat, any -> new ArrayList<>()).add(group);
        }
      });
      Table table = new Table("SERVER", "ADDRESS", "VOTES", "IN");
      List<Map<String, ?>> list = new ArrayList<>();
      seats.forEach((seat, groups) -> {
        table.add(
            seat.id, seat.address, seat.votes ? "yes" : "no (learner)", Groups.describe(groups));
        list.add(Map.of(
            "id",
            seat.id,
            "address",
            seat.address,
            "votes",
            seat.votes,
            "groups",
            Groups.numbers(groups)));
      });
      output.print(Map.of("members", list), table.toString());
    }
  }

  /** A command that changes the members, and shows them afterwards. */
  private abstract static class Change extends ClusterCommand {
    @Option(
        names = "--unchecked",
        description = "Make the change even if no quorum of the new voters answers."
            + " The cluster then stops until they run.")
    private boolean unchecked;

    abstract MembershipChange change(MembershipChange nothing);

    /** Throws a {@link Mistake} for arguments that the cluster would accept. */
    void check(RaftStatus best) {}

    @Override
    int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
      check(best(client));
      print(request(client, this::change), output);
      return 0;
    }

    final ClusterConfiguration request(
        RaftClient<Bytes, Bytes> client, UnaryOperator<MembershipChange> change) {
      return Waits.join(unchecked ? client.changeUnchecked(change) : client.change(change));
    }
  }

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
  private record Words(
      String progress, String done, String unchanged, String next, String remedy, String gap) {}

  /** A change that {@code --all-groups} makes in each group that needs it. */
  private abstract static class ChangeOfGroups extends Change {
    static final String ASK_STATUS = "Run \"quorate status\", and repeat the command.";

    @Mixin
    final AllGroups allGroups = new AllGroups();

    /** Returns whether a group needs the change. Throws a {@link Mistake} if it must not get it. */
    abstract boolean isNeeded(ClusterConfiguration members);

    abstract Words words();

    /** Checks the arguments if none of these groups needs the change. */
    void checkUnneeded(List<ClusterConfiguration> groups) {}

    /** Returns the change for one of all groups. */
    MembershipChange changeOf(ClusterConfiguration members, MembershipChange nothing) {
      return change(nothing);
    }

    List<String> gaps(Overview overview) {
      return Gaps.of(overview);
    }

    /** Returns what the servers say about all groups, or null if the command is for one group. */
    @Nullable
    Overview scope(RaftClient<Bytes, Bytes> client) {
      return allGroups.isAsked(this) ? allGroups.among(this, client) : null;
    }

    @Override
    int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
      Overview overview = scope(client);
      return overview == null ? super.run(client) : changeAll(client, overview);
    }

    private int changeAll(RaftClient<Bytes, Bytes> client, Overview overview)
        throws InterruptedException {
      Account account = new Account();
      List<String> gaps = gaps(overview);
      account.addServers(overview, gaps);
      account.addStored(overview);
      Map<GroupId, ClusterConfiguration> affected = new HashMap<>();
      List<ClusterConfiguration> all = new ArrayList<>();
      boolean lacksLeader = false;
      for (Map.Entry<GroupId, List<ServerReport>> group : overview.groups().entrySet()) {
        RaftStatus best = ClusterStatus.best(group.getValue());
        ClusterConfiguration members = best.configuration();
        all.add(members);
        if (isNeeded(members)) {
          affected.put(group.getKey(), members);
          lacksLeader |= best.role() != RaftRole.LEADER;
        } else if (members.isEmpty() || best.configurationIndex() > best.commitIndex()) {
          account.onFailed(group.getKey(), "no server that answers knows its committed members");
        } else {
          account.onUnchanged(group.getKey());
        }
      }
      if (affected.isEmpty() && gaps.isEmpty()) {
        checkUnneeded(all);
      }
      Words words = words();
      allGroups
          .runner(this, 64)
          .run(
              affected.keySet(),
              group -> {
                try (RaftClient<Bytes, Bytes> ofGroup = client.forGroup(group, overview)) {
                  ClusterConfiguration members = Objects.requireNonNull(affected.get(group));
                  var unused = request(ofGroup, nothing -> changeOf(members, nothing));
                }
              },
              account,
              output.progress(words.progress, affected.size()));
      String remedy = lacksLeader
          ? "Some groups had no leader, and a change needs a quorum. Run \"quorate status\". If the"
              + " majority is lost for good, see \"Quorum loss\" in the manual."
          : words.remedy;
      return account.print(
          output,
          Map.of(),
          words.done,
          words.unchanged,
          account.isSuccess() ? words.next : account.hasFailedGroups() ? remedy : words.gap);
    }

    static Mistake inNoGroup(NodeId server) {
      return new Mistake(server + " is a member of no group, so nothing was changed");
    }

    static String checkThatItRuns(NodeId server) {
      return "Check that " + server + " runs these groups. " + ASK_STATUS;
    }
  }

  /** A change of one member. */
  private abstract static class ChangeOfServer extends Change {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the server.")
    NodeId server;
  }

  @Command(
      name = "add",
      description = "Adds a running server. It catches up as a learner, and then becomes a voter.")
  static final class Add extends ChangeOfGroups {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the new server.")
    private NodeId server;

    @Parameters(
        index = "1",
        paramLabel = "HOST:PORT",
        converter = Arguments.Address.class,
        description = "Address of the new server.")
    private String address;

    @Option(names = "--learner", description = "Add the server as a learner (non-voting member).")
    private boolean learner;

    @Override
    void check(RaftStatus best) {
      check(best.configuration());
    }

    private void check(ClusterConfiguration members) {
      MemberChecks.requireFree(members, server, address, server);
      if (learner && members.isVoter(server)) {
        throw new Mistake(server + " is a voter. \"quorate member demote\" makes it a learner");
      }
    }

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      check(members);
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

  @Command(name = "remove", description = "Removes a server. Stop it afterwards.")
  static final class Remove extends ChangeOfGroups {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the server.")
    private NodeId server;

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      return members.isMember(server);
    }

    @Override
    void checkUnneeded(List<ClusterConfiguration> groups) {
      throw inNoGroup(server);
    }

    @Override
    List<String> gaps(Overview overview) {
      return Gaps.without(server, overview, output::warn);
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
    void check(RaftStatus best) {
      MemberChecks.requireMember(best, server);
    }

    @Override
    MembershipChange change(MembershipChange nothing) {
      return nothing.remove(server);
    }
  }

  @Command(
      name = "replace",
      description = "Replaces a server by a new one atomically, with joint consensus.")
  static final class Replace extends ChangeOfGroups {
    @Parameters(index = "0", paramLabel = "OLD", description = "Id of the old server.")
    private NodeId old;

    @Parameters(index = "1", paramLabel = "NEW", description = "Id of the new server.")
    private NodeId server;

    @Parameters(
        index = "2",
        paramLabel = "HOST:PORT",
        converter = Arguments.Address.class,
        description = "Address of the new server.")
    private String address;

    @Override
    MembershipChange change(MembershipChange nothing) {
      return nothing.addVoter(server, address).remove(old);
    }

    @Override
    int run(RaftClient<Bytes, Bytes> client) throws InterruptedException {
      if (old.equals(server)) {
        throw new Mistake("OLD and NEW are both " + old
            + ". To keep the id, start the new machine with an empty directory");
      }
      return super.run(client);
    }

    @Override
    @Nullable
    Overview scope(RaftClient<Bytes, Bytes> client) {
      return allGroups.among(this, client);
    }

    @Override
    void check(RaftStatus best) {
      ClusterConfiguration members = best.configuration();
      MemberChecks.requireFree(members, server, address, old);
      if (!members.isMember(old) && MemberChecks.votesAt(members, server, address)) {
        warnOfRepetition();
      } else {
        MemberChecks.requireMember(best, old);
      }
    }

    /** An interrupted run may have done everything, so its repetition must succeed. */
    private void warnOfRepetition() {
      output.warn(
          old + " is no member, and " + server + " is a voter already, so nothing changes.");
    }

    @Override
    boolean isNeeded(ClusterConfiguration members) {
      if (members.isMember(old)) {
        MemberChecks.requireFree(members, server, address, old);
      }
      return members.isMember(old);
    }

    @Override
    void checkUnneeded(List<ClusterConfiguration> groups) {
      if (groups.stream().noneMatch(members -> MemberChecks.votesAt(members, server, address))) {
        throw inNoGroup(old);
      }
      warnOfRepetition();
    }

    @Override
    List<String> gaps(Overview overview) {
      return Gaps.without(old, overview, output::warn);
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
  static final class Address extends ChangeOfGroups {
    @Parameters(index = "0", paramLabel = "SERVER", description = "Id of the server.")
    private NodeId server;

    @Parameters(
        index = "1",
        paramLabel = "HOST:PORT",
        converter = Arguments.Address.class,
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
    void checkUnneeded(List<ClusterConfiguration> groups) {
      if (groups.stream().noneMatch(members -> members.isMember(server))) {
        throw inNoGroup(server);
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
  static final class Priority extends ChangeOfServer {
    @Parameters(
        index = "1",
        paramLabel = "N",
        description = "New priority. The highest one usually wins, and all members begin with 0.")
    private int priority;

    @Override
    MembershipChange change(MembershipChange nothing) {
      return Arguments.checked("N", () -> nothing.priority(server, priority));
    }
  }
}
