// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.structures.LeaderElection.Leader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The election on real threads. */
class LeaderElectionTest {
  private static final long TIMEOUT_SECONDS = Await.LIMIT.toSeconds();

  private final Servers servers = new Servers();
  private final LeaderElection here = servers.first.election("e");
  private final LeaderElection there = servers.second.election("e");
  private final List<String> events = new CopyOnWriteArrayList<>();

  LeaderElectionTest() throws IOException {}

  @AfterEach
  void close() {
    servers.close();
  }

  @Test
  void theNextServiceStartsAfterTheLastHasStopped() throws Exception {
    List<Optional<Leader>> seen = new CopyOnWriteArrayList<>();
    Subscription _ = servers.leader.election("e").addListener(seen::add);
    Await.until(() -> seen.contains(Optional.<Leader>empty()));
    Candidate ann = here.campaign("ann", recorded("ann"));
    Await.until(() -> events.contains("start ann"));
    Candidate bob = there.campaign("bob", recorded("bob"));
    assertThat(bob.awaitLeadership(1, MILLISECONDS)).isFalse();
    long fence = ann.getFence();
    assertThat(there.getLeader()).contains(new Leader("ann", fence));
    assertThat(servers.second.lock("e").isLocked()).as("locks have other names").isFalse();
    assertThat(servers.second.counter("c").withFence(fence).incrementAndGet()).isOne();

    servers.first.close();

    assertThat(ann.isLeader()).isFalse();
    assertThat(ann.awaitLeadership(TIMEOUT_SECONDS, SECONDS)).isFalse();
    assertThat(bob.awaitLeadership(TIMEOUT_SECONDS, SECONDS)).isTrue();
    assertThat(bob.getFence()).isGreaterThan(fence);
    Await.until(() -> seen.contains(Optional.of(new Leader("bob", bob.getFence()))));
    Await.until(() -> events.size() == 3);
    bob.close();
    assertThat(events).containsExactly("start ann", "stop ann", "start bob", "stop bob");
    assertThat(there.getLeader()).isEmpty();
  }

  @Test
  void aServiceThatThrowsPassesTheLeadershipOn() throws Exception {
    Candidate _ = here.campaign("ann", fence -> {
      events.add("failed");
      throw new IOException("no database");
    });
    Await.until(() -> events.contains("failed"));
    Candidate bob = there.campaign("bob", fence -> () -> {
      throw new AssertionError("cannot stop");
    });
    assertThat(bob.awaitLeadership(TIMEOUT_SECONDS, SECONDS)).isTrue();
    bob.close();
    assertThat(there.getLeader().map(Leader::id)).isNotEqualTo(Optional.of("bob"));
  }

  @Test
  void aServiceThatBlocksIsInterruptedAtTheEnd() {
    Candidate ann = here.campaign("ann", fence -> {
      events.add("running");
      new CountDownLatch(1).await();
      return () -> {};
    });
    Await.until(() -> events.contains("running"));
    ann.close();
    assertThat(there.getLeader()).isEmpty();
  }

  @Test
  void aServiceCanCloseItsOwnCandidate() {
    CompletableFuture<Candidate> self = new CompletableFuture<>();
    self.complete(here.campaign("ann", fence -> {
      self.join().close();
      return () -> events.add("stopped");
    }));
    Await.until(() -> events.contains("stopped") && there.getLeader().isEmpty());
  }

  private LeaderElection.Service recorded(String id) {
    return fence -> {
      events.add("start " + id);
      return () -> events.add("stop " + id);
    };
  }
}
