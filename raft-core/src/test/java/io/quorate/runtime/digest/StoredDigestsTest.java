// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.snapshot.FileSnapshotStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredDigestsTest {
  private static final List<KeyedDigest> DIGESTS =
      List.of(new KeyedDigest(3, new EntryId(4, 5), -6));
  private static final Bytes BYTES = new StoredDigests(1, 2, 25, DIGESTS).toBytes();

  private static final String HEADER = "51444731" + "0000000000000001" + "00000002";
  private static final String JDK_25 =
      "4a444b00" + "00000019" + "0".repeat(32) + "0000000000000004";
  private static final String DIGEST =
      "0000000000000003" + "0000000000000004" + "0000000000000005" + "fffffffffffffffa";

  private static Bytes withChecksum(String hex) {
    byte[] content = HexFormat.of().parseHex(hex);
    CRC32C crc = new CRC32C();
    crc.update(content);
    return Bytes.wrap(ByteBuffer.allocate(content.length + Integer.BYTES)
        .put(content)
        .putInt((int) crc.getValue())
        .array());
  }

  @Test
  @DisplayName("the format stays")
  void format() {
    assertThat(BYTES).isEqualTo(withChecksum(HEADER + JDK_25 + DIGEST));
    StoredDigests read = requireNonNull(StoredDigests.fromBytes(BYTES));
    assertThat(read.digests()).isEqualTo(DIGESTS);
    assertThat(read.jdk()).isEqualTo(25);
  }

  @Test
  @DisplayName("digests that preview 10 has stored name no JDK, also behind a row that it has kept")
  void unknownJdk() {
    StoredDigests plain = requireNonNull(StoredDigests.fromBytes(withChecksum(HEADER + DIGEST)));
    assertThat(plain.digests()).isEqualTo(DIGESTS);
    assertThat(plain.jdk()).isEqualTo(StoredDigests.UNKNOWN_JDK);

    StoredDigests continued = requireNonNull(
        StoredDigests.fromBytes(withChecksum(HEADER + JDK_25 + DIGEST + DIGEST.replace('4', '7'))));
    assertThat(continued.digests()).map(KeyedDigest::index).containsExactly(4L, 7L);
    assertThat(continued.jdk()).isEqualTo(StoredDigests.UNKNOWN_JDK);
  }

  @Test
  @DisplayName("a changed or incomplete file gives no digests")
  void damage() {
    for (int i = 0; i < BYTES.size(); i++) {
      byte[] changed = BYTES.toByteArray();
      changed[i] ^= 1;
      assertThat(StoredDigests.fromBytes(Bytes.wrap(changed))).isNull();
      assertThat(StoredDigests.fromBytes(Bytes.wrap(Arrays.copyOf(BYTES.toByteArray(), i))))
          .isNull();
    }
  }

  @Test
  @DisplayName("the journal keeps the newest digest, and spreads the others over the log")
  void thinning() {
    DigestJournal journal = new DigestJournal(List.of());
    for (long index = 1; index <= 10_000; index++) {
      journal.add(new KeyedDigest(0, new EntryId(index, 1), index));
    }

    List<KeyedDigest> kept = journal.from(0, /* withOwn= */ true);
    assertThat(kept).hasSize(DigestJournal.MAX_DIGESTS);
    assertThat(kept.getLast().index()).isEqualTo(10_000);
    for (int i = 1; i < kept.size(); i++) {
      assertThat(kept.get(i).index() - kept.get(i - 1).index()).isBetween(1L, 400L);
    }
    assertThat(journal.from(9_000, /* withOwn= */ true)).allMatch(one -> one.index() >= 9_000);
  }

  @Test
  @DisplayName("files keep the last digests of each group until the group or its log is gone")
  void files(@TempDir Path directory) throws IOException {
    GroupId kept = new GroupId(1);
    GroupId removed = new GroupId(2);
    GroupId withoutLog = new GroupId(11);
    try (FileSnapshotStore store = FileSnapshotStore.open(directory)) {
      for (GroupId group : List.of(kept, removed, withoutLog)) {
        store.storeDigests(group, Bytes.wrap(new byte[100]));
        store.storeDigests(group, BYTES);
      }
      store.remove(removed);
    }

    try (FileSnapshotStore store = FileSnapshotStore.open(directory)) {
      store.resumeRemovals(Set.of(kept, removed));
      assertThat(store.digests(kept)).isEqualTo(BYTES);
      assertThat(store.digests(removed)).isEqualTo(Bytes.EMPTY);
      assertThat(store.digests(withoutLog)).isEqualTo(Bytes.EMPTY);
    }
  }
}
