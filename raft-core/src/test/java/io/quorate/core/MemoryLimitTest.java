// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import static io.quorate.core.Server.A;
import static io.quorate.core.Server.B;
import static io.quorate.core.Server.only;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.log.RaftLog;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A leader with 300 durable entries that are not committed, and whose driver limits its memory. */
class MemoryLimitTest {
  private static final int LAST = 301;

  private final Server server = new Server().becomeLeader();

  MemoryLimitTest() {
    server.propose(Collections.nCopies(LAST - 1, "x").toArray(String[]::new));
    server.settle();
  }

  private List<Effect> commitWithin(long bytes) {
    server.step(new Input.MemoryLimit(bytes));
    server.receiveAccepted(B, LAST);
    return server.flush();
  }

  @Test
  @DisplayName("a limit above the options changes nothing")
  void largeLimit() {
    assertThat(only(Effect.Apply.class, commitWithin(1L << 40)))
        .singleElement()
        .satisfies(apply -> assertThat(apply.entries()).hasSize(LAST));
  }

  @Test
  @DisplayName("the state machine gets a quarter of the limit, from the disk if need be")
  void smallLimit() {
    List<Effect> effects = commitWithin(4000);

    assertThat(only(Effect.Apply.class, effects)).isEmpty();
    assertThat(only(Effect.LoadEntries.class, effects))
        .anyMatch(load -> load.from() == 1 && load.maxBytes() == 1000);
  }

  @Test
  @DisplayName("a read asks for no more entries than would fit if they were empty")
  void tinyEntries() {
    assertThat(only(Effect.LoadEntries.class, commitWithin(4000)))
        .filteredOn(load -> load.maxBytes() == 1000)
        .singleElement()
        .satisfies(load -> assertThat(load.through()).isEqualTo(10));
  }

  @Test
  @DisplayName("without any memory, the state machine still gets one entry at a time")
  void noMemory() {
    assertThat(only(Effect.LoadEntries.class, commitWithin(0)))
        .anyMatch(load -> load.from() == 1 && load.maxBytes() == 1);
  }

  @Test
  @DisplayName("a cache that shrinks keeps the entries that are not on disk")
  void keepsUnwritten() {
    RaftLog log = new RaftLog(RecoveredLog.bootstrap(Server.voters(A)), 1 << 20);
    List<LogEntry> entries = new ArrayList<>();
    for (long index = 1; index <= 1000; index++) {
      entries.add(Server.entry(index, 1));
    }
    entries.forEach(log::append);
    log.limitMemory(0, 930, 0);

    assertThat(log.isInMemory(930)).isFalse();
    assertThat(log.slice(931, 1000, 1000, 1 << 20)).isEqualTo(entries.subList(930, 1000));
  }
}
