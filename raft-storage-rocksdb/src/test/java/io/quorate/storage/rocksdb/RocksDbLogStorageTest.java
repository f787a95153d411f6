// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.quorate.testing.contract.LogStorageContract;
import io.quorate.testing.contract.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

class RocksDbLogStorageTest {
  @TempDir
  Path temporary;

  @AfterEach
  void leavesNoNativeObjectOpen() {
    assertThat(NativeObjects.open()).isZero();
  }

  @Test
  void tellsItsSpareSpace() throws IOException {
    try (RocksDbLogStorage storage = RocksDbLogStorage.open(temporary.resolve("log"))) {
      assertThat(storage.spareBytes()).isBetween(1L, temporary.toFile().getTotalSpace());
    }
  }

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> keepsTheContract() {
    return checks(RocksDbOptions.defaults());
  }

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> keepsTheContractWithTinyTables() {
    return checks(TestLogs.TINY);
  }

  @TestFactory
  @Tag("thorough")
  Stream<DynamicTest> keepsTheContractWithoutFsync() {
    return checks(TestLogs.TINY.noFsync());
  }

  private Stream<DynamicTest> checks(RocksDbOptions options) {
    return LogStorageContract.checks(() -> Place.inTemporaryDirectory(
            directory -> RocksDbLogStorage.open(directory, null, options)))
        .stream()
        .map(check -> dynamicTest(check.name(), check.body()::run));
  }
}
