// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Input;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.runtime.worker.ThreadWorkers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class DiskMonitorTest {
  @Test
  @DisplayName("a group that starts while the disk gets room again learns of the room last")
  void roomWhileGroupStarts() throws Exception {
    FaultyStorage storage = FaultyStorage.inMemory();
    List<Input> told = new CopyOnWriteArrayList<>();
    DiskMonitor watch =
        new DiskMonitor(storage, Optional::empty, new ThreadWorkers("test"), told::add);
    storage.setFull(true);
    watch.check();
    storage.setFull(false);
    FutureTask<Long> check = new FutureTask<>(watch::check);
    Thread writer = new Thread(check);

    watch.tellNewGroup(input -> {
      writer.start();
      Await.until(() -> check.isDone() || writer.getState() == Thread.State.BLOCKED);
      told.add(input);
    });
    check.get();

    assertThat(told).endsWith(new Input.DiskFull(true), new Input.DiskFull(false));
  }
}
