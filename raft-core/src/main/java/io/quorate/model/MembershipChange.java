// SPDX-License-Identifier: Apache-2.0
package io.quorate.model;

import static java.util.Objects.requireNonNull;

import io.quorate.text.UserInput;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A membership change, or reconfiguration, of a cluster (§4). It takes effect atomically.
 *
 * <pre>{@code
 * node.change(change -> change.addVoter(n4, "10.0.0.4:7100").remove(n2));
 * }</pre>
 *
 * <p>Each method returns a new change. It is no error to add a server that is already a member, or
 * to remove one that is not.
 *
 * @param steps servers to add or remove, and servers that get or lose their vote
 * @param addresses new addresses of members
 * @param priorities new priorities of members
 * @param procedure how the leader carries out the change
 * @param version new version of the commands, or 0 to keep the present one
 */
public record MembershipChange(
    List<Step> steps,
    NavigableMap<NodeId, String> addresses,
    NavigableMap<NodeId, Integer> priorities,
    Procedure procedure,
    int version) {

  /** The empty change. Call its methods to describe another one. */
  public static final MembershipChange NONE = new MembershipChange(
      List.of(),
      Collections.emptyNavigableMap(),
      Collections.emptyNavigableMap(),
      new Procedure(Form.AUTO, false, true, null),
      0);

  /** A change that concerns one server. */
  public record Step(Kind kind, NodeId node) {
    public Step {
      requireNonNull(kind, "kind");
      requireNonNull(node, "node");
    }
  }

  /** The kind of a {@link Step}. */
  public enum Kind {
    ADD_VOTER("add voter"),
    ADD_LEARNER("add learner"),
    PROMOTE("promote"),
    DEMOTE("demote"),
    REMOVE("remove");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  /** The way from one configuration to the next. */
  public enum Form {
    /** A single-server change if at most one voter changes (§4.1), otherwise joint consensus. */
    AUTO,
    /** A single-server change. The leader refuses the change if more than one voter changes. */
    SIMPLE,
    /** Joint consensus (§4.3). */
    JOINT,
    /** The end of a joint configuration that {@link #stayJoint} has kept. */
    LEAVE
  }

  /**
   * The way in which the leader carries out a change.
   *
   * @param form way from the present configuration to the next one
   * @param staysJoint whether a joint configuration remains until {@link #leaveJoint}
   * @param catchesUp whether new voters first receive the log as learners (§4.2.1)
   * @param expected configuration that the cluster must still have, or null for any
   */
  public record Procedure(
      Form form,
      boolean staysJoint,
      boolean catchesUp,
      @Nullable ClusterConfiguration expected) {
    public Procedure {
      requireNonNull(form, "form");
    }
  }

  /**
   * Creates a change. Call the methods of {@link #NONE} instead.
   *
   * @throws IllegalArgumentException if {@link Member} does not accept an address or a priority
   */
  public MembershipChange {
    addresses.values().forEach(Member::at);
    priorities.values().forEach(Member.UNKNOWN::withPriority);
    requireNonNull(procedure, "procedure");
    if (version < 0) {
      throw new IllegalArgumentException("version " + version + " is negative");
    }
    steps = List.copyOf(steps);
    addresses = Collections.unmodifiableNavigableMap(new TreeMap<>(addresses));
    priorities = Collections.unmodifiableNavigableMap(new TreeMap<>(priorities));
  }

  /**
   * Adds a voter. The new server first receives the log as a learner, and gets its vote once it has
   * caught up.
   *
   * <p>The transport must know the address of the server. Otherwise, use {@link #addVoter(NodeId,
   * String)}.
   */
  public MembershipChange addVoter(NodeId node) {
    return with(Kind.ADD_VOTER, node);
  }

  /** Adds a voter with this address; see {@link #addVoter(NodeId)}. */
  public MembershipChange addVoter(NodeId node, String address) {
    return addVoter(node).address(node, address);
  }

  /** Adds a learner: a non-voting member that receives the log. */
  public MembershipChange addLearner(NodeId node) {
    return with(Kind.ADD_LEARNER, node);
  }

  /** Adds a learner with this address. */
  public MembershipChange addLearner(NodeId node, String address) {
    return addLearner(node).address(node, address);
  }

  /** Promotes a learner to a voter, once it has caught up. */
  public MembershipChange promote(NodeId node) {
    return with(Kind.PROMOTE, node);
  }

  /** Demotes a voter to a learner. */
  public MembershipChange demote(NodeId node) {
    return with(Kind.DEMOTE, node);
  }

  /** Removes a voter or a learner from the cluster. */
  public MembershipChange remove(NodeId node) {
    return with(Kind.REMOVE, node);
  }

  /**
   * Sets the address of a member.
   *
   * @throws IllegalArgumentException if {@link Member} does not accept the address
   */
  public MembershipChange address(NodeId node, String address) {
    return new MembershipChange(
        steps,
        with(addresses, node, UserInput.strip(requireNonNull(address, "address"))),
        priorities,
        procedure,
        version);
  }

  /**
   * Sets the priority of a member. Voters with a higher priority are more likely to lead; see
   * {@link Member#priority}.
   *
   * @throws IllegalArgumentException if the priority is negative
   */
  public MembershipChange priority(NodeId node, int priority) {
    return new MembershipChange(
        steps, addresses, with(priorities, node, priority), procedure, version);
  }

  /**
   * Raises the version of the commands. The state machines see it in each later entry, all from the
   * same one on. The leader refuses this until every member has announced that it supports the
   * version, also those that are down. The version never falls again, so no older release can start
   * afterwards.
   */
  public MembershipChange version(int version) {
    if (version < 1) {
      throw new IllegalArgumentException("version " + version + " must be positive");
    }
    return new MembershipChange(steps, addresses, priorities, procedure, version);
  }

  /** Uses joint consensus, even if only one voter changes. */
  public MembershipChange joint() {
    return with(Form.JOINT);
  }

  /** Makes the change fail if more than one voter changes. */
  public MembershipChange simple() {
    return with(Form.SIMPLE);
  }

  /** Keeps a joint configuration until {@link #leaveJoint} ends it. */
  public MembershipChange stayJoint() {
    return with(new Procedure(procedure.form, true, procedure.catchesUp, procedure.expected));
  }

  /** Ends a joint configuration that {@link #stayJoint} has kept. */
  public MembershipChange leaveJoint() {
    return with(Form.LEAVE);
  }

  /**
   * Gives new voters their vote as soon as they have answered once. Commits may then have to wait
   * until these voters have received the log.
   */
  public MembershipChange withoutCatchingUp() {
    return with(new Procedure(procedure.form, procedure.staysJoint, false, procedure.expected));
  }

  /**
   * Makes the change fail if the members have changed since this configuration. Use it if you have
   * decided on the change with the help of {@code RaftStatus.configuration}.
   *
   * <p>To cancel another change, remove its new server with a configuration in which that server is
   * still a learner. A removal that comes too late then fails.
   */
  public MembershipChange ifConfigurationIs(ClusterConfiguration configuration) {
    return with(new Procedure(
        procedure.form,
        procedure.staysJoint,
        procedure.catchesUp,
        requireNonNull(configuration, "configuration")));
  }

  /** Returns the servers that a step of this kind names. */
  public List<NodeId> nodes(Kind kind) {
    return steps.stream().filter(step -> step.kind == kind).map(Step::node).toList();
  }

  private MembershipChange with(Kind kind, NodeId node) {
    List<Step> more = new ArrayList<>(steps);
    more.add(new Step(kind, node));
    return new MembershipChange(more, addresses, priorities, procedure, version);
  }

  private MembershipChange with(Form form) {
    return with(new Procedure(form, procedure.staysJoint, procedure.catchesUp, procedure.expected));
  }

  private MembershipChange with(Procedure other) {
    return new MembershipChange(steps, addresses, priorities, other, version);
  }

  private static <T> NavigableMap<NodeId, T> with(
      NavigableMap<NodeId, T> values, NodeId node, T value) {
    NavigableMap<NodeId, T> more = new TreeMap<>(values);
    more.put(requireNonNull(node, "node"), value);
    return more;
  }

  @Override
  public String toString() {
    List<String> words = new ArrayList<>();
    for (Step step : steps) {
      words.add(step.kind.words + " " + step.node);
    }
    addresses.keySet().forEach(node -> words.add("address of " + node));
    priorities.keySet().forEach(node -> words.add("priority of " + node));
    if (procedure.form == Form.LEAVE) {
      words.add("leave the joint configuration");
    }
    if (version > 0) {
      words.add("use version " + version + " of the commands");
    }
    return words.isEmpty() ? "nothing" : String.join(", ", words);
  }
}
