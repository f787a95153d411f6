// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb.formats;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Frozen;
import io.quorate.fixtures.Journal;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.StoredGroups;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Writes the {@link StoredGroups} and a backup for {@code .ci/freeze-release}. Beside the data,
 * each archive has the files {@code journal-GROUP.txt} with the state, and
 * {@code cluster-GROUP.txt} with the number of the cluster.
 *
 * <p>Group 0 has a snapshot and entries after it, group 1 has only entries, and group 1000 has only
 * a snapshot. Group 2 was deleted. The server has restarted once, and is packed while it runs, as a
 * crash would leave it.
 */
@Timeout(60)
class GroupsFormatsWriter {
  private static final RaftConfig CONFIG = Steady.ALONE.toBuilder()
      .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder().trailingEntries(0).build())
      .build();

  @ParameterizedTest
  @EnumSource
  void groups(LogKind kind, @TempDir Path directory, @TempDir Path copy) throws IOException {
    try (RaftServer server = kind.server(directory).config(CONFIG).start()) {
      RaftNode<String, Long> first = use(server, 0, new Journal(), "first");
      first.snapshot().join();
      first.propose("after the snapshot").join();
      for (long group : List.of(1L, 2L, 1000L)) {
        use(server, group, new Journal(), "first");
      }
      server.delete(2);
    }
    try (RaftServer server = kind.server(directory).config(CONFIG).start()) {
      for (long group : List.of(0L, 1000L, 1L)) {
        Journal journal = new Journal();
        RaftNode<String, Long> node = use(server, group, journal, "second");
        if (group == 1000) {
          long last = node.snapshot().join().lastIncluded().index();
          Await.until(node, () -> node.status().firstIndex() > last);
        }
        describe(directory, group, node, journal);
      }
      Frozen.unzip(kind.archive("groups.zip").zip(directory), copy);
    }
    StoredGroups.assertContinue(copy, data -> kind.server(data).start());
  }

  @Test
  void backup(@TempDir Path data, @TempDir Path directory) throws IOException {
    try (RaftServer server = LogKind.FILES.server(data).start()) {
      Journal journal = new Journal();
      RaftNode<String, Long> node = use(server, 0, journal, "before");
      node.backup(directory.resolve("journal.backup")).join();
      describe(directory, 0, node, journal);
    }
    LogKind.FILES.archive("backup.zip").zip(directory);
  }

  /** Starts a node, and proposes commands of which one fails. */
  private static RaftNode<String, Long> use(
      RaftServer server, long group, Journal journal, String start) throws IOException {
    RaftNode<String, Long> node = server.node(group, journal, Codec.utf8()).start();
    node.propose(start + " start of group " + group).join();
    node.propose("").handle((applied, failure) -> "as intended").join();
    node.propose("after a failed command").join();
    return node;
  }

  private static void describe(
      Path directory, long group, RaftNode<String, Long> node, Journal journal) throws IOException {
    Files.writeString(
        directory.resolve("journal-" + group + ".txt"), node.read(journal::text).join());
    var cluster = node.status().configuration().cluster();
    Files.writeString(
        directory.resolve("cluster-" + group + ".txt"), cluster.high() + " " + cluster.low());
  }
}
