// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import io.quorate.text.UserInput;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The membership of a cluster: its voters and learners.
 *
 * <p>While several voters change at once, the cluster uses joint consensus (§4.3). The
 * configuration is then joint: it has incoming and outgoing voters, and elections and commits need
 * a majority of each. Learners are non-voting members that receive the log.
 *
 * <p>All lists are sorted and contain no server twice.
 *
 * @param voters voters, or the incoming voters of a joint configuration
 * @param outgoingVoters outgoing voters of a joint configuration, otherwise empty
 * @param learners non-voting members
 * @param nextLearners outgoing voters that become learners at the end of the change
 * @param autoLeave whether the leader ends a joint configuration by itself as soon as it is
 *     committed; always true for other configurations
 * @param details addresses, disks and priorities of the members, as far as they are known
 * @param cluster number of the cluster, {@link ClusterNumber#UNKNOWN} until a leader has drawn it.
 *     The number is valid once an entry with it is committed.
 * @param version version of the commands that follow in the log, at least 1. It never falls.
 */
public record ClusterConfiguration(
    List<NodeId> voters,
    List<NodeId> outgoingVoters,
    List<NodeId> learners,
    List<NodeId> nextLearners,
    boolean autoLeave,
    NavigableMap<NodeId, Member> details,
    ClusterNumber cluster,
    int version) {
  /** The configuration of a server that does not belong to a cluster yet. */
  public static final ClusterConfiguration EMPTY =
      new ClusterConfiguration(List.of(), List.of(), List.of(), List.of());

  /** Largest number of members, including outgoing voters and learners. */
  public static final int MAX_MEMBERS = 1_000;

  public ClusterConfiguration {
    voters = List.copyOf(new TreeSet<>(voters));
    outgoingVoters = List.copyOf(new TreeSet<>(outgoingVoters));
    learners = List.copyOf(new TreeSet<>(learners));
    nextLearners = List.copyOf(new TreeSet<>(nextLearners));
    int members = union(voters, outgoingVoters, learners).size();
    if (members > MAX_MEMBERS) {
      throw new IllegalArgumentException(
          "a configuration with " + members + " members, but " + MAX_MEMBERS + " is the limit");
    }
    for (NodeId learner : learners) {
      if (voters.contains(learner) || outgoingVoters.contains(learner)) {
        throw new IllegalArgumentException(learner + " is both a voter and a learner");
      }
    }
    for (NodeId next : nextLearners) {
      if (!outgoingVoters.contains(next) || voters.contains(next)) {
        throw new IllegalArgumentException(next
            + " cannot become a learner: it must be an outgoing voter, and not an incoming one");
      }
    }
    if (voters.isEmpty() && !outgoingVoters.isEmpty()) {
      throw new IllegalArgumentException("a joint configuration needs incoming voters");
    }
    if (version < 1) {
      throw new IllegalArgumentException("version " + version + " must be positive");
    }
    autoLeave = autoLeave || outgoingVoters.isEmpty();
    NavigableMap<NodeId, Member> known = new TreeMap<>(details);
    known.values().removeIf(Member.UNKNOWN::equals);
    for (NodeId node : known.keySet()) {
      if (!voters.contains(node) && !outgoingVoters.contains(node) && !learners.contains(node)) {
        throw new IllegalArgumentException(
            "the configuration has details about " + node + ", which is not a member");
      }
    }
    details = Collections.unmodifiableNavigableMap(known);
  }

  /** Creates a configuration without details about its members. */
  public ClusterConfiguration(
      List<NodeId> voters,
      List<NodeId> outgoingVoters,
      List<NodeId> learners,
      List<NodeId> nextLearners) {
    this(
        voters,
        outgoingVoters,
        learners,
        nextLearners,
        true,
        new TreeMap<>(),
        ClusterNumber.UNKNOWN,
        1);
  }

  /** Returns a configuration with these voters and no learners. */
  public static ClusterConfiguration ofVoters(Collection<NodeId> voters) {
    return new ClusterConfiguration(List.copyOf(voters), List.of(), List.of(), List.of());
  }

  /** Returns a configuration with these voters, their addresses, and no learners. */
  public static ClusterConfiguration ofVoters(Map<NodeId, String> addresses) {
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    addresses.forEach((node, address) -> details.put(node, Member.at(UserInput.strip(address))));
    return ofVoters(addresses.keySet()).withDetails(details);
  }

  /** Returns this configuration with other details about its members. */
  public ClusterConfiguration withDetails(NavigableMap<NodeId, Member> others) {
    return new ClusterConfiguration(
        voters, outgoingVoters, learners, nextLearners, autoLeave, others, cluster, version);
  }

  /** Returns this configuration with another number of the cluster. */
  public ClusterConfiguration withCluster(ClusterNumber other) {
    return new ClusterConfiguration(
        voters, outgoingVoters, learners, nextLearners, autoLeave, details, other, version);
  }

  /** Returns this configuration with another version of the commands. */
  public ClusterConfiguration withVersion(int other) {
    return new ClusterConfiguration(
        voters, outgoingVoters, learners, nextLearners, autoLeave, details, cluster, other);
  }

  /**
   * Returns this configuration with what a server has announced. Returns an equal configuration if
   * the server is no member, or if the configuration needs no change.
   */
  public ClusterConfiguration with(NodeId node, Announcement announced) {
    Member now = member(node);
    Member next = now.with(announced);
    // Most applications have only the first version, and should not need an entry for that.
    Member known = version == 1 && now.version() == 0 ? now.withVersion(1) : now;
    if (!isMember(node) || next.equals(known)) {
      return this;
    }
    NavigableMap<NodeId, Member> others = new TreeMap<>(details);
    others.put(node, next);
    return withDetails(others);
  }

  /**
   * Returns whether both configurations have the same members with the same votes, addresses and
   * priorities. Everything else does not matter.
   */
  public boolean hasSameMembers(ClusterConfiguration other) {
    return onlyMembers().equals(other.onlyMembers());
  }

  private ClusterConfiguration onlyMembers() {
    NavigableMap<NodeId, Member> members = new TreeMap<>(details);
    members.replaceAll((node, member) -> new Member(member.address(), 0, member.priority()));
    return withDetails(members).withCluster(ClusterNumber.UNKNOWN).withVersion(1);
  }

  /** Returns the details about a member, or {@link Member#UNKNOWN} if there are none. */
  public Member member(NodeId node) {
    return details.getOrDefault(node, Member.UNKNOWN);
  }

  /**
   * Returns whether votes and acknowledgements from this disk may count for this server. They do
   * not count if the server became a member on another disk. A learner can have any disk until its
   * disk is known.
   *
   * @param diskId id of the disk, or 0 if it is not known
   */
  public boolean acceptsDisk(NodeId node, long diskId) {
    Member member = member(node);
    return diskId == 0 || member.mayBeOn(diskId) || !(member.isDiskKnown() || isVoter(node));
  }

  /** Returns whether elections and commits need two majorities. */
  public boolean isJoint() {
    return !outgoingVoters.isEmpty();
  }

  /** Returns whether this server is an incoming or outgoing voter. */
  public boolean isVoter(NodeId node) {
    return voters.contains(node) || outgoingVoters.contains(node);
  }

  /** Returns whether this server is a voter or a learner. */
  public boolean isMember(NodeId node) {
    return isVoter(node) || learners.contains(node);
  }

  /** Returns whether there are no members. */
  public boolean isEmpty() {
    return voters.isEmpty() && learners.isEmpty();
  }

  /** Returns the incoming and outgoing voters, sorted. */
  public List<NodeId> allVoters() {
    return isJoint() ? List.copyOf(union(voters, outgoingVoters, List.of())) : voters;
  }

  /** Returns all members, sorted. */
  public List<NodeId> members() {
    return outgoingVoters.isEmpty() && learners.isEmpty()
        ? voters
        : List.copyOf(union(voters, outgoingVoters, learners));
  }

  private static TreeSet<NodeId> union(List<NodeId> one, List<NodeId> two, List<NodeId> three) {
    TreeSet<NodeId> all = new TreeSet<>(one);
    all.addAll(two);
    all.addAll(three);
    return all;
  }

  /** Returns the payload of a log entry with this configuration. */
  public Bytes toBytes() {
    return ConfigurationFormat.write(this);
  }

  /**
   * Returns the configuration in the payload of a log entry.
   *
   * @throws IllegalArgumentException if the bytes are not a configuration, or have an unknown
   *     format
   */
  public static ClusterConfiguration fromBytes(Bytes bytes) {
    return ConfigurationFormat.read(bytes);
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("voters=").append(join(voters));
    append(text, " outgoing=", outgoingVoters);
    append(text, " learners=", learners);
    append(text, " next-learners=", nextLearners);
    append(
        text,
        " witnesses=",
        members().stream().filter(node -> member(node).isWitness()).toList());
    if (version > 1) {
      text.append(" version=").append(version);
    }
    return text.toString();
  }

  private static void append(StringBuilder text, String name, List<NodeId> nodes) {
    if (!nodes.isEmpty()) {
      text.append(name).append(join(nodes));
    }
  }

  private static String join(List<NodeId> nodes) {
    return nodes.stream().map(NodeId::value).collect(Collectors.joining(","));
  }
}
