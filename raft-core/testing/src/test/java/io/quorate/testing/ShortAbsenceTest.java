// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftStatus;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Servers with databases keep their logs for a member that is away. The limits and the load are a
 * five-hundredth of the default limits and of 5,000 commands a second.
 */
@Tag("slow")
class ShortAbsenceTest {
  private static final int LIMIT = 200;
  private static final int PER_SECOND = 10;
  private static final SnapshotPolicy ADAPTIVE = SnapshotPolicy.builder()
      .everyEntries(LIMIT)
      .trailingEntries(LIMIT / 10)
      .adaptive(true)
      .build();

  private final List<StatePosition> restored = new ArrayList<>();

  @TempDir
  private Path directory;

  @SuppressWarnings("NullAway.Init") // Each test calls start.
  private TestCluster<Long, Long, Database> cluster;

  /** A database that has only its position. */
  private final class Database implements DurableStateMachine<Long, Long> {
    private final Path file;
    private StatePosition position = StatePosition.NONE;

    Database(Path home) throws IOException {
      file = Files.createDirectories(home).resolve("position");
      if (Files.exists(file)) {
        position = StatePosition.fromBytes(Files.readAllBytes(file));
      }
    }

    @Override
    public Long apply(Entry<Long> entry) {
      return entry.index();
    }

    @Override
    public StatePosition position() {
      return position;
    }

    @Override
    public void endBatch(StatePosition reached) throws IOException {
      position = reached;
      Files.write(file, reached.toBytes());
    }

    @Override
    public void sync() {}

    @Override
    public Capture snapshot(StatePosition at) {
      return out -> {};
    }

    @Override
    public void restore(InputStream in, StatePosition at) throws IOException {
      restored.add(at);
      endBatch(at);
    }
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void start(SnapshotPolicy policy, long seed) {
    RaftConfig config = RaftConfig.builder().snapshots(policy).build();
    cluster = TestCluster.startOnDisk(3, seed, config, directory, Database::new, Codec.int64());
    write(7 * (int) seed); // The absences begin at different places of an interval.
    cluster.settle();
    restored.clear();
  }

  private void write(int seconds) {
    for (int second = 0; second < seconds; second++) {
      NodeId leader = cluster.leader();
      CompletableFuture<?>[] results = new CompletableFuture<?>[PER_SECOND];
      for (int i = 0; i < PER_SECOND; i++) {
        results[i] = cluster.node(leader).propose(1L);
      }
      cluster.await(CompletableFuture.allOf(results));
      cluster.advance(Duration.ofSeconds(1));
    }
  }

  private NodeId follower(int number) {
    NodeId leader = cluster.leader();
    return cluster.servers().stream().filter(id -> !id.equals(leader)).toList().get(number);
  }

  private long logLength(NodeId server) {
    RaftStatus status = cluster.node(server).status();
    return status.lastIndex() - status.firstIndex() + 1;
  }

  private void assertLogsAreShort(List<NodeId> servers) {
    assertThat(servers).allSatisfy(id -> assertThat(logLength(id)).isLessThan(2 * LIMIT));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aFollowerCatchesUpFromTheLogWhichThenShrinksWithoutFurtherCommands(long seed) {
    start(ADAPTIVE, seed);
    cluster.isolate(follower(0));
    write(60);
    cluster.heal();
    cluster.settle();
    assertThat(restored).isEmpty();

    cluster.advance(Duration.ofSeconds(20));
    assertLogsAreShort(cluster.servers());
  }

  /** A new leader has not heard from the former one, so it does not know what that one needs. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aRollingRestartThatBeginsEachTimeWithTheLeaderNeedsNoSnapshot(long seed) {
    start(ADAPTIVE, seed);
    for (int round = 0; round < 4; round++) {
      NodeId server = cluster.leader();
      cluster.crash(server);
      write(33);
      cluster.restart(server);
      write(3);
    }
    cluster.settle();
    assertThat(restored).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theNextLeaderHasTheEntriesTooIfTheRestartsFollowEachOtherAtOnce(long seed) {
    start(ADAPTIVE, seed);
    NodeId away = follower(0);
    NodeId next = follower(1);
    NodeId leader = cluster.leader();
    cluster.crash(away);
    write(40);
    cluster.restart(away);
    cluster.cut(leader, away);
    write(5);
    cluster.crash(leader);
    cluster.settle();

    assertThat(cluster.leader()).isEqualTo(next);
    assertThat(restored).isEmpty();
  }

  @Test
  void aLongAbsenceCostsTenLimitsOnce() {
    start(ADAPTIVE, 1);
    NodeId away = follower(0);
    List<NodeId> others = List.of(cluster.leader(), follower(1));
    cluster.crash(away);
    for (int seconds = 0; seconds < 10 * LIMIT / PER_SECOND + 20; seconds += 2) {
      write(2);
      assertThat(others).allSatisfy(id -> assertThat(logLength(id)).isLessThan(11 * LIMIT));
    }
    for (int step = 0; step < 5; step++) {
      write(10);
      assertLogsAreShort(others);
    }
    cluster.restart(away);
    cluster.settle();
    assertThat(restored).hasSize(1);
  }

  @Test
  void nothingIsKeptForARemovedMember() {
    start(ADAPTIVE, 1);
    NodeId away = follower(0);
    List<NodeId> others = List.of(cluster.leader(), follower(1));
    cluster.crash(away);
    write(50);
    cluster.change(change -> change.remove(away));
    cluster.advance(Duration.ofSeconds(15));
    assertLogsAreShort(others);
  }

  @Test
  void anExplicitLimitOfEntriesHolds() {
    assertCompactsDuringAnAbsence(ADAPTIVE.toBuilder().adaptive(false));
  }

  @Test
  void aLimitOfTimeHoldsAlsoInAnAdaptivePolicy() {
    assertCompactsDuringAnAbsence(ADAPTIVE.toBuilder().every(Duration.ofSeconds(35)));
  }

  private void assertCompactsDuringAnAbsence(SnapshotPolicy.Builder policy) {
    start(policy.build(), 1);
    List<NodeId> others = List.of(cluster.leader(), follower(1));
    cluster.crash(follower(0));
    write(60);
    assertLogsAreShort(others);
  }
}
