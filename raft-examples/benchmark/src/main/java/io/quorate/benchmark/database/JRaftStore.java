// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.database;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.quorate.examples.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * A {@link Database} for SOFAJRaft. A snapshot is a checkpoint, and a restore links the received
 * tables, so the state is written only once.
 */
public final class JRaftStore extends StateMachineAdapter {
  private static final String CHECKPOINT = "checkpoint";

  private final Path directory;
  private final Database database;

  /** Opens the database in a new directory, as a copy of the given files or empty. */
  public JRaftStore(Path directory, @Nullable Path initial) throws IOException {
    this.directory = directory;
    database = new Database(directory, initial);
  }

  public Database database() {
    return database;
  }

  @Override
  public void onApply(Iterator entries) {
    List<Closure> waiting = new ArrayList<>();
    for (; entries.hasNext(); entries.next()) {
      byte[] command = new byte[entries.getData().remaining()];
      entries.getData().duplicate().get(command);
      database.apply(command);
      if (entries.done() != null) {
        waiting.add(entries.done());
      }
    }
    database.commit(Database.key(entries.getIndex() - 1));
    waiting.forEach(done -> done.run(Status.OK()));
  }

  @Override
  public void onSnapshotSave(SnapshotWriter writer, Closure done) {
    Path checkpoint = Path.of(writer.getPath(), CHECKPOINT);
    try {
      database.checkpoint(checkpoint);
      LargeState.files(checkpoint)
          .forEach(file -> writer.addFile(CHECKPOINT + "/" + file.getFileName()));
      done.run(Status.OK());
    } catch (IOException | RocksDBException e) {
      done.run(new Status(RaftError.EIO, "%s", e));
    }
  }

  @Override
  public boolean onSnapshotLoad(SnapshotReader reader) {
    try {
      database.restore(old -> {
        old.close();
        Directories.delete(directory);
        LargeState.link(Path.of(reader.getPath(), CHECKPOINT), directory);
      });
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
