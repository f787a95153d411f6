// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;

/**
 * The content of {@code features.zip}: a closed server with timers, idempotency keys, stored
 * digests, stored facts and a light snapshot. Each group has used a key and a timer before a
 * snapshot, and again after it. From preview 4 on, the database has taken a further light snapshot
 * at its close.
 *
 * <pre>
 *   data, or log and snapshots   the server; see {@link LogKind}
 *   database                     the state of the group {@link #IN_DATABASE}
 *   diary-GROUP.txt              the text of a group's {@link Diary}
 *   database.backup              a backup of the group {@link #IN_DATABASE}
 *   diary-backup.txt             the text in that backup
 * </pre>
 */
final class StoredFeatures {
  static final String ARCHIVE = "features.zip";
  static final long IN_MEMORY = 0;
  static final long IN_DATABASE = 1;

  /** The commands with keys. Each is also its own key. */
  static final String BEFORE = "before-the-snapshot";

  static final String AFTER = "after-the-snapshot";

  /** The stored facts of each group: the optional field 999, which no release knows. */
  static final Bytes FACTS =
      Bytes.wrap(HexFormat.of().parseHex("00000001" + "000003e7" + "00000002" + "cafe"));

  /** The longest time that keys can be kept. */
  static final Duration KEEP = Duration.ofDays(3650);

  private StoredFeatures() {}

  static RaftNode.Builder<String, String> node(RaftServer server, long group, Diary diary) {
    return server.node(group, diary, Codec.utf8()).keys(Codec.utf8(), KEEP);
  }

  static RaftNode<String, String> start(RaftNode.Builder<String, String> builder)
      throws IOException {
    RaftNode<String, String> node = builder.start();
    node.campaign();
    return node;
  }

  static String text(RaftNode<?, ?> node, Diary diary) {
    return node.read(() -> diary.text).join();
  }
}
