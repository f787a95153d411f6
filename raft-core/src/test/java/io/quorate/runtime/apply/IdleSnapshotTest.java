// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.LogEntry;
import io.quorate.runtime.CoreObserver;
import io.quorate.runtime.FakeTransport;
import io.quorate.runtime.NodeStarter;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.start.NodeSettings;
import io.quorate.runtime.start.StartMode;
import io.quorate.runtime.storage.ServerResources;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class IdleSnapshotTest {
  @Test
  @DisplayName(
      "a restarted follower with a state on disk takes its timed snapshot without any task")
  void afterRestart() throws IOException {
    Duration period = Duration.ofSeconds(2);
    StateMachine<String, String> onDisk = new StateMachine<>() {
      @Override
      public String apply(Entry<String> entry) {
        return "";
      }

      @Override
      public long lastApplied() {
        return 1;
      }

      @Override
      public Capture snapshot() {
        return out -> out.write(1);
      }

      @Override
      public void restore(InputStream in) {
        throw new UnsupportedOperationException("no test restores this state");
      }
    };
    FaultyStorage storage = FaultyStorage.holding(
        ClusterConfiguration.ofVoters(List.of(A, B, C)),
        new HardState(1, null, 1),
        List.of(new LogEntry(1, 1, EntryKind.COMMAND, Bytes.utf8("x"))));
    MemorySnapshotStore snapshots = MemorySnapshotStore.create();
    SteppedWorkers workers = new SteppedWorkers();
    RaftConfig config = RaftConfig.builder()
        .snapshots(SnapshotPolicy.builder().every(period).build())
        .build();
    NodeStarter.start(
        new ServerResources(new FakeTransport(A), storage, snapshots),
        new NodeSettings<>(
            GroupId.FIRST, onDisk, Codec.utf8(), config, new StartMode.Restart(), List.of()),
        workers,
        new SplittableRandom(1),
        CoreObserver.NONE);
    workers.pass(2 * period.toNanos());

    assertThat(snapshots.list(GroupId.FIRST)).hasSize(1);
  }
}
