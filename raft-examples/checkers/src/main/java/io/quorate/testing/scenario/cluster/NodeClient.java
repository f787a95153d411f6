// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.model.EntryId;
import io.quorate.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes the requests that an application or its operator makes to a node. Each method returns why
 * the node refused the request, or null if the node accepted it.
 */
public final class NodeClient {
  private final Driver driver;

  public NodeClient(Driver driver) {
    this.driver = driver;
  }

  /** Proposes commands in one step. */
  public @Nullable String propose(Node node, List<TrackedProposal> proposals) {
    node.requests().add(proposals);
    return request(node, new Input.Proposals(List.copyOf(proposals)));
  }

  /** Requests a linearizable read. */
  public @Nullable String read(Node node, TrackedRead read) {
    node.requests().add(read);
    return request(node, new Input.Reads(List.of(read)));
  }

  /** Requests a membership change. */
  public @Nullable String change(Node node, TrackedChange change) {
    long last = node.log().last().index();
    node.requests().add(change);
    String refusal = request(node, new Input.Change(change));
    node.log().firstConfigurationAfter(last).ifPresent(change::appendedAt);
    return refusal;
  }

  /** Requests a leadership transfer. */
  public @Nullable String transfer(Node node, TrackedTransfer transfer) {
    node.requests().add(transfer);
    return request(node, new Input.Transfer(transfer));
  }

  /** Forces a configuration on a running node. */
  public @Nullable String forceConfiguration(Node node, List<NodeId> voters) {
    RaftCore core = node.core();
    EntryId last = core == null ? EntryId.NONE : core.forkPoint().last();
    return request(node, new Input.Force(new TrackedForce(last, voters)));
  }

  private @Nullable String request(Node node, Input input) {
    node.requests().clearRefusal();
    driver.feedAndSettle(node, input);
    return node.requests().refusal(node);
  }

  /** Takes a snapshot of a node's state machine. */
  public @Nullable String snapshot(Node node) {
    if (!node.isUp() || node.isStopped()) {
      return node + " is " + node.role();
    }
    if (node.appliedIndex() == 0) {
      return node + " has applied nothing yet";
    }
    if (node.stateMetadata() == null) {
      return "the log of " + node + " no longer contains index " + node.appliedIndex();
    }
    driver.takeSnapshot(node);
    return null;
  }

  /** Removes the entries up to an index from a node's log. */
  public @Nullable String compact(Node node, long upTo) {
    if (!node.isUp()) {
      return node + " is down";
    }
    Snapshot newest = node.disk().snapshot();
    if (newest == null || newest.index() < upTo) {
      return "the log of " + node + " cannot begin after index " + upTo
          + ": its newest snapshot is " + (newest == null ? "none" : newest.lastIncluded());
    }
    driver.feedAndSettle(node, new Input.Compact(upTo));
    return null;
  }

  /** Makes a leader step down. */
  public @Nullable String stepDown(Node node) {
    driver.feedAndSettle(node, new Input.StepDown());
    return node.isUp() ? null : node + " is down";
  }

  /** Makes a follower forget its leader. */
  public @Nullable String forgetLeader(Node node) {
    NodeId leader = node.leader();
    if (leader != null) {
      driver.feedAndSettle(node, new Input.ForgetLeader(leader));
    }
    if (!node.isUp()) {
      return node + " is down";
    }
    if (node.leader() == null) {
      return null;
    }
    return node.role().equals("leader")
        ? node + " leads"
        : node + " keeps to its leader " + node.leader() + ", whose lease may protect reads";
  }
}
