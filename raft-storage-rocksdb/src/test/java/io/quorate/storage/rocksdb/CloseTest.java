// SPDX-License-Identifier: Apache-2.0
package io.quorate.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.ChildProcess;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.model.NodeId;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CloseTest {
  @TempDir
  Path directory;

  @AfterEach
  void leavesNoNativeObjectOpen() {
    assertThat(NativeObjects.open()).isZero();
  }

  @Test
  @DisplayName("closing starts no thread of the JDK, which would keep the caller's class loader")
  void startsNoSharedThread() throws IOException {
    try (ChildProcess child = StorageMain.start("", "threads", directory)) {
      assertThat(child.line()).isEqualTo("[]");
    }
  }

  @Test
  @DisplayName("an interrupted thread can close the storage while removed entries are deleted")
  void closesInAnInterruptedThread() throws IOException {
    try (ChildProcess child = StorageMain.start("", "interrupt", directory)) {
      assertThat(child.line()).isEqualTo("done");
    }
    try (LogStorage storage = RocksDbLogStorage.open(directory)) {
      assertThat(storage.recover(TestLogs.G).orElseThrow().lastIndex()).isEqualTo(3_000);
    }
  }

  @Test
  @DisplayName("the database stays open until the last running call has ended")
  void isNotClosedUnderARunningCall() throws IOException {
    RocksDbLogStorage storage = RocksDbLogStorage.open(directory);
    SlowBatch batch = new SlowBatch();
    CompletableFuture<Void> call = CompletableFuture.runAsync(() -> write(storage, batch));
    await(batch.started);

    assertThatThrownBy(() -> storage.close(Duration.ofMillis(1)))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(directory + " stays open");
    batch.mayEnd.countDown();
    call.join();
    storage.close(); // waits for the first close

    try (LogStorage reopened = RocksDbLogStorage.open(directory)) {
      assertThat(reopened.recover(GroupId.FIRST).orElseThrow().hardState().term())
          .isEqualTo(3);
    }
  }

  private static void write(LogStorage storage, List<LogWrite> batch) {
    try {
      storage.write(batch);
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private static void await(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** A batch that blocks its writer until the test lets it continue. */
  private static final class SlowBatch extends AbstractList<LogWrite> {
    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    @Override
    public LogWrite get(int position) {
      started.countDown();
      await(mayEnd);
      return new LogWrite(GroupId.FIRST, new HardState(3, NodeId.of("b"), 0), null, 0, List.of());
    }

    @Override
    public int size() {
      return 1;
    }
  }
}
