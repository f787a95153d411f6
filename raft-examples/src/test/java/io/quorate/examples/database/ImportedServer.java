// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.StatePosition;
import io.quorate.fixtures.Await;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/** A process that imports a RocksDB or serves it, and halts at a given step. */
final class ImportedServer extends ForwardingStore {
  static final int HALTED = 77;

  /** The places at which a server can be killed on its way to the imported state. */
  enum Step {
    RECEIVING,
    BEFORE_RESTORE,
    UNPACKING,
    BEFORE_POSITION,
    BEFORE_SYNC,
    NONE
  }

  private final Step haltAt;

  private ImportedServer(RocksStore store, Step haltAt) {
    super(store);
    this.haltAt = haltAt;
  }

  private static void haltIf(boolean isDue) {
    if (isDue) {
      Runtime.getRuntime().halt(HALTED);
    }
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    haltIf(haltAt == Step.BEFORE_RESTORE);
    InputStream beginning = new ByteArrayInputStream(in.readNBytes(1 << 20)) {
      @Override
      public void close() {
        haltIf(haltAt == Step.UNPACKING);
      }
    };
    super.restore(new SequenceInputStream(beginning, in), position);
    haltIf(haltAt == Step.BEFORE_POSITION);
  }

  @Override
  public void sync() throws Exception {
    haltIf(haltAt == Step.BEFORE_SYNC);
    super.sync();
  }

  /** Returns a checksum of the values of the keys 0, 1, 2 and so on. */
  static String contentOf(RocksStore store) {
    CRC32C crc = new CRC32C();
    int rows = 0;
    for (String value = store.get("0"); !value.isEmpty(); value = store.get("" + ++rows)) {
      crc.update(value.getBytes(UTF_8));
    }
    return rows + " rows with the checksum " + crc.getValue();
  }

  static Map<NodeId, String> seeds(String addresses) {
    Map<NodeId, String> seeds = new TreeMap<>();
    for (String address : addresses.split(",", -1)) {
      seeds.put(NodeId.of("n" + (seeds.size() + 1)), address);
    }
    return seeds;
  }

  /** Takes a directory, and then the bytes after which an import halts, or id, step and seeds. */
  public static void main(String[] arguments) throws Exception {
    Path home = Path.of(arguments[0]);
    if (arguments.length == 2) {
      RocksStore source = new RocksStore(home.resolve("source"));
      long limit = Long.parseLong(arguments[1]);
      Recovery.importState(
          source, home.resolve("backup"), GroupId.FIRST, bytes -> haltIf(bytes > limit));
      source.onClosed();
    } else {
      serve(home, NodeId.of(arguments[1]), Step.valueOf(arguments[2]), seeds(arguments[3]));
    }
  }

  private static void serve(Path home, NodeId self, Step haltAt, Map<NodeId, String> seeds)
      throws Exception {
    RocksStore store = new RocksStore(home.resolve("state-" + self));
    try (var node = RaftNode.builder(new ImportedServer(store, haltAt), Change.CODEC)
        .transport(NettyTransport.builder("store", self).listen(seeds.get(self)).build())
        .config(RaftConfig.builder().requestTimeout(Await.LIMIT).build())
        .dataDirectory(home.resolve(self.value()))
        .seeds(seeds)
        .start()) {
      Await.until(
          node,
          () -> haltAt != Step.RECEIVING
              || StoreFiles.filesIn(home.resolve(self + "/snapshots"), "").stream()
                  .anyMatch(file -> file.length() > 1 << 20));
      haltIf(haltAt == Step.RECEIVING);
      while (!node.health().ready()) {
        Thread.sleep(50); // The test ends this process if a transfer takes too long.
      }
      node.propose(List.of(Change.put(self.value(), "runs"))).join();
      System.out.println(contentOf(store));
      System.in.readAllBytes();
    }
  }
}
