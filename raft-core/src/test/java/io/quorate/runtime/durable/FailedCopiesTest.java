// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.SteppedNode;
import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A quiet database whose state cannot be copied. */
class FailedCopiesTest {
  private final JournalServer server = new JournalServer(SteppedNode.CONFIG, 1);
  private final Journal journal = new Journal();

  private void snapshot() {
    var _ = server.node.snapshot();
    server.workers.pass(SECONDS.toNanos(1));
  }

  @ParameterizedTest(name = "the newest snapshot covers the log: {0}")
  @ValueSource(booleans = {false, true})
  @DisplayName("the finding about a growing log ends, because light snapshots compact the log")
  void findingEnds(boolean isCovered) throws IOException {
    server.start(journal);
    server.propose("a");
    if (isCovered) {
      snapshot();
    }
    journal.onCall = call -> {
      if (call.startsWith("snapshot")) {
        throw new IllegalStateException("no room for a copy");
      }
    };
    snapshot();
    snapshot();
    server.workers.pass(SECONDS.toNanos(11));

    assertThat(server.node.health().findings()).isEmpty();
    assertThat(server.node.status().snapshotIndex())
        .isEqualTo(server.node.status().lastIndex());
  }
}
