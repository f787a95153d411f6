// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Health;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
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
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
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
    Await.until(nodes(), () -> nodes().stream().allMatch(node -> node.health().ready()));
  }

  @AfterEach
  void stop() {
    servers.values().forEach(TroubledServer::close);
  }

  private Stream<TroubledServer> running() {
    return servers.values().stream().filter(TroubledServer::isRunning);
  }

  private List<RaftNode<Long, Long>> nodes() {
    return running().map(TroubledServer::node).toList();
  }

  private TroubledServer leader() {
    return Await.value(
            nodes(),
            () -> running()
                .filter(server -> server.node().status().role() == RaftRole.LEADER)
                .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  private TroubledServer follower() {
    TroubledServer leader = leader();
    return servers.values().stream()
        .filter(server -> server != leader)
        .findFirst()
        .orElseThrow();
  }

  private List<Finding> findings() {
    return running().flatMap(server -> server.health().findings().stream()).toList();
  }

  /**
   * Waits until this finding is the only one of all servers, and returns its text. A stall of the
   * machine causes true findings of other kinds, which pass.
   */
  private String awaitFinding(String kind, TroubledServer server) {
    return awaitFindings(found -> found.size() == 1
            && found.get(0).kind().equals(kind)
            && server.id.equals(found.get(0).server()))
        .get(0)
        .toString();
  }

  private void awaitRecovery() {
    var _ = awaitFindings(List::isEmpty);
  }

  /** Writes until the findings of all servers meet the condition. */
  private List<Finding> awaitFindings(Predicate<List<Finding>> condition) {
    return Await.value(nodes(), this::findings, found -> {
      boolean holds = condition.test(found);
      if (!holds) {
        write();
      }
      return holds;
    });
  }

  private void write() {
    LockSupport.parkNanos(PAUSE_NANOS);
    var _ = leader().node().propose(1L, Duration.ofSeconds(1));
  }

  @Test
  @DisplayName("the leader reports a stopped follower")
  void stoppedFollower() throws IOException {
    TroubledServer follower = follower();
    follower.close();
    assertThat(awaitFinding("no-answer", follower))
        .matches(follower.id
            + " has not answered for [\\d.]+ s\\. Check its process, its disk and its network\\. "
            + "No further server may fail\\.");
    follower.start(new StartMode.Restart());
    awaitRecovery();
  }

  @Test
  @DisplayName("a server reports its slow disk")
  void slowDisk() {
    TroubledServer follower = follower();
    follower.storage().delayWrites(600);
    assertThat(awaitFinding("disk-slow", follower))
        .matches("The disk of " + follower.id + " needs [\\d.]+ s per sync\\. .*");
    follower.storage().delayWrites(0);
    awaitRecovery();
  }

  @Test
  @DisplayName("a server reports its full disk, even if nobody writes")
  void fullDisk() {
    TroubledServer follower = follower();
    follower.storage().setFull(true);
    assertThat(awaitFinding("disk-full", follower))
        .startsWith("The disk of " + follower.id)
        .contains("\"A disk is full\" in docs/operate/recovery.md");
    follower.storage().setFull(false);
    awaitRecovery();
  }

  @Test
  @DisplayName("a server warns before its disk is full")
  void almostFullDisk() {
    TroubledServer follower = follower();
    follower.storage().setMissingBytes(40 << 20);
    assertThat(awaitFinding("disk-low", follower)).contains("It lacks 40 MiB for the next file");
    follower.storage().setMissingBytes(0);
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
    Await.until(nodes(), () -> follower.health().ready());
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
  @DisplayName(
      "the leader reports that the time of entries stands still after all clocks went back")
  void timeAhead() {
    servers.values().forEach(server -> server.clockAheadMillis = -3_600_000);
    assertThat(awaitOnly("time-ahead"))
        .matches("The time of the entries is (59|60) min ahead of the clocks\\. It stands .*");
    servers.values().forEach(server -> server.clockAheadMillis = 0);
    awaitRecovery();
  }

  @Test
  @DisplayName("a server reports that its snapshots fail, until one succeeds")
  void failingSnapshots() {
    TroubledServer follower = follower();
    follower.snapshot = () -> {
      throw new IllegalStateException("no capture");
    };
    assertThat(follower.node().snapshot()).failsWithin(Duration.ofSeconds(30));
    assertThat(follower.health().findings())
        .extracting(Finding::kind)
        .doesNotContain("snapshot-failed");

    follower.snapshot = () -> out -> {
      throw new IOException("no bucket");
    };
    assertThat(follower.node().snapshot()).failsWithin(Duration.ofSeconds(30));
    assertThat(awaitFinding("snapshot-failed", follower)).contains("IOException: no bucket");

    follower.snapshot = () -> out -> {};
    follower.node().snapshot().join();
    awaitRecovery();
  }

  private String awaitOnly(String kind) {
    return awaitFindings(found -> found.size() == 1 && found.get(0).kind().equals(kind))
        .get(0)
        .toString();
  }

  @Test
  @DisplayName("a server without a majority is live, and says what is missing")
  void lostMajority() {
    TroubledServer last = leader();
    servers.values().stream().filter(server -> server != last).forEach(TroubledServer::close);
    Await.until(
        nodes(),
        () -> last.health().findings().stream()
            .anyMatch(finding -> finding.kind().equals("no-leader")));
    assertThat(last.health()).matches(Health::live).matches(health -> !health.ready());
    assertThat(last.health().findings()).hasSize(1);
  }
}
