// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.ServersInMemory.Sum;
import io.quorate.directory.OwnerFile;
import io.quorate.log.SegmentLog;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server that keeps its log and its snapshots in one directory. */
@Timeout(60)
class ServerDirectoryTest {
  private static final NodeId A = NodeId.of("a");

  @TempDir
  private Path data;

  private static RaftNode.Builder<Long, Long> builder() {
    return builder(A);
  }

  private static RaftNode.Builder<Long, Long> builder(NodeId self) {
    return RaftNode.builder(new Sum(), Codec.int64())
        .config(RaftConfig.builder().electionTimeout(Duration.ofMillis(50)).build())
        .transport(new MemoryNetwork().transport(self));
  }

  @Test
  @DisplayName("a restarted server continues with the snapshot and the log of its data directory")
  void survivesRestart() throws Exception {
    Path directory = data.resolve("new/a");
    try (RaftNode<Long, Long> node =
        builder().dataDirectory(directory).bootstrap(List.of(A)).start()) {
      node.propose(5L).get();
      node.snapshot().get();
      assertThat(node.propose(7L).get().result()).isEqualTo(12);
    }
    try (RaftNode<Long, Long> node =
        builder().dataDirectory(directory).restart().start()) {
      assertThat(node.status().snapshotIndex()).isPositive();
      assertThat(node.propose(1L).get().result()).isEqualTo(13);
    }
  }

  private RaftNode.Builder<Long, Long> inCluster(String name) {
    Transport wire = new MemoryNetwork().transport(A);
    InvocationHandler named = (proxy, method, arguments) ->
        method.getName().equals("clusterName") ? name : method.invoke(wire, arguments);
    return builder().dataDirectory(data).transport((Transport) Proxy.newProxyInstance(
        Transport.class.getClassLoader(), new Class<?>[] {Transport.class}, named));
  }

  @Test
  @DisplayName("a directory belongs to the first cluster with a name that uses it")
  void refusesAnotherCluster() throws Exception {
    write(A, data);
    inCluster("shop").restart().start().close();
    assertThatThrownBy(() -> inCluster("staging").restart().start())
        .hasMessageContaining("contains the data of the cluster shop, not of staging");
    inCluster("shop").restart().start().close();
    Files.delete(data.resolve("cluster-name"));
    inCluster("renamed").restart().start().close();
  }

  @Test
  @DisplayName("a backup compacts no log, and restarts after backups do not let the log grow")
  void backupKeepsTheLog(@TempDir Path backups) throws Exception {
    write(A, data);
    RaftConfig config = RaftConfig.builder()
        .electionTimeout(Duration.ofMillis(50))
        .snapshots(SnapshotPolicy.builder().everyEntries(40).trailingEntries(0).build())
        .build();
    for (int life = 0; life < 5; life++) {
      try (var node = builder().config(config).dataDirectory(data).restart().start()) {
        for (int i = 0; i < 15; i++) {
          node.propose(1L).get();
        }
        node.backup(backups.resolve("b" + life)).get();
        node.propose(1L).get();
        if (life == 0) {
          assertThat(node.changes(1).get().entries()).isNotEmpty();
        } else if (life == 4) {
          assertThat(node.status().firstIndex()).isGreaterThan(1);
        }
      }
    }
  }

  private static void write(NodeId server, Path directory) throws Exception {
    try (RaftNode<Long, Long> node =
        builder(server).dataDirectory(directory).bootstrap(List.of(server)).start()) {
      node.propose(5L).get();
    }
  }

  @Test
  @DisplayName("if the path is too high, the advice names the directory of this server")
  void namesItsOwnDirectory() throws Exception {
    NodeId b = NodeId.of("b");
    write(A, data.resolve("a"));
    write(b, data.resolve("b"));
    assertThatThrownBy(() -> builder(b).dataDirectory(data).restart().start())
        .hasMessageContaining(data.resolve("b") + " is the data directory of a server");
  }

  @Test
  @DisplayName("if the log was renamed, the advice names it, and does not call it lost")
  void namesARenamedLog() throws Exception {
    write(A, data);
    Files.move(data.resolve("log"), data.resolve("log.old"));
    assertThatThrownBy(() -> builder().dataDirectory(data).restart().start())
        .hasMessageContaining(data.resolve("log.old") + " contains a log")
        .hasMessageNotContaining("move everything");
  }

  @Test
  @DisabledOnOs(OS.WINDOWS)
  @DisplayName("if a link leads to the log, the advice names the directory around the log")
  void namesTheDirectoryBehindALink() throws Exception {
    write(A, data.resolve("real"));
    Path link = Files.createSymbolicLink(data.resolve("link"), data.resolve("real/log"));
    assertThatThrownBy(() -> builder().dataDirectory(link).restart().start())
        .hasMessageContaining("is a part of the data directory");
  }

  @Test
  @DisplayName("a server needs either a data directory or a storage, not both")
  void refusesBoth() {
    assertThatThrownBy(() -> builder()
            .dataDirectory(data)
            .storage(MemoryLogStorage.create())
            .bootstrap(List.of(A))
            .start())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("either dataDirectory or storage");
    assertThat(data).isEmptyDirectory();
  }

  @Test
  @DisplayName("a server refuses the data directory of another one")
  void refusesOtherServer() throws IOException {
    builder().dataDirectory(data).bootstrap(List.of(A)).start().close();
    NodeId b = NodeId.of("b");
    assertThatThrownBy(() -> builder(b).dataDirectory(data).restart().start())
        .isInstanceOf(IOException.class)
        .hasMessageContaining("contains the data of server a, not of b. Correct the id or the path")
        .hasMessageEndingWith("no server has ever run with it, empty the directory");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "links need a privilege")
  @DisplayName("a server does not take its own log for other data if a link leads to it")
  void restartsWithLinks() throws IOException {
    Files.createSymbolicLink(
        data.resolve("log"), Files.createDirectories(data.resolve("volume/log")));
    Files.createSymbolicLink(data.resolve("current"), data);
    for (int start = 0; start < 2; start++) {
      try (RaftNode<Long, Long> node = builder().dataDirectory(data).join().start()) {
        assertThat(node.status().lastIndex()).isZero();
      }
    }
  }

  @Test
  @DisplayName("an operator can write the file with the id in an editor of Windows")
  void readsAnIdAfterAByteOrderMark() throws IOException {
    Files.writeString(data.resolve("node"), "\uFEFFa\r\n");
    assertThat(OwnerFile.read(data)).isEqualTo(A);
  }

  @Test
  @DisplayName("a failed start releases the data directory")
  void releasesDirectory() throws IOException {
    Files.writeString(data.resolve("snapshots"), "a file at the place of the directory");
    assertThatThrownBy(() -> builder().dataDirectory(data).bootstrap(List.of(A)).start())
        .isInstanceOf(IOException.class);
    SegmentLog.open(data.resolve("log")).close();
  }
}
