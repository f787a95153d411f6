// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftListener;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.examples.torture.ServerProcess;
import io.quorate.fixtures.Await;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.rocksdb.RocksDB;

/** A server process of {@link CrashTest}. It speaks the protocol of {@link ServerProcess}. */
final class CrashServer {
  /** The log is short, and a transfer lasts long enough to be hit. */
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .electionTimeout(Duration.ofMillis(400))
      .requestTimeout(Await.LIMIT)
      .snapshots(SnapshotPolicy.builder()
          .everyEntries(40)
          .trailingEntries(10)
          .chunkBytes(8 << 10)
          .maxBytesPerSecond(1 << 20)
          .build())
      .build();

  private final RocksStore store;
  private final RaftNode<List<Change>, String> node;

  private CrashServer(NodeId self, CrashDisk disk, Map<NodeId, String> seeds) throws IOException {
    store = new RocksStore(disk.state());
    node = RaftNode.builder(new MarkingStore(store, disk), Change.CODEC)
        .transport(NettyTransport.builder("store", self)
            .listen(requireNonNull(seeds.get(self)))
            .build())
        .dataDirectory(disk.raft())
        .config(CONFIG)
        .seeds(seeds)
        .clients(Codec.utf8())
        .listener(new RaftListener() {
          @Override
          public void onFailure(String reason) {
            System.out.println("stopped " + reason);
            Runtime.getRuntime().halt(1);
          }
        })
        .start();
  }

  /** Takes the id, the directory, the seeds, and the directory with RocksDB's native library. */
  public static void main(String[] args) throws Exception {
    RocksDB.loadLibrary(List.of(args[3]));
    Callable<CrashServer> start = () -> new CrashServer(
        NodeId.of(args[0]), new CrashDisk(Path.of(args[1])), NodeAddress.parseSeeds(args[2]));
    CrashServer server = start.call();
    BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      List<String> words = List.of(line.split(" ", -1));
      if (words.get(1).equals("open")) {
        server = start.call();
      }
      var _ = server
          .answer(words.get(1), words.subList(2, words.size()))
          .handle((answer, failure) -> failure == null ? "ok " + answer : "unknown " + failure)
          .thenAccept(answer -> System.out.println(words.get(0) + " " + answer));
    }
    server.node.close();
  }

  private CompletableFuture<?> answer(String request, List<String> keys) {
    return switch (request) {
      case "add" ->
        node.propose(List.of(Change.add(keys.get(0), 1))).thenApply(applied -> applied.result());
      case "get" ->
        node.read(() -> String.join(" ", keys.stream().map(store::get).toList()));
      case "leader" -> node.read(() -> node.status().leader());
      case "first" -> CompletableFuture.completedFuture(node.status().firstIndex());
      case "open" -> CompletableFuture.completedFuture("");
      case "close" -> {
        node.close();
        yield CompletableFuture.completedFuture(node.status().lastIndex());
      }
      default -> throw new IllegalArgumentException(request);
    };
  }

  private static final class MarkingStore extends ForwardingStore {
    private final CrashDisk disk;

    MarkingStore(RocksStore store, CrashDisk disk) {
      super(store);
      this.disk = disk;
    }

    @Override
    public void sync() throws Exception {
      if (!Boolean.parseBoolean(System.getenv("QUORATE_SKIP_SYNC"))) {
        disk.recordSync(() -> disk.during(CrashDisk.Phase.SYNC, () -> {
          super.sync();
          return true;
        }));
      }
    }

    @Override
    public Capture snapshot(StatePosition position) {
      return disk.during(CrashDisk.Phase.CHECKPOINT, () -> super.snapshot(position));
    }

    @Override
    public void restore(InputStream in, StatePosition position) {
      disk.during(CrashDisk.Phase.RESTORE, () -> {
        super.restore(in, position);
        return true;
      });
    }
  }
}
