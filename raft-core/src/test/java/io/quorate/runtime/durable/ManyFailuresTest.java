// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.core.log.FailedCommandList;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.HardState;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.context.KeySettings;
import io.quorate.spi.LogStorage;
import io.quorate.spi.LogWrite;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A database on which more commands have failed than the hard state lists one by one. */
@Tag("slow")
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

  @Test
  @DisplayName("a node writes no fact, and starts with the one that preview 9 leaves after a crash")
  void factOfPreview9() throws IOException {
    try (LogStorage log = MemoryLogStorage.open(server.log)) {
      assertThat(log.facts(GroupId.FIRST)).isEqualTo(Bytes.EMPTY);
      log.writeWithFacts(
          List.of(new LogWrite(GroupId.FIRST, null, null, 0, List.of())),
          Map.of(GroupId.FIRST, Fields.NONE.with(1001, Bytes.EMPTY).toBytes()));
    }
    server.start(journal).propose("b");

    assertThat(journal.committed).isEqualTo("ab");
  }

  private HardState stored() throws IOException {
    try (LogStorage log = MemoryLogStorage.open(server.log)) {
      return log.recover(GroupId.FIRST).orElseThrow().hardState();
    }
  }

  @Test
  @DisplayName("after a restart, the mark frees the keys of all failed commands")
  void markAfterRestart() throws IOException {
    assertThat(FailedCommandList.isAbbreviated(stored().leftOut())).isTrue();
    server.start(journal);
    var again = server.node.proposeOnce("key 0", "b");
    server.workers.pass(SECONDS.toNanos(1));
    server.close();

    assertThat(again).isCompletedWithValueMatching(applied -> applied.result().equals("ab"));
  }
}
