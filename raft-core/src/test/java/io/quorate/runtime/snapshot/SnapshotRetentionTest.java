// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.spi.SnapshotSink;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SnapshotRetentionTest {
  /** A list of published snapshots without content. Deletes fail if a test asks for it. */
  private static final class FakeSnapshotStore implements SnapshotStore {
    private final List<StoredSnapshot> published = new ArrayList<>();
    private boolean failing;

    StoredSnapshot publish(long index) {
      return publish(index, 0);
    }

    StoredSnapshot publish(long index, int checksum) {
      SnapshotMetadata metadata =
          new SnapshotMetadata(new EntryId(index, 1), ClusterConfiguration.EMPTY, 0);
      StoredSnapshot snapshot = new StoredSnapshot(metadata, 0, checksum);
      published.add(0, snapshot);
      return snapshot;
    }

    List<Long> indexes() {
      return published.stream()
          .map(stored -> stored.metadata().lastIncluded().index())
          .toList();
    }

    @Override
    public List<StoredSnapshot> list(GroupId group) {
      return List.copyOf(published);
    }

    @Override
    public void delete(GroupId group, StoredSnapshot snapshot) throws IOException {
      if (failing) {
        throw new IOException("injected");
      }
      published.remove(snapshot);
    }

    @Override
    public SnapshotSink create(GroupId group, SnapshotMetadata metadata) {
      throw new UnsupportedOperationException();
    }

    @Override
    public SnapshotSink receive(GroupId group, StoredSnapshot snapshot) {
      throw new UnsupportedOperationException();
    }

    @Override
    public InputStream open(GroupId group, StoredSnapshot snapshot) {
      throw new UnsupportedOperationException();
    }

    @Override
    public byte[] read(GroupId group, StoredSnapshot snapshot, long offset, int length) {
      throw new UnsupportedOperationException();
    }

    @Override
    public void close() {}
  }

  private final FakeSnapshotStore store = new FakeSnapshotStore();
  private final SnapshotRetention retention =
      new SnapshotRetention(store, GroupId.FIRST, 1, () -> 3, snapshot -> false);

  @Test
  @DisplayName("old snapshots are removed when a newer one has replaced them")
  void removesOldSnapshots() {
    store.publish(1);
    store.publish(2);
    store.publish(3);
    retention.remove();
    assertThat(store.indexes()).containsExactly(3L);
  }

  @Test
  @DisplayName("of several snapshots of one entry, only the newest and those in use remain")
  void removesReplacedSnapshots() {
    StoredSnapshot used = store.publish(3, 1);
    store.publish(3, 2);
    StoredSnapshot newest = store.publish(3, 3);
    new SnapshotRetention(store, GroupId.FIRST, 1, () -> 3, used::equals).removeReplaced(newest);
    assertThat(store.published).containsExactly(newest, used);
    retention.removeReplaced(newest);
    assertThat(store.published).containsExactly(newest);
  }

  @Test
  @DisplayName("a second snapshot of an entry gets the same time, although the log has grown")
  void sameTime() {
    SnapshotMetadata first = store.publish(3).metadata();
    assertThat(SnapshotWriter.withKnownTime(store.published, first.at(7))).isEqualTo(first);
    SnapshotMetadata other = first.leavingOut(List.of(2L)).at(7);
    assertThat(SnapshotWriter.withKnownTime(store.published, other)).isEqualTo(other);
  }

  @Test
  @DisplayName("a failure to remove a snapshot is ignored")
  void ignoresFailure() {
    store.publish(1);
    store.publish(3);
    store.failing = true;
    retention.remove();
    assertThat(store.indexes()).containsExactly(3L, 1L);
  }
}
