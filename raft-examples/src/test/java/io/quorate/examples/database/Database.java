// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import io.quorate.DurableStateMachine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

/** The databases that have a store. */
enum Database {
  ROCKSDB,
  SQLITE;

  /** An open store, and its read of a key. */
  record Store(DurableStateMachine<List<Change>, String> machine, UnaryOperator<String> get) {}

  Store open(Path directory) throws IOException {
    if (this == ROCKSDB) {
      RocksStore store = new RocksStore(directory);
      return new Store(store, store::get);
    }
    SqlKeyValues store = new SqlKeyValues(directory);
    return new Store(store, store::get);
  }
}
