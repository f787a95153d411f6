// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.StoredSnapshot;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PinnedSnapshotsTest {
  private final PinnedSnapshots pinned = new PinnedSnapshots();

  private static StoredSnapshot snapshot(long index) {
    SnapshotMetadata metadata =
        new SnapshotMetadata(new EntryId(index, 1), ClusterConfiguration.EMPTY, 0);
    return new StoredSnapshot(metadata, 0, 0);
  }

  @Test
  @DisplayName("a snapshot is kept while a client reads it, and a little longer")
  void pause() {
    long now = 5;
    for (int i = 0; i < 10; i++) {
      assertThat(pinned.hold(snapshot(1), now)).isTrue();
      now += PinnedSnapshots.PAUSE_NANOS - 1;
      assertThat(pinned.isHeld(snapshot(1), now)).isTrue();
    }
    assertThat(pinned.isHeld(snapshot(1), now + 1)).isFalse();
    assertThat(pinned.isHeld(snapshot(2), 5)).isFalse();
  }

  @Test
  @DisplayName("a client that reads without end loses its snapshot after a day")
  void total() {
    long now = 0;
    while (now < PinnedSnapshots.TOTAL_NANOS + PinnedSnapshots.PAUSE_NANOS) {
      pinned.hold(snapshot(1), now);
      assertThat(pinned.isHeld(snapshot(1), now)).isEqualTo(now < PinnedSnapshots.TOTAL_NANOS);
      now += PinnedSnapshots.PAUSE_NANOS / 2;
    }
    assertThat(pinned.isHeld(snapshot(1), now)).isFalse();
  }

  @Test
  @DisplayName("a snapshot gives up its place when its last backup has ended")
  void ended() {
    for (int index : new int[] {1, 1, 2, 3}) {
      assertThat(pinned.begin(snapshot(index), 0)).isTrue();
    }
    pinned.end(snapshot(1));
    assertThat(pinned.hasRoom(0)).isFalse();
    pinned.end(snapshot(1));
    assertThat(pinned.isHeld(snapshot(1), 0)).as("for a repeated last part").isTrue();

    assertThat(pinned.begin(snapshot(4), 0)).isTrue();
    assertThat(pinned.isHeld(snapshot(1), 0)).isFalse();
    assertThat(pinned.isHeld(snapshot(2), 0)).isTrue();
  }

  @Test
  @DisplayName("only a few snapshots are kept at the same time")
  void limit() {
    for (int index = 1; index <= PinnedSnapshots.MAX; index++) {
      assertThat(pinned.hasRoom(0)).isTrue();
      assertThat(pinned.hold(snapshot(index), 0)).isTrue();
    }
    assertThat(pinned.hasRoom(0)).isFalse();
    assertThat(pinned.hold(snapshot(9), 0)).isFalse();
    assertThat(pinned.hold(snapshot(9), PinnedSnapshots.PAUSE_NANOS)).isTrue();
  }
}
