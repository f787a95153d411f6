// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.spi.LogStorage;
import io.quorate.text.SafeLogger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The lines that a server with many groups really writes. */
class ServerLogTest {
  @Test
  @DisplayName("a failure of the shared log is not logged once for each group")
  void sharedFailure() throws IOException {
    LogStorage storage = MemoryLogStorage.create();
    SteppedServer server = new SteppedServer(storage, 1 << 20);
    List<RaftNode<String, String>> nodes = new ArrayList<>();
    for (long group = 1; group <= 40; group++) {
      nodes.add(server.lead(group, Entry::command));
    }
    server.workers.pass(TimeUnit.SECONDS.toNanos(10)); // This writes the summaries of the start.
    storage.close();

    List<String> log = new ArrayList<>();
    SafeLogger.redirect(log::add, () -> {
      var _ = nodes.get(0).propose("x");
      server.workers.pass(TimeUnit.SECONDS.toNanos(10));
    });

    assertThat(log.stream().filter(line -> line.contains(" stopped: ")))
        .hasSize(2)
        .last()
        .asString()
        .contains("also happened in 39 groups");
    assertThat(log).hasSizeLessThan(6);
  }
}
