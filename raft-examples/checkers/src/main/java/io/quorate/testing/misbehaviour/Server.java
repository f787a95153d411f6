// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** One server with an application that can misbehave. */
final class Server {
  private final NodeId id;
  private final Surroundings surroundings;
  private final RaftConfig config;
  private final MisbehaviourTrigger trigger = new MisbehaviourTrigger();
  private JournalStateMachine journal = new JournalStateMachine(trigger);
  private @Nullable RaftNode<String, Integer> node;

  /** The reason that the listener got, or null if this server has not failed. */
  private volatile @Nullable String failure;

  Server(NodeId id, Surroundings surroundings, RaftConfig config) {
    this.id = id;
    this.surroundings = surroundings;
    this.config = config;
  }

  /** Starts the server as one of the first voters. */
  void bootstrap(Collection<NodeId> voters) throws IOException {
    start(builder().bootstrap(voters));
  }

  /** Starts the server again, with an empty state machine and the data on its disk. */
  void restart() throws IOException {
    start(builder().restart());
  }

  private RaftNode.Builder<String, Integer> builder() throws IOException {
    journal = new JournalStateMachine(trigger);
    failure = null;
    return RaftNode.builder(journal, journal)
        .config(config)
        .transport(new MisbehavingTransport(surroundings.transport(id), trigger))
        .storage(surroundings.log(id))
        .snapshots(new MisbehavingSnapshotStore(surroundings.snapshots(id), trigger))
        .listener(new MisbehavingListener(trigger))
        .listener(new RaftListener() {
          @Override
          public void onFailure(String reason) {
            failure = reason;
          }
        });
  }

  private void start(RaftNode.Builder<String, Integer> builder) throws IOException {
    RaftNode<String, Integer> started = builder.start();
    node = started;
    trigger.attach(started);
  }

  RaftNode<String, Integer> node() {
    return requireNonNull(node, () -> id + " has not been started");
  }

  JournalStateMachine journal() {
    return journal;
  }

  MisbehaviourTrigger trigger() {
    return trigger;
  }

  boolean isLeader() {
    return node().status().role() == RaftRole.LEADER;
  }

  /** Returns whether the server has stopped for any reason. */
  boolean hasStopped() {
    return node().status().role() == RaftRole.STOPPED;
  }

  /** Returns whether the server has stopped and has reported a reason. */
  boolean hasFailed() {
    return hasStopped() && node().status().stopReason() != null && failure != null;
  }

  void close() {
    trigger.remove();
    if (node != null) {
      node.close();
    }
  }

  @Override
  public String toString() {
    return node == null ? id + " not started" : node.status().toString();
  }
}
