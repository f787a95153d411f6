// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.runtime.start.StartMode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Three servers of which one is in trouble. Together they report one finding. */
@Tag("slow")
@Timeout(60)
class HealthTest {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final List<NodeId> IDS =
      List.of(NodeId.of("n1"), NodeId.of("n2"), NodeId.of("n3"));

  private final MemoryNetwork network = new MemoryNetwork();
  private final Map<NodeId, TroubledServer> servers = new TreeMap<>();

  @BeforeEach
  void start() throws IOException {
    for (NodeId id : IDS) {
      TroubledServer server = new TroubledServer(id, network);
      servers.put(id, server);
      server.start(new StartMode.Bootstrap(ClusterConfiguration.ofVoters(IDS)));
    }
    while (!servers.values().stream().allMatch(server -> server.health().ready())) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  @AfterEach
  void stop() {
    servers.values().forEach(TroubledServer::close);
  }

  private TroubledServer leader() {
    while (true) {
      for (TroubledServer server : servers.values()) {
        if (server.isRunning() && server.node().status().role() == RaftRole.LEADER) {
          return server;
        }
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private TroubledServer follower() {
    TroubledServer leader = leader();
    return servers.values().stream()
        .filter(server -> server != leader)
        .findFirst()
        .orElseThrow();
  }

  private List<Finding> findings() {
    return servers.values().stream()
        .filter(TroubledServer::isRunning)
        .flatMap(server -> server.health().findings().stream())
        .toList();
  }

  /**
   * Waits until this finding is the only one of all servers, and returns its text. A stall of the
   * machine causes true findings of other kinds, which pass.
   */
  private String awaitFinding(String kind, TroubledServer server) {
    long limit = System.nanoTime() + TimeUnit.SECONDS.toNanos(50);
    while (true) {
      List<Finding> found = findings();
      if (found.size() == 1
          && found.get(0).kind().equals(kind)
          && server.id.equals(found.get(0).server())) {
        return found.get(0).toString();
      }
      assertThat(System.nanoTime()).as("%s instead of %s", found, kind).isLessThan(limit);
      write();
    }
  }

  private void awaitRecovery() {
    while (!findings().isEmpty()) {
      write();
    }
  }

  private void write() {
    LockSupport.parkNanos(PAUSE_NANOS);
    var unused = leader().node().propose(1L, Duration.ofSeconds(1));
  }

  @Test
  @DisplayName("the leader reports a stopped follower")
  void stoppedFollower() throws IOException {
    TroubledServer follower = follower();
    follower.close();
    assertThat(awaitFinding("no-answer", follower))
        .matches(
            follower.id + " has not answered for [\\d.]+ s\\. Start it, or check its network\\. "
                + "No further server may fail\\.");
    follower.start(new StartMode.Restart());
    awaitRecovery();
  }

  @Test
  @DisplayName("a server reports its slow disk")
  void slowDisk() {
    TroubledServer follower = follower();
    follower.syncMillis = 600;
    assertThat(awaitFinding("disk-slow", follower))
        .matches("The disk of " + follower.id + " needs [\\d.]+ s per sync\\. .*");
    follower.syncMillis = 0;
    awaitRecovery();
  }

  @Test
  @DisplayName("a server reports its full disk, even if nobody writes")
  void fullDisk() {
    TroubledServer follower = follower();
    follower.isDiskFull = true;
    assertThat(awaitFinding("disk-full", follower)).startsWith("The disk of " + follower.id);
    follower.isDiskFull = false;
    awaitRecovery();
  }

  @Test
  @DisplayName("a server warns before its disk is full")
  void almostFullDisk() {
    TroubledServer follower = follower();
    follower.missingBytes = 40 << 20;
    assertThat(awaitFinding("disk-low", follower)).contains("It lacks 40 MiB for the next file");
    follower.missingBytes = 0;
    awaitRecovery();
  }

  @Test
  @DisplayName("the leader reports a lost disk, and the server without it is not ready")
  void lostDisk() throws Exception {
    TroubledServer follower = follower();
    follower.close();
    follower.loseDisk();
    follower.start(new StartMode.Join());
    assertThat(awaitFinding("disk-lost", follower))
        .startsWith(
            follower.id + " has lost its disk, and has no vote. If it was not started with");
    assertThat(follower.health().ready()).isFalse();
    leader().node().change(change -> change.remove(follower.id)).get();
    leader().node().change(change -> change.addVoter(follower.id)).get();
    awaitRecovery();
    while (!follower.health().ready()) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  @Test
  @DisplayName("a server reports that its state machine hangs")
  void hangingStateMachine() {
    TroubledServer follower = follower();
    follower.hangs = true;
    assertThat(awaitFinding("state-machine", follower))
        .matches("The state machine of " + follower.id
            + " has worked on entry \\d+ for [\\d.]+ s\\. " + "Look for a lock .*");
    assertThat(follower.health()).matches(Health::live).matches(health -> !health.ready());
    follower.hangs = false;
    awaitRecovery();
  }

  @Test
  @DisplayName("the leader reports a wrong clock, also its own")
  void wrongClock() {
    for (TroubledServer server : List.of(follower(), leader())) {
      server.clockAheadMillis = 60_000;
      assertThat(awaitFinding("clock", server))
          .matches("The clock of " + server.id + " is (59|60|61) s ahead of the others\\. .*");
      server.clockAheadMillis = 0;
      awaitRecovery();
    }
  }

  @Test
  @DisplayName("a server without a majority is live, and says what is missing")
  void lostMajority() {
    TroubledServer last = leader();
    servers.values().stream().filter(server -> server != last).forEach(TroubledServer::close);
    while (last.health().findings().stream()
        .noneMatch(finding -> finding.kind().equals("no-leader"))) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    assertThat(last.health()).matches(Health::live).matches(health -> !health.ready());
    assertThat(last.health().findings()).hasSize(1);
  }
}
