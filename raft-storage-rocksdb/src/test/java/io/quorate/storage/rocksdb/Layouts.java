// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Folders;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.snapshot.FileSnapshotStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** The things that a test can find at a path: data of server n2 in each layout, and other files. */
final class Layouts {
  static final NodeId SELF = NodeId.of("n2");

  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(50))
      .requestTimeout(Duration.ofSeconds(60))
      .snapshots(SnapshotPolicy.builder().trailingEntries(0).keep(1).build())
      .build();

  private final Path originals;

  /** Writes the originals, which {@link #create} copies. */
  Layouts(Path originals) throws IOException, RocksDBException {
    this.originals = originals;
    TestLogs.reopen(originals.resolve("native library"));
    run(node().dataDirectory(originals.resolve("node")));
    try (RaftNode<Long, Long> node = node()
        .dataDirectory(originals.resolve("young"))
        .bootstrap(List.of(SELF))
        .start()) {
      node.propose(42L).join();
    }
    node().dataDirectory(originals.resolve("unused")).join().start().close();
    run(node()
        .storage(RocksDbLogStorage.open(originals.resolve("rocksdb/log")))
        .snapshots(FileSnapshotStore.open(originals.resolve("rocksdb/snapshots"))));
    try (RaftServer server = server()
        .dataDirectory(originals.resolve("server"))
        .seeds(Map.of(SELF, "n2"))
        .start()) {
      server.node(7, new Sum(), Codec.int64()).start().propose(42L).join();
      RaftNode<Long, Long> other = server.node(9, new Sum(), Codec.int64()).start();
      other.propose(42L).join();
      other.backup(backup()).join();
      server.delete(9);
    }
    OldServers.unpack("killed/n2", originals.resolve("old"));
    OldServers.unpack("plain/n2", originals.resolve("oldplain"));
    try (Options options = new Options().setCreateIfMissing(true);
        RocksDB own = RocksDB.open(options, originals.resolve("ownrocksdb").toString())) {
      own.put(new byte[1], "a row".getBytes(StandardCharsets.UTF_8));
    }
  }

  static RaftNode.Builder<Long, Long> node() {
    return RaftNode.builder(new Sum(), Codec.int64())
        .config(CONFIG)
        .transport(new MemoryNetwork().transport(SELF));
  }

  static RaftServer.Builder server() {
    return RaftServer.builder().config(CONFIG).transport(new MemoryNetwork().transport(SELF));
  }

  private static void run(RaftNode.Builder<Long, Long> builder) throws IOException {
    try (RaftNode<Long, Long> node = builder.bootstrap(List.of(SELF)).start()) {
      node.propose(42L).join();
      node.snapshot().join();
      Await.until(node, () -> node.status().firstIndex() > 1);
      node.propose(1L).join();
    }
  }

  /** Returns a backup of group 9, of which no layout has data. */
  Path backup() {
    return originals.resolve("backup");
  }

  /**
   * Creates a layout in a new directory, and returns the path to open.
   *
   * @param steps words: {@code node} copies that original to the top, and {@code a/b=node} to a/b.
   *     {@code +x} writes the file x, {@code x/} creates a directory, {@code -x} deletes everything
   *     whose name ends with x, and {@code !x} replaces x by a dangling link. {@code @x} chooses x
   *     as the path to open.
   */
  Path create(String steps, Path top) throws IOException {
    Path chosen = Files.createDirectories(top);
    for (String step : steps.split(" +", -1)) {
      Path path = top.resolve(step.substring(1));
      switch (step.charAt(0)) {
        case '@' -> chosen = path;
        case '+' -> Files.writeString(withParent(path), "a file of the application");
        case '-' -> delete(path);
        case '!' -> {
          delete(path);
          Files.createSymbolicLink(withParent(path), top.resolve("volume/not/mounted"));
        }
        default -> add(step, top);
      }
    }
    return chosen;
  }

  private void add(String step, Path top) throws IOException {
    if (step.endsWith("/")) {
      Files.createDirectories(top.resolve(step));
      return;
    }
    int equals = step.indexOf('=');
    Path from = originals.resolve(step.substring(equals + 1));
    Path to = top.resolve(step.substring(0, Math.max(0, equals)));
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Files.copy(file, withParent(to.resolve(from.relativize(file))));
      }
    }
  }

  private static Path withParent(Path file) throws IOException {
    Files.createDirectories(file.getParent());
    return file;
  }

  private static void delete(Path pattern) throws IOException {
    try (Stream<Path> siblings = Files.list(withParent(pattern).getParent())) {
      for (Path sibling : siblings.toList()) {
        if (sibling.toString().endsWith(pattern.getFileName().toString())) {
          Folders.delete(sibling);
        }
      }
    }
  }
}
