// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.fixtures.Journal;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.ClusterNumber;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's code continues with the RocksDB log of each release that has groups. */
@Timeout(60)
class StoredGroupsTest {
  private static final List<Long> GROUPS = List.of(0L, 1L, 1000L);

  static List<Path> archives() throws IOException {
    try (Stream<Path> releases = Files.list(Path.of("src/test/resources/formats"))) {
      return releases
          .map(each -> each.resolve("groups.zip"))
          .filter(Files::exists)
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("archives")
  @DisplayName("a log in tables and in the write-ahead log opens whole and continues")
  void groups(Path archive, @TempDir Path data) throws IOException {
    unzip(archive, data);
    Map<Long, String> journals = new HashMap<>();
    for (long group : GROUPS) {
      journals.put(group, Files.readString(data.resolve("journal-" + group + ".txt")));
    }
    // The second start reads what the release has written together with what today's code added.
    for (int start = 0; start < 2; start++) {
      try (RaftServer server = open(data)) {
        assertThat(server.groups()).containsExactlyInAnyOrderElementsOf(GROUPS);
        for (long group : GROUPS) {
          Journal journal = new Journal();
          RaftNode<String, Long> node =
              server.node(group, journal, Codec.utf8()).restart().start();
          node.campaign();
          assertThat(node.read(journal::text).join()).isNotEmpty().isEqualTo(journals.get(group));
          ClusterNumber cluster = node.status().configuration().cluster();
          assertThat(data.resolve("cluster-" + group + ".txt"))
              .hasContent(cluster.high() + " " + cluster.low());

          node.propose("today").join();
          if (group == 0) {
            node.snapshot().join();
          }
          String longer = node.read(journal::text).join();
          assertThat(longer).startsWith(journals.put(group, longer)).endsWith(" today\n");
        }
      }
    }
  }

  private static RaftServer open(Path data) throws IOException {
    return RaftServer.builder()
        .transport(new MemoryNetwork().transport(NodeId.of("n1")))
        .storage(RocksDbLogStorage.open(data.resolve("log")))
        .snapshots(FileSnapshotStore.open(data.resolve("snapshots")))
        .start();
  }

  private static void unzip(Path archive, Path directory) throws IOException {
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = directory.resolve(entry.getName());
        Files.createDirectories(file.getParent());
        Files.copy(in, file);
      }
    }
  }
}
