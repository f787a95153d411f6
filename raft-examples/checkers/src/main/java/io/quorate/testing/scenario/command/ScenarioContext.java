// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.command;

import io.quorate.model.NodeId;
import io.quorate.testing.scenario.cluster.Cluster;
import io.quorate.testing.scenario.cluster.Deliveries;
import io.quorate.testing.scenario.cluster.Driver;
import io.quorate.testing.scenario.cluster.Link;
import io.quorate.testing.scenario.cluster.NoLeaderFailure;
import io.quorate.testing.scenario.cluster.Node;
import io.quorate.testing.scenario.cluster.NodeClient;
import io.quorate.testing.scenario.cluster.NodeSetup;
import io.quorate.testing.scenario.cluster.ScenarioFailure;
import io.quorate.testing.scenario.cluster.TimeFlow;
import io.quorate.testing.scenario.safety.ForkSafety;
import io.quorate.testing.scenario.syntax.LinkRef;
import io.quorate.testing.scenario.syntax.NodeRef;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The state of a running scenario: its current cluster, the means to move it, and the standing
 * expectations.
 */
public final class ScenarioContext {
  /** The objects that each {@code cluster} command creates anew. */
  private record Play(
      Cluster cluster,
      Driver driver,
      NodeClient client,
      Deliveries deliveries,
      TimeFlow time,
      BiConsumer<NodeSetup, String> options) {}

  private final boolean late;
  private final List<StandingExpectation> standing = new ArrayList<>();
  private @Nullable Play play;
  private @Nullable String refusal;

  /**
   * Creates the state for a new run.
   *
   * @param late whether disks and state machines complete their work late
   */
  public ScenarioContext(boolean late) {
    this.late = late;
  }

  /**
   * Replaces the cluster with an empty one.
   *
   * @param options sets the options of a declared node, given its name
   */
  void begin(BiConsumer<NodeSetup, String> options) {
    standing.clear();
    refusal = null;
    Cluster cluster = new Cluster();
    Driver driver = new Driver(cluster, new ForkSafety(cluster), late, this::checkStanding);
    Deliveries deliveries = new Deliveries(cluster, driver);
    TimeFlow time = new TimeFlow(cluster, driver, deliveries);
    play = new Play(cluster, driver, new NodeClient(driver), deliveries, time, options);
  }

  private Play play() {
    if (play == null) {
      throw new ScenarioFailure("no cluster is declared yet");
    }
    return play;
  }

  /** Returns the declared cluster, whose nodes may not have started. */
  Cluster declared() {
    return play().cluster();
  }

  /** Declares a node. */
  Node declare(NodeId id) {
    Node node = declared().declare(id);
    play().options().accept(node.setup(), id.value());
    return node;
  }

  /** Returns the cluster after starting all declared nodes. */
  public Cluster cluster() {
    for (Node node : declared().real()) {
      if (!node.isCreated()) {
        driver().start(node);
      }
    }
    return declared();
  }

  Driver driver() {
    return play().driver();
  }

  NodeClient client() {
    return play().client();
  }

  Deliveries deliveries() {
    return play().deliveries();
  }

  TimeFlow time() {
    return play().time();
  }

  /** Returns the node that the reference names. Fails for a ghost. */
  Node node(NodeRef ref) {
    Node node = cluster().node(id(ref));
    if (node.isGhost()) {
      throw new ScenarioFailure(node + " is a ghost, which has no core");
    }
    return node;
  }

  /** Returns the id of the node that the reference names. */
  NodeId id(NodeRef ref) {
    if (!ref.isLeader()) {
      return NodeId.of(ref.name());
    }
    Node leader = cluster().leader();
    if (leader == null) {
      throw new NoLeaderFailure();
    }
    return leader.id();
  }

  /** Returns the nodes that the reference names. */
  List<Node> nodes(NodeSelection refs) {
    cluster();
    return refs.isAll()
        ? declared().real()
        : refs.names().stream().map(this::node).toList();
  }

  /** Returns the links that the reference names. */
  Link link(LinkRef ref) {
    return new Link(end(ref.from()), end(ref.to()));
  }

  private @Nullable NodeId end(@Nullable NodeRef ref) {
    return ref == null ? null : cluster().node(id(ref)).id();
  }

  /** Checks an expectation now and after every later step. */
  void addStanding(StandingExpectation expectation) {
    standing.add(expectation);
    expectation.check(this);
  }

  /** Removes all standing expectations. */
  void clearStanding() {
    standing.clear();
  }

  private void checkStanding() {
    for (StandingExpectation expectation : standing) {
      expectation.check(this);
    }
  }

  /** Records why a node refused the last command. Null means that no node refused it. */
  void refused(@Nullable String message) {
    refusal = message;
  }

  /** Returns why a node refused the last command, or null. */
  @Nullable
  String refusal() {
    return refusal;
  }

  /** Completes late work at the end of a command. */
  public void endCommand() {
    if (play != null) {
      play.driver().endCommand();
    }
  }

  /** Describes the state of each node, one line per node. */
  public List<String> describe() {
    return play == null
        ? List.of()
        : play.cluster().all().stream().map(Node::describe).toList();
  }
}
