// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import static io.quorate.runtime.storage.EntryLoader.Lane.CATCH_UP;
import static io.quorate.runtime.storage.EntryLoader.Lane.NEWEST;
import static io.quorate.runtime.storage.EntryLoader.Lane.REPLAY;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect.LoadEntries;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.storage.EntryLoader.Lane;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogStorage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class EntryLoaderTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final CoreHandle coreHandle = SteppedNode.emptyGroup(workers.worker("loop"));
  private final Workers.Worker<EntryLoader.Task> loader = workers.worker("log-reader");
  private final List<Lane> served = new ArrayList<>();

  @BeforeEach
  void start() {
    loader.start(new EntryLoader(MemoryLogStorage.create(), workers), (failure, tasks) -> {});
  }

  private void post(int reads, Lane lane, long millis) {
    EntryLoader.Task read = new EntryLoader.Task() {
      @Override
      public CoreHandle coreHandle() {
        return coreHandle;
      }

      @Override
      public Lane lane() {
        return lane;
      }

      @Override
      public void run(LogStorage storage) {
        served.add(lane);
        workers.stall(TimeUnit.MILLISECONDS.toNanos(millis));
      }
    };
    Collections.nCopies(reads, read).forEach(loader::post);
  }

  @Test
  @DisplayName("reads of the newest entries go ahead of the catch-up of a hundred groups")
  void newestFirst() {
    post(100, CATCH_UP, 200);
    workers.run("log-reader");
    workers.run("log-reader");

    post(3, NEWEST, 1);
    workers.runAll();

    assertThat(served).hasSize(103).startsWith(CATCH_UP, CATCH_UP, NEWEST, NEWEST, NEWEST);
  }

  @Test
  @DisplayName("a catch-up gets its share of the time, however long it has been idle before")
  void equalTimes() {
    post(1_000, NEWEST, 10);
    workers.runAll();
    served.clear();

    post(1_000, NEWEST, 1);
    post(100, REPLAY, 50);
    post(100, CATCH_UP, 100);
    workers.runAll();

    List<Lane> first = served.subList(0, 515);
    assertThat(Collections.frequency(first, REPLAY)).isBetween(10, 11);
    assertThat(Collections.frequency(first, CATCH_UP)).isBetween(5, 6);
  }

  @Test
  @DisplayName("the purpose and the length of a read choose its lane")
  void lanes() {
    assertThat(laneOf(7, 7, false)).isEqualTo(NEWEST);
    assertThat(laneOf(7, 5_000, false)).isEqualTo(REPLAY);
    assertThat(laneOf(7, 7, true)).isEqualTo(CATCH_UP);
  }

  private Lane laneOf(long from, long through, boolean isForOthers) {
    return new EntryLoader.ForCore(coreHandle, new LoadEntries(1, from, through, 1, isForOthers))
        .lane();
  }
}
