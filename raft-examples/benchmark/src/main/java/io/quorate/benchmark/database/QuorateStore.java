// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.database;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.StateDirectory;
import io.quorate.StatePosition;
import io.quorate.model.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/** A {@link Database} for Quorate, with snapshots as the manual shows them. */
public final class QuorateStore implements DurableStateMachine<Bytes, Bytes> {
  private final StateDirectory files;
  private final Database database;

  /** Opens the database in a new directory, as a copy of the given files or empty. */
  public QuorateStore(Path directory, @Nullable Path initial) throws IOException {
    files = StateDirectory.open(directory);
    database = new Database(files.current(), initial);
  }

  public Database database() {
    return database;
  }

  @Override
  public Bytes apply(Entry<Bytes> entry) {
    database.apply(entry.command().toByteArray());
    return Bytes.EMPTY;
  }

  @Override
  public StatePosition position() throws RocksDBException {
    return StatePosition.fromBytes(database.position());
  }

  @Override
  public void endBatch(StatePosition position) {
    database.commit(position.toBytes());
  }

  @Override
  public void sync() throws RocksDBException {
    database.sync();
  }

  @Override
  public Capture snapshot(StatePosition position) {
    return files.capture(database::checkpoint);
  }

  @Override
  public void restore(InputStream in, StatePosition position) throws IOException {
    database.restore(old -> files.restore(in, old));
  }
}
