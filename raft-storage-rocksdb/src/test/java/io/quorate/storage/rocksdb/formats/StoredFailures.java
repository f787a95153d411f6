// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import static io.quorate.storage.rocksdb.formats.StoredFeatures.IN_DATABASE;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.node;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.start;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.Entry;
import io.quorate.RaftServer;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.spi.LogStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * The content of {@code failures.zip}: a server with a database, as a crash would leave it. So many
 * commands with idempotency keys have failed that the hard state abbreviates their list. Beside the
 * server, the archive has the database and {@code diary.txt}.
 */
final class StoredFailures {
  static final String ARCHIVE = "failures.zip";
  static final int FAILURES = 40;

  /** The commands before and after those that have failed. Each is also its own key. */
  static final List<String> APPLIED = List.of("first", "last");

  private static final GroupId GROUP = new GroupId(IN_DATABASE);

  /** The empty required field 1,001, by which the releases up to preview 9 mark such a list. */
  static final Bytes OLD_FACTS =
      Bytes.wrap(HexFormat.of().parseHex("00000001" + "000003e9" + "00000000"));

  private StoredFailures() {}

  static String keyOf(int failure) {
    return "failed-" + failure;
  }

  /** Checks that a server with these files and facts still knows which commands have failed. */
  static void assertContinue(LogKind kind, Path data, Bytes facts) throws IOException {
    try (LogStorage log = kind.log(data)) {
      assertThat(log.recover(GROUP).orElseThrow().hardState().leftOut()).hasSizeLessThan(FAILURES);
      assertThat(log.facts(GROUP)).isEqualTo(facts);
    }
    String stored = Files.readString(data.resolve("diary.txt"));
    Instant expiry =
        Instant.parse(stored.substring(0, stored.indexOf(' '))).plus(StoredFeatures.KEEP);
    try (RaftServer server = kind.server(data).start()) {
      Diary diary = new DurableDiary(data.resolve("database"));
      var node = start(node(server, IN_DATABASE, diary).restart());
      assertThat(text(node, diary)).isEqualTo(stored);
      assertThat(node.changes(1).join().entries()).map(Entry::command).isEqualTo(APPLIED);
      if (Instant.now().isBefore(expiry.minus(Duration.ofDays(1)))) {
        for (String key : APPLIED) {
          assertThatThrownBy(node.proposeOnce(key, "another command")::join)
              .cause()
              .matches(cause -> cause instanceof CommandFailedException e && e.isKeyReused());
        }
      }
      // A command that fails frees its key.
      for (int failure : List.of(0, FAILURES / 2, FAILURES - 1)) {
        assertThat(node.proposeOnce(keyOf(failure), "again").join().result()).startsWith("again");
      }
    }
  }
}
