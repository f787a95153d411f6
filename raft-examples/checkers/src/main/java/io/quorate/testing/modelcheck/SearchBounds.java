// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.modelcheck;

import io.quorate.core.api.CoreOptions;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import io.quorate.model.internal.DiskOrigin;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Limits of a search: the initial cluster, and how often each kind of event may happen.
 *
 * @param nodes number of initial voters
 * @param learners number of initial learners
 * @param spares number of further servers, which belong to no cluster at first
 * @param terms highest term; a server in this term does not campaign
 * @param commands number of proposed commands
 * @param reads number of linearizable reads, each on any server
 * @param messages number of messages that a link can hold; further messages are lost
 * @param crashes number of crashes, after which the server restarts at once
 * @param drops number of lost messages
 * @param duplicates number of messages that are delivered and also stay in flight
 * @param heartbeats number of heartbeats
 * @param lateWrites number of writes that do not complete at once
 * @param changes number of requested membership changes
 * @param joint whether changes of one voter are also requested with joint consensus
 * @param preVote whether servers use pre-votes and ignore candidates while they hear a leader
 * @param elected whether the search begins after n1 has won an election and all messages have
 *     arrived. Only n1 and n2 campaign then.
 * @param batch highest number of entries in an AppendEntries
 * @param logs terms of the entries in the initial voters' logs; empty if all logs are empty
 */
public record SearchBounds(
    int nodes,
    int learners,
    int spares,
    int terms,
    int commands,
    int reads,
    int messages,
    int crashes,
    int drops,
    int duplicates,
    int heartbeats,
    int lateWrites,
    int changes,
    boolean joint,
    boolean preVote,
    boolean elected,
    int batch,
    List<List<Long>> logs) {
  /** Disk of each initial member. Only a question from a recorded disk saves the round (Q19). */
  static final long DISK = DiskOrigin.BOOTSTRAP.diskId(DiskOrigin.MIN_DRAWN);

  private static final long MILLISECOND = 1_000_000;
  private static final long ELECTION_TIMEOUT = 10_000 * MILLISECOND;

  /**
   * Highest limit for any kind of event. {@link Budget} also uses it as the mask of a counter of
   * four bits.
   */
  static final int MOST = 15;

  public SearchBounds {
    requireWithin("nodes", nodes, 1, 5);
    requireWithin("learners", learners, 0, 2);
    requireWithin("spares", spares, 0, 2);
    requireWithin("terms", terms, 1, 100);
    requireWithin("messages", messages, 1, 100);
    requireWithin("batch", batch, 1, 64);
    requireWithin("commands", commands, 0, MOST);
    requireWithin("reads", reads, 0, MOST);
    requireWithin("crashes", crashes, 0, MOST);
    requireWithin("drops", drops, 0, MOST);
    requireWithin("duplicates", duplicates, 0, MOST);
    requireWithin("heartbeats", heartbeats, 0, MOST);
    requireWithin("late writes", lateWrites, 0, MOST);
    requireWithin("changes", changes, 0, MOST);
    logs = logs.stream().map(List::copyOf).toList();
    if (logs.size() > nodes) {
      throw new IllegalArgumentException(logs.size() + " logs for " + nodes + " nodes");
    }
  }

  private static void requireWithin(String name, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          name + " is " + value + ", must be " + least + " to " + most);
    }
  }

  /** Returns all servers: first the initial voters, then the learners, then the spares. */
  List<NodeId> servers() {
    List<NodeId> servers = new ArrayList<>();
    for (int i = 1; i <= members() + spares; i++) {
      servers.add(NodeId.of("n" + i));
    }
    return servers;
  }

  /** Returns the number of initial voters and learners. */
  int members() {
    return nodes + learners;
  }

  /** Returns the initial configuration. */
  ClusterConfiguration configuration() {
    List<NodeId> members = servers().subList(0, members());
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    members.forEach(member -> details.put(member, Member.UNKNOWN.withDiskId(DISK)));
    return new ClusterConfiguration(
            members.subList(0, nodes), List.of(), members.subList(nodes, members()), List.of())
        .withDetails(details);
  }

  /** Returns the terms of the entries in a server's initial log. */
  List<Long> log(int server) {
    return server < logs.size() ? logs.get(server) : List.of();
  }

  /** Returns the initial term of all voters. */
  long firstTerm() {
    return logs.stream().flatMap(List::stream).mapToLong(term -> term).max().orElse(0);
  }

  /** Returns the possible membership changes: each member may be removed and each spare added. */
  List<MembershipChange> membershipChanges() {
    List<MembershipChange> asked = new ArrayList<>();
    if (changes > 0) {
      for (NodeId server : servers()) {
        asked.add(change(server, MembershipChange.NONE.withoutCatchingUp().simple()));
        if (joint) {
          asked.add(change(server, MembershipChange.NONE.withoutCatchingUp().joint()));
        }
      }
    }
    return asked;
  }

  private MembershipChange change(NodeId server, MembershipChange change) {
    boolean add = servers().indexOf(server) >= members();
    return add ? change.addVoter(server).priority(server, 0) : change.remove(server);
  }

  /** Returns the options for the cores. Their timeouts never end by themselves. */
  CoreOptions options() {
    return CoreOptions.defaults(ELECTION_TIMEOUT, MILLISECOND).with(options -> {
      options.preVote = preVote;
      options.checkQuorum = false;
      options.electsByTurns = false;
      options.stickiness = preVote;
      options.maxBatchEntries = batch;
      options.maxWriteStall = Long.MAX_VALUE / 4;
      options.maxApplyStall = Long.MAX_VALUE / 4;
    });
  }

  /** Returns the line of a scenario that declares the initial members with the same options. */
  String clusterLine() {
    String onOff = preVote ? "on" : "off";
    List<String> names = servers().stream().map(NodeId::value).toList();
    return "cluster " + String.join(" ", names.subList(0, nodes))
        + (learners == 0 ? "" : " learners=" + String.join(",", names.subList(nodes, members())))
        + " prevote=" + onOff + " stickiness=" + onOff + " checkquorum=off election="
        + ELECTION_TIMEOUT / MILLISECOND + "ms timeout=" + ELECTION_TIMEOUT / MILLISECOND
        + "ms heartbeat=1ms max-batch=" + batch;
  }

  @Override
  public String toString() {
    return nodes + " nodes" + times(learners, "learner") + times(spares, "spare")
        + (elected ? ", n1 elected" : "") + ", terms up to " + terms
        + times(commands, "command") + times(reads, "read")
        + times(changes, joint ? "change (joint too)" : "change")
        + times(crashes, "crash") + times(drops, "drop") + times(duplicates, "duplicate")
        + times(heartbeats, "heartbeat") + times(lateWrites, "late write")
        + ", " + messages + " messages a link" + (preVote ? ", pre-vote and stickiness" : "")
        + (batch < 64 ? ", batches of " + batch : "")
        + (logs.isEmpty() ? "" : ", logs of terms " + logs);
  }

  private static String times(int count, String what) {
    return count == 0 ? "" : ", " + what + " ×" + count;
  }
}
