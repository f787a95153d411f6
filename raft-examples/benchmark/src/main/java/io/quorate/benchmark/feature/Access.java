// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.feature;

import io.quorate.Applied;
import io.quorate.Changes;
import io.quorate.backup.Backup;
import io.quorate.json.Caller;
import io.quorate.json.TypedCommand;
import io.quorate.model.Bytes;
import io.quorate.structures.Structures;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** All features of a cluster of Quorate, through the nodes of a server or through clients. */
interface Access {
  String CLUSTER = "bench";

  // The first two groups are those of a Spring Boot application.
  int TYPED = 0;
  int STRUCTURES = 1;
  int SQL = 2;
  int BINARY = 3;

  Caller<Catalog> catalog();

  CompletableFuture<Changes<TypedCommand<Catalog, ?>>> changes(long from);

  Structures structures();

  /** Sends a command to the {@link BinaryCatalog}, with an idempotency key unless that is null. */
  CompletableFuture<Applied<Long>> put(@Nullable String key, Bytes command);

  CompletableFuture<Bytes> get(long key);

  CompletableFuture<Applied<Long>> update(String sql);

  CompletableFuture<Long> select(String sql);

  /** Starts a backup of the {@link SqlDatabase}. */
  CompletableFuture<Backup> backup(Path file);
}
