// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.quorate.memory.MemoryNetwork;
import io.quorate.message.types.AppendEntries;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MemoryDeliveryTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final int MESSAGES = 1000;

  @Test
  @DisplayName(
      "a link in memory empties its queue without allocations, so a full heap cannot end it")
  void needsNoMemory() throws IOException {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    Queue<Runnable> deliveries = new ArrayDeque<>();
    AppendEntries heartbeat =
        new AppendEntries(LogId.FIRST, A, B, 1, 1, EntryId.NONE, List.of(), 0, 0);
    try (Transport sender = new MemoryNetwork(deliveries::add).transport(A)) {
      sender.start(message -> {});
      // The first delivery links the code.
      sender.send(List.of(heartbeat, heartbeat));
      deliveries.remove().run();
      for (int i = 0; i < MESSAGES; i++) {
        sender.send(List.of(heartbeat));
      }

      long before = threads.getCurrentThreadAllocatedBytes();
      deliveries.remove().run();
      long allocated = threads.getCurrentThreadAllocatedBytes() - before;

      assertThat(allocated).isLessThan(8L * MESSAGES);
    }
  }
}
