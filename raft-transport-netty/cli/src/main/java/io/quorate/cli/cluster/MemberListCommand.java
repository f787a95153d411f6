// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.cluster;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.console.Output;
import io.quorate.cli.console.Table;
import io.quorate.cli.status.ClusterStatus;
import io.quorate.concurrent.Waits;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.tool.ToolClient;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** The command {@code member list}. */
@Command(name = "list", description = "Shows the members.")
final class MemberListCommand extends ClusterCommand {
  /** A member, as one or several groups have it. */
  private record Seat(NodeId id, String address, boolean votes) {
    static Seat of(ClusterConfiguration members, NodeId id) {
      return new Seat(id, members.member(id).address(), members.isVoter(id));
    }

    /** Adds a row with a last cell to the table, and returns the JSON with a last key. */
    Map<String, ?> addTo(Table table, Object cell, String key, Object value) {
      table.add(id, address, votes ? "yes" : "no (learner)", cell);
      return Map.of("id", id, "address", address, "votes", votes, key, value);
    }
  }

  @Override
  boolean takesAllGroups() {
    return true;
  }

  @Override
  public int run(RaftClient<Bytes, Bytes> client) {
    if (!isGroupNamed() && Waits.join(ToolClient.of(client).hasOtherGroups())) {
      Overview overview = overview(client, null);
      if (!overview.known().contains(GroupId.FIRST)) {
        printAll(overview);
        return 0;
      }
    }
    print(best(client).configuration(), output);
    return 0;
  }

  static void print(ClusterConfiguration members, Output output) {
    Table table = new Table("SERVER", "ADDRESS", "VOTES", "ATTRIBUTES");
    List<Map<String, ?>> list = new ArrayList<>();
    for (NodeId id : members.members()) {
      var attributes = members.member(id).attributes();
      list.add(Seat.of(members, id).addTo(table, attributes, "attributes", attributes));
    }
    output.print(Map.of("members", list), table.toString());
  }

  private void printAll(Overview overview) {
    Map<Seat, List<GroupId>> seats = new TreeMap<>(
        Comparator.comparing(Seat::id).thenComparing(Seat::address).thenComparing(Seat::votes));
    overview.groups().forEach((group, reports) -> {
      ClusterConfiguration members = ClusterStatus.best(reports).configuration();
      for (NodeId id : members.members()) {
        seats.computeIfAbsent(Seat.of(members, id), _ -> new ArrayList<>()).add(group);
      }
    });
    Table table = new Table("SERVER", "ADDRESS", "VOTES", "IN");
    List<Map<String, ?>> list = new ArrayList<>();
    seats.forEach((seat, in) ->
        list.add(seat.addTo(table, GroupFormat.describe(in), "groups", GroupFormat.numbers(in))));
    output.print(Map.of("members", list), table.toString());
  }
}
