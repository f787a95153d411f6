// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.backup.Backup;
import io.quorate.json.Caller;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.NettyTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A server with the default settings. Its groups beyond the first four are idle. */
final class Embedded implements Access {
  private final RaftServer server;
  private final List<RaftNode<?, ?>> nodes = new ArrayList<>();
  private final RaftNode<TypedCommand<Catalog, ?>, Bytes> typed;
  private final Caller<Catalog> catalog;
  private final Structures structures;
  private final BinaryCatalog values = new BinaryCatalog();
  private @Nullable SqlDatabase database;
  private @Nullable RaftNode<String, Long> sql;
  private @Nullable RaftNode<Bytes, Long> binary;

  Embedded(List<String> addresses, int number, Path directory, int groups) throws IOException {
    server = RaftServer.builder()
        .transport(NettyTransport.builder(CLUSTER, id(number))
            .listen(addresses.get(number))
            .build())
        .dataDirectory(directory.resolve("raft"))
        .seeds(seeds(addresses))
        .openAdministration(true)
        .start();
    var machine = Catalog.SERVICE.newStateMachine();
    typed = started(machine
        .configure(server.node(TYPED, machine, Catalog.SERVICE.commandCodec()))
        .changes());
    catalog = machine.caller(typed);
    structures = Structures.builder().clients().start(server, STRUCTURES);
    nodes.add(structures.node());
    if (groups > SQL) {
      database = new SqlDatabase(directory.resolve("state"));
      sql = started(server
          .node(SQL, database, Codec.utf8())
          .clients(Codec.int64())
          .query(SqlDatabase.SELECT, database::select));
    }
    if (groups > BINARY) {
      binary = started(server
          .node(BINARY, values, Codec.bytes())
          .clients(Codec.int64())
          .keys(Codec.int64(), Catalog.KEEP_KEYS, Catalog.MAX_KEYS)
          .query(BinaryCatalog.GET, values::get));
    }
    for (int group = BINARY + 1; group < groups; group++) {
      nodes.add(server.node(group, new BinaryCatalog(), Codec.bytes()).start());
    }
  }

  static NodeId id(int server) {
    return NodeId.of("n" + server);
  }

  static Map<NodeId, String> seeds(List<String> addresses) {
    return IntStream.range(0, addresses.size())
        .boxed()
        .collect(Collectors.toMap(Embedded::id, addresses::get));
  }

  static String seedsAsText(List<String> addresses) {
    return "n0=%s,n1=%s,n2=%s".formatted(addresses.toArray());
  }

  private <C, R> RaftNode<C, R> started(RaftNode.Builder<C, R> builder) throws IOException {
    RaftNode<C, R> node = builder.start();
    nodes.add(node);
    return node;
  }

  /** Makes this server the leader of all groups. */
  boolean lead() throws Exception {
    for (RaftNode<?, ?> node : nodes) {
      lead(node);
    }
    return true;
  }

  static boolean lead(RaftNode<?, ?> node) throws Exception {
    node.awaitReady();
    while (node.status().role() != RaftRole.LEADER) {
      var _ = Processes.retry(() -> node.transferLeadership(node.id()).join());
    }
    return true;
  }

  /** Takes a snapshot of each group. */
  void snapshot() {
    nodes.forEach(node -> node.snapshot().join());
  }

  void stop() {
    structures.close();
    server.close();
  }

  @Override
  public Caller<Catalog> catalog() {
    return catalog;
  }

  @Override
  public CompletableFuture<Changes<TypedCommand<Catalog, ?>>> changes(long from) {
    return typed.changes(from);
  }

  @Override
  public Structures structures() {
    return structures;
  }

  @Override
  public CompletableFuture<Applied<Long>> put(@Nullable String key, Bytes command) {
    RaftNode<Bytes, Long> node = Objects.requireNonNull(binary);
    return key == null ? node.propose(command) : node.proposeOnce(key, command);
  }

  @Override
  public CompletableFuture<Bytes> get(long key) {
    return Objects.requireNonNull(binary).read(() -> values.get(key));
  }

  @Override
  public CompletableFuture<Applied<Long>> update(String statement) {
    return Objects.requireNonNull(sql).propose(statement);
  }

  @Override
  public CompletableFuture<Long> select(String statement) {
    return CompletableFuture.completedFuture(Objects.requireNonNull(database).select(statement));
  }

  @Override
  public CompletableFuture<Backup> backup(Path file) {
    return Objects.requireNonNull(sql).backup(file);
  }
}
