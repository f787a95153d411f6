// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.apply;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.memory.MemorySnapshotDisk;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.SteppedNode;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class WitnessRestoreTest {
  @Test
  @DisplayName("a witness goes on if newer snapshots have replaced the one that it has installed")
  void snapshotIsGone() throws IOException {
    SnapshotStore store = MemorySnapshotStore.open(new MemorySnapshotDisk());
    SteppedNode witness = SteppedNode.witness(store);
    witness.workers.runAll();
    SnapshotMetadata metadata =
        new SnapshotMetadata(new EntryId(5, 1), ClusterConfiguration.ofVoters(List.of(A, B)), 0);
    StoredSnapshot stored;
    try (SnapshotSink sink = store.create(GroupId.FIRST, metadata)) {
      sink.write(0);
      stored = sink.publish();
    }
    InstallSnapshot install = new InstallSnapshot(LogId.FIRST, B, A, 1, 1, metadata);
    witness.transport.deliver(
        new SnapshotChunk(install, stored.size(), stored.checksum(), 0, Bytes.EMPTY, false));
    for (String worker : List.of("loop", "snapshot-streams", "loop", "log-writer", "loop")) {
      witness.workers.run(worker);
    }
    assertThat(witness.node.status().firstIndex()).isEqualTo(6);

    store.delete(GroupId.FIRST, stored);
    witness.workers.runAll();

    assertThat(witness.node.status().stopReason()).isNull();
    assertThat(witness.node.status().lastApplied()).isEqualTo(5);
  }
}
