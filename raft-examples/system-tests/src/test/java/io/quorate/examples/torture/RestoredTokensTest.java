// SPDX-License-Identifier: Apache-2.0
package io.quorate.examples.torture;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Recovery;
import io.quorate.fixtures.Await;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.structures.FencedLock;
import io.quorate.structures.Structures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores a cluster from a backup that lacks its newest tokens. */
@Tag("slow")
class RestoredTokensTest {
  private static final NodeId SERVER = NodeId.of("n1");
  private static final Map<NodeId, String> SEEDS = Map.of(SERVER, "127.0.0.1:1");

  @Test
  @Timeout(180)
  @DisplayName("the first token after the restore of an old backup is higher than all lost ones")
  void tokensRise(@TempDir Path directory) throws IOException {
    Path backup = directory.resolve("backup");
    long lost;
    try (Structures old = start(directory.resolve("old"))) {
      long inBackup = nextToken(old);
      old.node().backup(backup).join();
      // A token counts microseconds. The restored server must not catch up just by running.
      lost = Await.value(() -> nextToken(old), token -> token > inBackup + 2_000_000);
    }

    Recovery.restore(backup, directory.resolve("new"), SERVER, SEEDS);
    try (Structures restored = start(directory.resolve("new"))) {
      assertThat(nextToken(restored)).isGreaterThan(lost);
    }
  }

  private static Structures start(Path data) throws IOException {
    return Structures.builder()
        .start(node -> node.transport(new MemoryNetwork().transport(SERVER))
            .dataDirectory(data)
            .seeds(SEEDS));
  }

  private static long nextToken(Structures structures) {
    FencedLock lock = structures.lock("invoices");
    long token = lock.lockAndGetFence();
    lock.unlock();
    return token;
  }
}
