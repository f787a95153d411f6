// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.ReadTimeoutException;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reads that rely on a lease, on a node whose threads can pause at any point. */
class LeaseReadTest {
  private static final RaftConfig LEASE = CONFIG.toBuilder().leaseReads(true).build();
  private static final long T = LEASE.electionTimeout().toNanos();

  /** Returns a leader whose lease a majority has just confirmed. */
  private static SteppedNode leading() {
    SteppedNode node = new SteppedNode(LEASE, FaultyStorage.inMemory(), A, B, C).leading();
    for (int i = 0; i < 5; i++) {
      node.workers.pass(LEASE.heartbeatInterval().toNanos());
      node.acknowledge();
      node.workers.runAll();
    }
    node.transport.takeSent();
    return node;
  }

  private static TrackedRequest<Integer> read(SteppedNode node, Runnable meanwhile) {
    AtomicInteger runs = new AtomicInteger();
    return SteppedNode.track(
        "a lease read",
        node.node.read(
            () -> {
              meanwhile.run();
              return runs.incrementAndGet();
            },
            ReadConsistency.LEASE));
  }

  @Test
  @DisplayName("a read within the lease sends no message (Q11)")
  void withinLease() {
    SteppedNode node = leading();
    TrackedRequest<Integer> read = read(node, () -> {});
    node.workers.runAll();

    assertThat(read.result()).isEqualTo(1);
    assertThat(node.transport.takeSent()).isEmpty();
  }

  @Test
  @DisplayName("a read within the lease goes straight to the state machine")
  void withoutLoop() {
    SteppedNode node = leading();
    TrackedRequest<Integer> read = read(node, () -> {});
    node.workers.run("apply");

    assertThat(read.result()).isEqualTo(1);
  }

  @Test
  @DisplayName("a server that leads no longer answers no read by its lease")
  void afterLeadership() {
    SteppedNode node = leading();
    node.node.stepDown();
    node.workers.run("loop");
    TrackedRequest<Integer> read = read(node, () -> {});
    node.workers.runAll();

    assertThat(read.future()).isNotDone();
  }

  @Test
  @DisplayName("a read within the lease fails at its deadline if the state machine hangs")
  void hangs() {
    SteppedNode node = leading();
    TrackedRequest<Integer> read = read(node, () -> {});
    node.workers.run("loop");
    node.workers.stall(LEASE.requestTimeout().toNanos());
    node.workers.run("loop");
    node.workers.run("events");

    assertThat(read.failure()).isInstanceOf(ReadTimeoutException.class);
  }

  @Test
  @DisplayName("the leader asks a majority if the lease expires while the query runs (Q13)")
  void expiresDuringQuery() {
    SteppedNode node = leading();
    AtomicInteger runs = new AtomicInteger();
    TrackedRequest<Integer> read =
        read(node, () -> node.workers.stall(runs.getAndIncrement() == 0 ? T : 0));
    node.workers.runAll();
    assertThat(read.future()).as("after the lease").isNotDone();
    assertThat(runs).hasValue(1);

    node.acknowledge();
    node.workers.runAll();
    assertThat(read.result()).isEqualTo(2);
  }

  @Test
  @DisplayName("the leader asks a majority if the lease expires before the query runs (Q13)")
  void expiresBeforeQuery() {
    SteppedNode node = leading();
    TrackedRequest<Integer> read = read(node, () -> {});
    node.workers.run("loop");
    node.workers.stall(T);
    node.workers.run("apply");
    assertThat(read.future()).as("after the lease").isNotDone();
    node.workers.runAll();
    assertThat(read.future()).as("before a majority answers").isNotDone();
    node.acknowledge();
    node.workers.runAll();

    assertThat(read.result()).isEqualTo(2);
  }

  @Test
  @DisplayName("the configuration refuses leases if clocks may differ without limit (Q11)")
  void clocksWithoutLimit() {
    RaftConfig.Builder careless = RaftConfig.builder().leaseReads(true).maxClockDrift(1);

    assertThatThrownBy(careless::build)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("maxClockDrift");
  }
}
