// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import io.quorate.fixtures.Frozen;
import io.quorate.fixtures.StoredGroups;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code continues with the RocksDB log of each release that has groups. */
@Timeout(60)
class StoredGroupsTest {
  static List<Path> archives() throws IOException {
    return LogKind.ROCKS_DB.archive("groups.zip").files();
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("a log in tables and in the write-ahead log opens whole and continues")
  void groups(Path archive, @TempDir Path data) throws IOException {
    Frozen.unzip(archive, data);
    StoredGroups.assertContinue(data, each -> LogKind.ROCKS_DB.server(each).start());
  }
}
