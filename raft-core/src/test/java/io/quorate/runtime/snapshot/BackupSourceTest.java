// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.SnapshotFailedException;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.pace.BackgroundPace;
import io.quorate.runtime.pace.NodePace;
import io.quorate.spi.SnapshotSink;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class BackupSourceTest {
  private final MemorySnapshotStore store = MemorySnapshotStore.create();
  private final SteppedWorkers workers = new SteppedWorkers();
  private final BackupSource backups = new BackupSource(
      new SnapshotSource(store, GroupId.FIRST, List::of),
      new PinnedSnapshots(),
      new NodePace(new BackgroundPace(workers, new SyncMeter("a", workers), () -> 0)),
      workers,
      workers.worker("streams"));

  private EntryId publish(long index) throws IOException {
    EntryId last = new EntryId(index, 1);
    try (SnapshotSink sink =
        store.create(GroupId.FIRST, new SnapshotMetadata(last, ClusterConfiguration.EMPTY, 0))) {
      sink.publish();
    }
    return last;
  }

  @Test
  @DisplayName("if too many backups begin together, the last one is refused")
  void refusesSurplus() throws IOException {
    for (int i = 0; i <= PinnedSnapshots.MAX; i++) {
      backups.requireRoom();
    }
    for (int index = 1; index <= PinnedSnapshots.MAX; index++) {
      EntryId last = publish(index);
      assertThat(backups.begin(last).last()).isEqualTo(last);
    }
    EntryId surplus = publish(9);
    assertThatThrownBy(() -> backups.begin(surplus))
        .isInstanceOf(SnapshotFailedException.class)
        .hasMessageContaining("3 backups of this server are under way");
  }
}
