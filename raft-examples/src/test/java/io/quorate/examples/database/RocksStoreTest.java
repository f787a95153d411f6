// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.database;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.StatePosition;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksStoreTest {
  /** A power failure can keep a new WAL file, and lose the last batches of the one before. */
  @Test
  void recoversNoBatchAfterALostOne(@TempDir Path home) throws Exception {
    Path live = home.resolve("live/current");
    Path image = Files.createDirectories(home.resolve("image/current"));
    RocksStore store = new RocksStore(home.resolve("live"));
    increment(store, 1);
    store.sync();
    for (File file : StoreFiles.filesIn(live, "")) {
      Files.copy(file.toPath(), image.resolve(file.getName()));
    }
    increment(store, 2);
    store.snapshot(StatePosition.ofIndex(2)).close(); // Begins a new WAL file.
    increment(store, 3);
    List<File> wals = StoreFiles.filesIn(live, ".log");
    File newest = wals.getLast();
    Files.copy(newest.toPath(), image.resolve(newest.getName()));
    store.onClosed();

    RocksStore recovered = new RocksStore(home.resolve("image"));
    assertThat(recovered.position().index()).isEqualTo(1);
    assertThat(recovered.get("key3")).isEmpty();
    recovered.onClosed();
  }

  private static void increment(RocksStore store, long index) throws Exception {
    store.apply(StoresTest.entry(index, Change.add("key" + index, 1)));
    store.endBatch(StatePosition.ofIndex(index));
  }
}
