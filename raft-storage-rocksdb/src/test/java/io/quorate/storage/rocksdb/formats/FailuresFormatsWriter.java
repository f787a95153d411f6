// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import static io.quorate.storage.rocksdb.formats.StoredFailures.APPLIED;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.IN_DATABASE;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.node;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.start;
import static io.quorate.storage.rocksdb.formats.StoredFeatures.text;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CommandFailedException;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Frozen;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes the {@link StoredFailures} for {@code .ci/freeze-release}. */
@Timeout(60)
class FailuresFormatsWriter {
  @ParameterizedTest
  @EnumSource
  void write(LogKind kind, @TempDir Path directory, @TempDir Path copy) throws IOException {
    try (RaftServer server = kind.server(directory).start()) {
      DurableDiary diary = new DurableDiary(directory.resolve("database"));
      var node = start(node(server, IN_DATABASE, diary));
      // The keys are refused until the leader has switched them on.
      Await.until(
          node,
          () -> node.proposeOnce(APPLIED.get(0), APPLIED.get(0))
              .handle((done, failure) -> done != null)
              .join());
      for (int i = 0; i < StoredFailures.FAILURES; i++) {
        assertThatThrownBy(node.proposeOnce(StoredFailures.keyOf(i), Diary.BLOT)::join)
            .hasCauseInstanceOf(CommandFailedException.class);
      }
      long last = node.proposeOnce(APPLIED.get(1), APPLIED.get(1)).join().index();
      Await.until(node, () -> diary.position().index() >= last);
      Files.writeString(directory.resolve("diary.txt"), text(node, diary));
      Frozen.unzip(kind.archive(StoredFailures.ARCHIVE).zip(directory), copy);
    }
    StoredFailures.assertContinue(kind, copy, Bytes.EMPTY);
  }
}
