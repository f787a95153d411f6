// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static io.quorate.storage.rocksdb.Layouts.SELF;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.Recovery;
import io.quorate.StoppedServer;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.log.SegmentLog;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import io.quorate.spi.LogStorage;
import io.quorate.spi.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every way to open a path, against everything that can be there. The test is in this module
 * because only this module has all storages.
 */
@Tag("slow")
@Timeout(120)
@SuppressWarnings("NullAway.Init") // JUnit calls writeOriginals first.
class LayoutsTest {
  private static Layouts layouts;

  @TempDir
  private Path temporary;

  /** The columns of the table. */
  private enum Opener {
    NODE,
    SERVER,
    RESTORE,
    STOPPED_SERVER,
    SEGMENT_LOG,
    ROCKSDB_LOG,
    SNAPSHOT_STORE
  }

  @BeforeAll
  static void writeOriginals(@TempDir Path originals) throws Exception {
    layouts = new Layouts(originals);
  }

  /**
   * Checks one row. The columns are the {@link Opener}s: {@code O} opens the data, {@code -}
   * refuses and changes nothing, and {@code e} begins empty. A snapshot store may begin empty above
   * a log, because it overlooks no snapshot there.
   *
   * @param steps see {@link Layouts#create}
   * @param message part of the message with which a node refuses to start
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      # whole data
      node                                          | O O O O - - - |
      server                                        | - O O O - - - | Open it with RaftServer.builder()
      node/log                                      | - - - - O - - | storage(SegmentLog.open(
      node/snapshots                                | - - - - - - O | snapshots(FileSnapshotStore.open(
      rocksdb/log                                   | - - - - - O - | storage(RocksDbLogStorage.open(
      oldplain                                      | - - - - - O - | storage(RocksDbLogStorage.open(
      old                                           | - - - - - O - | and snapshots(FileSnapshotStore.open(
      old/snapshots                                 | - - - - - - O | contains snapshots
      b=backup @b                                   | - - - - - - - | quorate restore
      b=backup                                      | - - e - - - e | quorate restore
      # too high
      rocksdb                                       | - - - - - - - | and snapshots(FileSnapshotStore.open(
      log=oldplain                                  | - - - - - - e | storage(RocksDbLogStorage.open(
      n2=old                                        | - - - - - - - | storage(RocksDbLogStorage.open(
      n2=rocksdb                                    | - - - - - - - | storage(RocksDbLogStorage.open(
      n2=node                                       | - - - - - - - | Open it with dataDirectory(
      n2=node -n2/log n2/log/                       | - - - - - - - | Open it with dataDirectory(
      raft=node/log                                 | - - - - - - e | storage(SegmentLog.open(
      # too low
      node @log                                     | - - - - O - - | Open it with dataDirectory(
      node @snapshots                               | - - - - - - O | Open it with dataDirectory(
      young @snapshots                              | - - - - - - e | Open it with dataDirectory(
      old @rocksdb                                  | - - - - - - - | the database inside a RocksDB log
      # a part is missing
      node -log                                     | - - - - - - - | its log is missing
      young -log log/ log/lost+found/               | - - - - - - - | mount that volume
      young !log                                    | - - - - - - - | which does not exist
      node -log -node                               | - - - - - - - | contains snapshots
      node -log log.new=node/log log.damaged=node/log | - - - - - - - | rename
      node -log/acknowledged.mark                   | - - - - - - - | acknowledged.mark is missing
      node -log/.log                                | - - - - - - - | are missing
      node -snapshots                               | - - - - - - e | the snapshots are missing
      node -snapshots snapshots/                    | - - - - - - e | the snapshots are missing
      young !snapshots                              | - - - - - - e | which does not exist
      young -snapshots                              | O O O - - - e |
      node -snapshots/.snapshot                     | - O O O - - - | is missing. Check the path
      node -node                                    | O O O - - - - |
      node -log/lock -snapshots/lock                | O O O O - - - |
      !data @data                                   | - - - - - - - | which does not exist
      !volume2 @volume2/n2                          | - - - - - - - | which does not exist
      oldplain -identity                            | - - - - - - - | contains a RocksDB log
      oldplain -identity -acknowledged              | - - - - - - e | the database inside a RocksDB log
      oldplain -rocksdb                             | - - - - - - - | contains a RocksDB log
      oldplain !rocksdb                             | - - - - - - - | contains a RocksDB log
      oldplain -rocksdb/CURRENT                     | - - - - - - - | contains a RocksDB log
      oldplain -rocksdb/CURRENT -acknowledged       | - - - - - - - | contains a RocksDB log
      # preview 2 has created a data directory beside other data
      oldplain unused                               | - - - e - O - | contains a RocksDB log
      oldplain young                                | O O O O - O - |
      # a first start that crashed
      log/                                          | e e e - - - e |
      log/lock=unused/log/lock +log/acknowledged.mark.tmp | e e e - - - e |
      log=unused/log +node.tmp                      | e e e - - - e |
      unused -snapshots                             | e e e - - - e |
      # nothing of Quorate
      @new/n2                                       | e e e - e e e |
      lost+found/ +.DS_Store +Thumbs.db +._n2 .snapshot/daily=node | e e e - e e e |
      log/lost+found/ +log/.DS_Store +snapshots/Thumbs.db | e e e - - - e |
      rocksdb=ownrocksdb +identity +acknowledged +app.conf | e e e - - - e |
      ownrocksdb                                    | e e e - - - e |
      +web/node +web/log/access.log +snapshots/a.png | e e e - - - e |
      node db=ownrocksdb b=backup +app.conf         | O O O O - - - |
      """)
  void opensOrRefuses(String steps, String expected, @Nullable String message) throws IOException {
    assumeFalse(steps.contains("!") && OS.WINDOWS.isCurrentOs(), "links need a privilege");
    Path top = temporary.resolve("top");
    Path path = layouts.create(steps, top);
    Map<Path, Long> before = checksums(top);
    List<String> outcomes = new ArrayList<>();
    Map<Opener, String> refusals = new TreeMap<>();

    for (Opener opener : Opener.values()) {
      try {
        outcomes.add(findsData(opener, path) ? "O" : "e");
        Folders.delete(top);
        layouts.create(steps, top);
      } catch (IOException | IllegalStateException | IllegalArgumentException e) {
        outcomes.add("-");
        refusals.put(opener, String.valueOf(e.getMessage()));
        assertThat(checksums(top)).as("files after %s: %s", opener, e).isEqualTo(before);
      }
    }

    assertThat(String.join(" ", outcomes)).as("%s", refusals).isEqualTo(expected);
    if (message != null) {
      assertThat(refusals.get(Opener.NODE)).contains(message);
    }
  }

  private static boolean findsData(Opener opener, Path path) throws IOException {
    return switch (opener) {
      case NODE -> {
        // The second seed never answers, so an empty node stays empty.
        Map<NodeId, String> seeds = Map.of(SELF, "n2", NodeId.of("n9"), "n9");
        try (RaftNode<Long, Long> node =
            Layouts.node().dataDirectory(path).seeds(seeds).start()) {
          yield node.status().lastIndex() > 0;
        }
      }
      case SERVER -> {
        try (RaftServer server = Layouts.server().dataDirectory(path).start()) {
          if (server.groups().isEmpty()) {
            yield false;
          }
        }
        yield findsData(Opener.STOPPED_SERVER, path);
      }
      case RESTORE -> {
        Recovery.restore(layouts.backup(), path, SELF, Map.of(SELF, "n2"));
        yield findsData(Opener.STOPPED_SERVER, path);
      }
      case STOPPED_SERVER -> {
        try (StoppedServer server = StoppedServer.open(path)) {
          yield server.log().groups().stream()
              .filter(group -> group.value() != 9)
              .anyMatch(group -> server.log().log(group).orElseThrow().lastIndex() > 0);
        }
      }
      case SEGMENT_LOG -> hasGroups(SegmentLog.open(path));
      case ROCKSDB_LOG -> hasGroups(RocksDbLogStorage.open(path));
      case SNAPSHOT_STORE -> {
        try (SnapshotStore store = FileSnapshotStore.open(path)) {
          yield !store.list(GroupId.FIRST).isEmpty();
        }
      }
    };
  }

  private static boolean hasGroups(LogStorage storage) throws IOException {
    try (storage) {
      return !storage.groups().isEmpty();
    }
  }

  private static Map<Path, Long> checksums(Path top) throws IOException {
    Map<Path, Long> checksums = new TreeMap<>();
    try (Stream<Path> files = Files.walk(top)) {
      for (Path file : files.toList()) {
        CRC32C crc = new CRC32C();
        crc.update(Files.isRegularFile(file) ? Files.readAllBytes(file) : new byte[0]);
        checksums.put(top.relativize(file), crc.getValue());
      }
    }
    return checksums;
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(delimiter = '|', textBlock = """
      old             | storage(RocksDbLogStorage.open(
      n2=node         | Open it with dataDirectory(
      node @log       | Open it with dataDirectory(
      node -log       | its log is missing
      node -log log/  | its log is missing
      node -node      | write the id of the server into it
      b=backup @b     | is a backup
      """)
  void repairsRefuseWhatIsNoWholeDataDirectory(String steps, String message) throws IOException {
    Path path = layouts.create(steps, temporary);
    Map<Path, Long> before = checksums(temporary);

    assertThatThrownBy(() -> Recovery.cutLog(path)).hasMessageContaining(message);
    assertThatThrownBy(() -> Recovery.skip(path, GroupId.FIRST, 1)).hasMessageContaining(message);
    assertThatThrownBy(() -> Recovery.forceConfiguration(path, GroupId.FIRST, List.of(SELF)))
        .hasMessageContaining(message);

    assertThat(checksums(temporary)).isEqualTo(before);
  }

  @Test
  void theDataOfASingleNodeIsGroupZeroOfAServer() throws IOException {
    Path path = layouts.create("node", temporary);
    try (RaftServer server = Layouts.server().dataDirectory(path).start()) {
      assertThat(server.groups()).containsExactly(0L);
      RaftNode<Long, Long> node =
          server.node(0, new Sum(), Codec.int64()).restart().start();
      assertThat(node.propose(0L).join().result()).isEqualTo(43);
    }
  }

  @Test
  void aLogWithoutTheFileNodeIsNotGivenToAnotherServer() throws IOException {
    Path path = layouts.create("node -node", temporary);

    assertThatThrownBy(() -> RaftNode.builder(new Sum(), Codec.int64())
            .transport(new MemoryNetwork().transport(NodeId.of("n3")))
            .dataDirectory(path)
            .restart()
            .start())
        .hasMessageEndingWith("contains the data of server n2, not of n3");
    assertThat(path.resolve("node")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"snapshots", "own", "."})
  void aNodeWithAStoreOfItsOwnStartsAndRestarts(String store) throws IOException {
    for (long sum = 1; sum <= 2; sum++) {
      try (RaftNode<Long, Long> node = Layouts.node()
          .dataDirectory(temporary)
          .snapshots(FileSnapshotStore.open(temporary.resolve(store)))
          .seeds(Map.of(SELF, "n2"))
          .start()) {
        assertThat(node.propose(1L).join().result()).isEqualTo(sum);
        node.snapshot().join();
        Await.until(node, () -> node.status().firstIndex() > 1);
      }
    }
  }

  @Test
  void verifyingFindsAMissingSnapshot() throws IOException {
    Path path = layouts.create("node -snapshots/.snapshot", temporary);
    try (StoppedServer server = StoppedServer.open(path)) {
      assertThat(server.verify()).singleElement().asString().contains("is missing");
    }
  }
}
