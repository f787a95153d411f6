// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.start;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.CONFIG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.core.api.CoreOptions;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.storage.ServerResources;
import io.quorate.spi.SnapshotSink;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** First starts of a server, and settings that are refused or limited at a start. */
class FirstStartTest {
  static Stream<StartMode> firstStarts() {
    return Stream.of(
        new StartMode.Bootstrap(ClusterConfiguration.ofVoters(List.of(A))), new StartMode.Join());
  }

  @ParameterizedTest
  @MethodSource("firstStarts")
  @DisplayName("a first start fails if the store contains snapshots of an earlier log")
  void snapshotsOfAnotherLog(StartMode startMode) throws IOException {
    MemorySnapshotStore snapshots = MemorySnapshotStore.create();
    SnapshotMetadata left =
        new SnapshotMetadata(new EntryId(2, 1), ClusterConfiguration.ofVoters(List.of(A)), 0);
    try (SnapshotSink sink = snapshots.create(GroupId.FIRST, left)) {
      sink.publish();
    }
    FaultyStorage storage = FaultyStorage.inMemory();

    assertThatThrownBy(() -> NodeStarter.start(
            new ServerResources(new FakeTransport(A), storage, snapshots),
            new NodeSettings<>(
                GroupId.FIRST, entry -> "", Codec.utf8(), CONFIG, startMode, List.of()),
            new SteppedWorkers(),
            new SplittableRandom(5),
            CoreObserver.NONE))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("remove the snapshots as well");
    assertThat(storage.batches()).as("writes to the log").isEmpty();
    assertThat(storage.isClosed()).isTrue();
  }

  @Test
  @DisplayName("a start fails if the store contains snapshots of another cluster")
  void snapshotsOfAnotherCluster() throws IOException {
    ClusterConfiguration voters = ClusterConfiguration.ofVoters(List.of(A));
    MemorySnapshotStore snapshots = MemorySnapshotStore.create();
    LogEntry first = new LogEntry(1, 1, EntryKind.NO_OP, Bytes.EMPTY);
    ClusterConfiguration others = voters.withCluster(new ClusterNumber(3, 4));
    try (SnapshotSink sink =
        snapshots.create(GroupId.FIRST, new SnapshotMetadata(first.id(), others, 0))) {
      sink.publish();
    }
    HardState own =
        new HardState(1, null, 1, 2, 0, 0, List.of(), new ClusterNumber(1, 2), Fork.NONE, 0);

    assertThatThrownBy(() -> NodeStarter.start(
            new ServerResources(
                new FakeTransport(A),
                FaultyStorage.holding(voters, own, List.of(first)),
                snapshots),
            new NodeSettings<>(
                GroupId.FIRST,
                entry -> "",
                Codec.utf8(),
                CONFIG,
                new StartMode.Restart(),
                List.of()),
            new SteppedWorkers(),
            new SplittableRandom(5),
            CoreObserver.NONE))
        .hasMessageContaining("one of the two directories is the wrong one");
  }

  @Test
  @DisplayName("a first start can be repeated if it failed after it had created the log")
  void repeated() {
    FaultyStorage begun = FaultyStorage.holding(
        ClusterConfiguration.ofVoters(List.of(A)), HardState.INITIAL, List.of());
    SteppedNode node = new SteppedNode(CONFIG, begun, A);
    assertThat(node.node.status().configuration().voters()).containsExactly(A);
  }

  @Test
  @DisplayName("an endless duration becomes a hundred years")
  void endlessDuration() {
    Duration never = Duration.ofSeconds(Long.MAX_VALUE);
    CoreOptions options =
        NodeStarter.coreOptions(RaftConfig.builder().maxWriteStall(never).build());
    assertThat(options.maxWriteStall())
        .isGreaterThanOrEqualTo(Duration.ofDays(36_500).toNanos())
        .isLessThan(Long.MAX_VALUE / 2);
  }
}
