// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.model.GroupId;
import io.quorate.spi.SnapshotStore;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.FileDescriptors;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of one group that followers and backups can get: stored copies and kept captures.
 *
 * @param captures returns the usable captures, the newest first
 */
record SnapshotSource(
    @Nullable SnapshotStore store, GroupId group, Supplier<List<KeptCapture>> captures) {
  private static final int VERIFY_BYTES = 256 << 10;

  /** Returns the newest snapshot that has the state and meets a condition. */
  Optional<StoredSnapshot> find(Predicate<StoredSnapshot> isMeant) throws IOException {
    Optional<KeptCapture> kept =
        captures.get().stream().filter(one -> isMeant.test(one.snapshot)).findFirst();
    long atLeast = kept.map(KeptCapture::index).orElse(0L);
    if (store != null) {
      for (StoredSnapshot stored : store.list(group)) {
        if (stored.metadata().lastIncluded().index() >= atLeast
            && isMeant.test(stored)
            && !StoredSessions.isLight(store, group, stored)) {
          return Optional.of(stored);
        }
      }
    }
    return kept.map(one -> one.snapshot);
  }

  Optional<KeptCapture> captureOf(StoredSnapshot snapshot) {
    return captures.get().stream().filter(one -> one.snapshot.equals(snapshot)).findFirst();
  }

  /** Reads like {@link SnapshotStore#read}, and withdraws a capture that cannot be read. */
  byte[] read(StoredSnapshot snapshot, long offset, int length) throws IOException {
    KeptCapture kept = captureOf(snapshot).orElse(null);
    if (kept == null) {
      return requireStore().read(group, snapshot, offset, length);
    }
    try {
      byte[] part = kept.read(requireStore(), group, offset, length);
      // A capture with the same content may just have replaced this one.
      return part != null ? part : read(snapshot, offset, length);
    } catch (IOException e) {
      if (!FileDescriptors.isLack(e)) {
        kept.withdraw();
      }
      throw e;
    }
  }

  /** Reads a whole snapshot, and throws if it is damaged. A damaged capture is withdrawn. */
  void verify(StoredSnapshot snapshot) throws IOException {
    KeptCapture kept = captureOf(snapshot).orElse(null);
    if (kept == null) {
      try (InputStream in = requireStore().open(group, snapshot)) {
        new SnapshotInput(in).finish();
      }
      return;
    }
    CRC32C crc = new CRC32C();
    for (long offset = 0; offset < snapshot.size(); offset += VERIFY_BYTES) {
      crc.update(read(snapshot, offset, VERIFY_BYTES));
    }
    if ((int) crc.getValue() != snapshot.checksum()) {
      kept.withdraw();
      throw new IOException("a file has changed, but the files of a checkpoint must not");
    }
  }

  private SnapshotStore requireStore() throws IOException {
    if (store == null) {
      throw new FileNotFoundException(
          "the node has no snapshot store (RaftNode.Builder.snapshots)");
    }
    return store;
  }
}
