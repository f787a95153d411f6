// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.backup.Backup;
import io.quorate.json.Caller;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import io.quorate.structures.RemoteStructures;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.RaftClient;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The clients of a process that is no server. */
final class Remote implements Access {
  private final RaftClient<TypedCommand<Catalog, ?>, Bytes> typed;
  private final Caller<Catalog> catalog;
  private final Structures structures;
  private final RaftClient<String, Long> sql;
  private final RaftClient<Bytes, Long> binary;

  Remote(List<String> addresses) {
    typed = Catalog.SERVICE.clientBuilder(CLUSTER).servers(addresses).build();
    catalog = Catalog.SERVICE.caller(typed);
    structures =
        RemoteStructures.connect(CLUSTER, client -> client.servers(addresses).group(STRUCTURES));
    sql = RaftClient.builder(CLUSTER, Codec.utf8(), Codec.int64())
        .servers(addresses)
        .group(SQL)
        .build();
    binary = RaftClient.builder(CLUSTER, Codec.bytes(), Codec.int64())
        .servers(addresses)
        .group(BINARY)
        .build();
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
    return key == null ? binary.propose(command) : binary.proposeOnce(key, command);
  }

  @Override
  public CompletableFuture<Bytes> get(long key) {
    return binary.query(BinaryCatalog.GET, key);
  }

  @Override
  public CompletableFuture<Applied<Long>> update(String statement) {
    return sql.propose(statement);
  }

  @Override
  public CompletableFuture<Long> select(String statement) {
    return sql.query(SqlDatabase.SELECT, statement);
  }

  @Override
  public CompletableFuture<Backup> backup(Path file) {
    return sql.backup(file);
  }
}
