// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.context.KeySettings;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A database on which more commands have failed than the hard state lists one by one. */
class ManyFailuresTest {
  private static final int FAILURES = 40;

  private final JournalServer server = new JournalServer(SteppedNode.CONFIG, 1);
  private final Journal journal = new Journal();

  ManyFailuresTest() throws IOException {
    server.keys = KeySettings.of(Codec.utf8(), Duration.ofHours(1), 10);
    journal.onCall = call -> {
      if (call.equals("bad")) {
        throw new IllegalArgumentException(call);
      }
    };
    server.start(journal);
    for (int i = 0; i < FAILURES; i++) {
      var failed = server.node.proposeOnce("key " + i, "bad");
      server.workers.pass(SECONDS.toNanos(1));
      assertThat(failed).isCompletedExceptionally();
    }
    server.propose("a");
    server.close();
  }

  private HardState stored() throws IOException {
    try (LogStorage log = MemoryLogStorage.open(server.log)) {
      return log.recover(GroupId.FIRST).orElseThrow().hardState();
    }
  }

  @Test
  @DisplayName("a closed node leaves the whole list, which preview 3 needs")
  void wholeAfterClose() throws IOException {
    assertThat(stored().leftOut()).hasSize(FAILURES).doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("after a crash, the mark frees the keys of all failed commands")
  void markAfterCrash() throws IOException {
    HardState whole = stored();
    long last = whole.leftOut().get(FAILURES - 1);
    try (LogStorage log = MemoryLogStorage.open(server.log)) {
      log.write(List.of(
          new LogWrite(GroupId.FIRST, whole.leavingOut(List.of(last, last)), null, 0, List.of())));
    }
    server.start(journal);
    var again = server.node.proposeOnce("key 0", "b");
    server.workers.pass(SECONDS.toNanos(1));
    server.close();

    assertThat(again).isCompletedWithValueMatching(applied -> applied.result().equals("ab"));
    assertThat(stored().leftOut()).isEqualTo(whole.leftOut());
  }
}
