// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The nodes of a scenario, in the order of their declaration, and the network between them. */
public final class Cluster {
  private final Map<NodeId, Node> nodes = new LinkedHashMap<>();
  private final Network network = new Network();
  private final Map<String, TrackedProposal> proposals = new HashMap<>();
  private final Map<String, TrackedRead> reads = new HashMap<>();
  private final NamedSessions sessions = new NamedSessions();
  private @Nullable TrackedChange change;
  private @Nullable TrackedTransfer transfer;
  private final Set<NodeId> mayStop = new HashSet<>();

  /** Declares a node. */
  public Node declare(NodeId id) {
    Node node = new Node(id, nodes.size());
    if (nodes.putIfAbsent(id, node) != null) {
      throw new ScenarioFailure("node " + id + " is declared twice");
    }
    return node;
  }

  /** Makes a node a ghost, which has no core. Declares the node if necessary. */
  public void makeGhost(NodeId id) {
    Node node = nodes.containsKey(id) ? node(id) : declare(id);
    if (node.isCreated()) {
      throw new ScenarioFailure(id + " has started and cannot become a ghost");
    }
    node.becomeGhost();
  }

  /** Returns all declared nodes, including ghosts. */
  public List<Node> all() {
    return List.copyOf(nodes.values());
  }

  /** Returns all declared nodes except ghosts. */
  public List<Node> real() {
    List<Node> real = new ArrayList<>(nodes.values());
    real.removeIf(Node::isGhost);
    return real;
  }

  /** Returns a declared node. Fails if the node is not declared. */
  public Node node(NodeId id) {
    Node node = nodes.get(id);
    if (node == null) {
      throw new ScenarioFailure("no node " + id + " is declared, only " + nodes.keySet());
    }
    return node;
  }

  /** Returns a declared node, or null if the node is not declared. */
  public @Nullable Node find(NodeId id) {
    return nodes.get(id);
  }

  /** Returns the leader of the highest term, or null if no node leads. */
  public @Nullable Node leader() {
    Node leader = null;
    for (Node node : nodes.values()) {
      CoreStatus status = node.status();
      if (status != null
          && status.role() == RaftRole.LEADER
          && (leader == null || status.term() > leader.term())) {
        leader = node;
      }
    }
    return leader;
  }

  public Network network() {
    return network;
  }

  /** Returns the latest proposal of each text. */
  public Map<String, TrackedProposal> proposals() {
    return proposals;
  }

  /** Returns the latest read of each name. */
  public Map<String, TrackedRead> reads() {
    return reads;
  }

  /** Returns the latest membership change, or null if there was none. */
  public @Nullable TrackedChange change() {
    return change;
  }

  /** Sets the latest membership change. */
  public void changing(TrackedChange asked) {
    change = asked;
  }

  /** Returns the latest leadership transfer, or null if there was none. */
  public @Nullable TrackedTransfer transfer() {
    return transfer;
  }

  /** Sets the latest leadership transfer. */
  public void transferring(TrackedTransfer asked) {
    transfer = asked;
  }

  /** Adds what is known about each member to a configuration. */
  public ClusterConfiguration known(ClusterConfiguration configuration) {
    NavigableMap<NodeId, Member> details = new TreeMap<>();
    for (NodeId id : configuration.members()) {
      details.put(id, known(id));
    }
    return configuration.withDetails(details);
  }

  /**
   * Returns the disk and the priority of a member, and whether it is a witness. Nothing is known
   * about a ghost.
   */
  public Member known(NodeId id) {
    Node node = nodes.get(id);
    if (node == null || node.isGhost()) {
      return Member.UNKNOWN;
    }
    NodeConfig config = node.setup().config();
    Member member = new Member("", node.diskId(), config.priority);
    // A real witness is marked only once it has announced itself.
    return config.witness && !config.production ? member.withVersion(Member.EVERY_VERSION) : member;
  }

  public NamedSessions sessions() {
    return sessions;
  }

  /** Allows the core of a node to stop without failing the scenario. */
  public void allowStop(Node node) {
    mayStop.add(node.id());
  }

  boolean mayStop(Node node) {
    return mayStop.contains(node.id());
  }
}
