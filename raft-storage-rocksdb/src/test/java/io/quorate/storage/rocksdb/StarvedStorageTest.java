// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.ThreadLimit;
import io.quorate.spi.LogStorage;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The storage in a process that cannot start a thread. */
@Tag("slow")
class StarvedStorageTest {
  @Test
  void hasItsThreadForPurgesAndFreesItsDirectory(@TempDir Path directory) throws Exception {
    assertThat(ThreadLimit.run(StarvedStorageTest.class, "-Ddirectory=" + directory))
        .doesNotContain("Exception in thread");
  }

  public static void main(String[] arguments) throws Exception {
    Path directory = Path.of(System.getProperty("directory"));
    LogStorage storage = RocksDbLogStorage.open(directory);
    ThreadLimit.reach();
    assertThat(Thread.getAllStackTraces().keySet())
        .extracting(Thread::getName)
        .contains("quorate-rocksdb-purge");
    storage.close();
    RocksDbLogStorage.open(directory).close();
  }
}
