// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.benchmark.database.Database;
import io.quorate.benchmark.database.QuorateStore;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A server of Quorate with a database. Server 0 leads, however busy the disk is. */
final class QuorateDatabase implements Target, DatabaseServer {
  static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

  private static final SnapshotPolicy POLICY =
      SnapshotPolicy.builder().everyEntries(2000).trailingEntries(1000).build();

  private final QuorateStore store;
  private final RaftNode<Bytes, Bytes> node;

  QuorateDatabase(HostSettings settings, int number) throws IOException {
    Path directory = settings.directory(number);
    store = new QuorateStore(directory.resolve("state"), settings.initialDatabase(number));
    node = RaftNode.builder(store, Codec.bytes())
        .transport(QuorateServer.transport(settings, number))
        .dataDirectory(directory.resolve("raft"))
        .seeds(QuorateServer.seeds(settings))
        .config(RaftConfig.builder()
            .snapshots(POLICY)
            .requestTimeout(LONG_TIMEOUT)
            .maxWriteStall(Duration.ofMinutes(1))
            .maxApplyStall(Duration.ofMinutes(1))
            .electionTimers(number == 0)
            .build())
        .clients(Codec.bytes())
        .openAdministration(true)
        .start();
  }

  @Override
  public boolean isReady() {
    return node.status().leader() != null;
  }

  @Override
  public boolean takesLoad() {
    return node.id().equals(node.status().leader());
  }

  @Override
  public CompletableFuture<?> send(byte[] command) {
    return node.propose(Bytes.wrap(command));
  }

  @Override
  public Database database() {
    return store.database();
  }

  @Override
  public void compactLog() {
    long end = node.status().lastIndex() + POLICY.keep() * POLICY.everyEntries();
    long begin = System.nanoTime();
    while (node.status().firstIndex() <= end) {
      if (System.nanoTime() - begin > TimeUnit.MINUTES.toNanos(2)) {
        throw new IllegalStateException("the leader does not compact its log: " + node.status());
      }
      Stream.generate(() -> send(new byte[1])).limit(200).toList().forEach(CompletableFuture::join);
    }
  }

  @Override
  public CompletableFuture<?> addLearner(HostSettings learner) {
    int number = learner.server();
    return node.change(it -> it.addLearner(QuorateServer.id(number), learner.address(number)));
  }

  @Override
  public CompletableFuture<?> removeLearner(HostSettings learner) {
    return node.change(it -> it.remove(QuorateServer.id(learner.server())));
  }
}
