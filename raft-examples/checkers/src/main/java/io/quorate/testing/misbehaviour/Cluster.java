// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.misbehaviour;

import io.quorate.Applied;
import io.quorate.ReadConsistency;
import io.quorate.concurrent.Waits;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** A cluster of three servers, with its callers. */
final class Cluster implements AutoCloseable {
  private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(20);
  private static final List<NodeId> IDS =
      List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));

  /** Something that becomes true after a while. */
  interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  private final Surroundings surroundings;
  private final List<Server> servers = new ArrayList<>();
  private final Callers callers = new Callers();

  /** Starts three servers, and waits for a leader. */
  Cluster(Surroundings surroundings, Timing timing) throws IOException, InterruptedException {
    this.surroundings = surroundings;
    for (NodeId id : IDS) {
      Server server = new Server(id, surroundings, timing.config());
      servers.add(server);
      server.bootstrap(IDS);
    }
    Server first = servers.get(0);
    await("there is no leader", () -> {
      // The first election need not wait for a timeout.
      if (first.node().status().role() == RaftRole.FOLLOWER) {
        first.node().campaign();
      }
      return leader().isPresent();
    });
  }

  List<Server> servers() {
    return servers;
  }

  Callers callers() {
    return callers;
  }

  /** Returns the leader of the latest term, if there is one. */
  Optional<Server> leader() {
    return servers.stream()
        .filter(Server::isLeader)
        .max(Comparator.comparingLong(server -> server.node().status().term()));
  }

  /** Waits for a leader and returns it. */
  Server awaitLeader() throws IOException, InterruptedException {
    await("there is no leader", () -> leader().isPresent());
    return leader().orElseGet(() -> servers.get(0));
  }

  /** Returns all servers, the leader first. */
  List<Server> leaderAndFollowers() throws IOException, InterruptedException {
    Server leader = awaitLeader();
    List<Server> sorted = new ArrayList<>(servers);
    sorted.remove(leader);
    sorted.add(0, leader);
    return sorted;
  }

  Server follower() throws IOException, InterruptedException {
    return leaderAndFollowers().get(1);
  }

  /** Writes a command on the current leader, and returns its index. */
  long write() throws IOException, InterruptedException {
    List<Applied<Integer>> acknowledged = new ArrayList<>();
    await("no command is acknowledged", () -> {
      CompletableFuture<Applied<Integer>> future =
          callers.propose(awaitLeader(), callers.nextCommand());
      if (Callers.failure(future) == null) {
        acknowledged.add(Waits.join(future));
      }
      return !acknowledged.isEmpty();
    });
    return acknowledged.get(0).index();
  }

  /** Waits until all servers have applied the entry at this index. */
  void awaitApplied(long index) throws IOException, InterruptedException {
    await(
        "a server does not apply entry " + index,
        () -> servers.stream().allMatch(server -> server.node().status().lastApplied() >= index));
  }

  /** Returns whether all servers have applied the whole log of the leader. */
  boolean hasSettled() {
    long last = leader().map(leader -> leader.node().status().lastIndex()).orElse(Long.MAX_VALUE);
    return servers.stream().allMatch(server -> server.node().status().lastApplied() == last);
  }

  /** Restarts all servers that match. */
  void replace(Predicate<Server> which) throws IOException {
    for (Server server : servers) {
      if (which.test(server)) {
        server.close();
        server.restart();
      }
    }
  }

  /**
   * Fails unless every future completes, the cluster accepts commands, and the states of all
   * servers agree with the results of the callers.
   */
  void verify() throws IOException, InterruptedException {
    callers.awaitAll();
    long index = write();
    for (Server server : servers) {
      JournalStateMachine journal = server.journal();
      callers.verify(Waits.join(
          callers.add(server.node().read(journal::commands, ReadConsistency.atLeast(index)))));
      await("a capture is open", () -> journal.openCaptures() == 0);
    }
  }

  /** Waits for a condition. Fails with this message if the condition stays false. */
  void await(String message, Condition condition) throws IOException, InterruptedException {
    long end = System.nanoTime() + LIMIT_NANOS;
    while (!condition.holds()) {
      if (System.nanoTime() - end >= 0) {
        throw new AssertionError(message + ": " + servers);
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  @Override
  public void close() throws IOException {
    // Otherwise the leader would try to transfer its leadership to servers that are already closed.
    leader().ifPresent(leader -> leader.node().stepDown());
    servers.forEach(Server::close);
    surroundings.close();
  }
}
