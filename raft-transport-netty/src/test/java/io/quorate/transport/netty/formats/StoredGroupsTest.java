// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.Recovery;
import io.quorate.fixtures.Frozen;
import io.quorate.fixtures.Journal;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.StoredGroups;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code continues with the groups and the backup of each release. */
@Timeout(60)
@Tag("slow")
class StoredGroupsTest {
  private static final NodeId SELF = NodeId.of("n1");

  static List<Path> releases() throws IOException {
    return StoredFormats.releases();
  }

  @ParameterizedTest
  @MethodSource("releases")
  @DisplayName("a server with several groups opens whole and continues")
  void groups(Path release, @TempDir Path data) throws IOException {
    Frozen.unzip(release.resolve("groups.zip"), data);
    StoredGroups.assertContinue(data, StoredGroupsTest::open);
  }

  @ParameterizedTest
  @MethodSource("releases")
  @DisplayName("a backup begins a new cluster with its whole state")
  void backup(Path release, @TempDir Path data) throws IOException {
    Frozen.unzip(release.resolve("backup.zip"), data);
    String stored = Files.readString(data.resolve("journal-0.txt"));

    Recovery.restore(
        data.resolve("journal.backup"), data.resolve("data"), SELF, Map.of(SELF, "n1"));

    try (RaftServer server = open(data)) {
      Journal journal = new Journal();
      RaftNode<String, Long> node = server.node(0, journal, Codec.utf8()).start();
      node.campaign();
      assertThat(node.read(journal::text).join()).isNotEmpty().isEqualTo(stored);
      node.propose("today").join();
      assertThat(node.read(journal::text).join()).startsWith(stored).endsWith(" today\n");
    }
  }

  private static RaftServer open(Path data) throws IOException {
    return RaftServer.builder()
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(data.resolve("data"))
        .seeds(Map.of(SELF, "n1"))
        .config(Steady.ALONE)
        .start();
  }
}
