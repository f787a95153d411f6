// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.StateMachine;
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

  /** The facts that a crash would have left just before the close. */
  private final Fields factsWhileRunning;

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
    factsWhileRunning = facts(server.storage);
    server.close();
  }

  private static Fields facts(LogStorage log) throws IOException {
    return Fields.fromBytes(log.facts(GroupId.FIRST), "the facts");
  }

  private Fields storedFacts() throws IOException {
    try (LogStorage log = MemoryLogStorage.open(server.log)) {
      return facts(log);
    }
  }

  @Test
  @DisplayName("with keys, a required fact keeps preview 3 out until the node is closed")
  void factUntilClose() throws IOException {
    assertThat(factsWhileRunning.unknownRequired()).hasValue(1001);
    assertThat(storedFacts()).isEqualTo(Fields.NONE);
  }

  @Test
  @DisplayName("a start and a close remove the fact of a crashed run, and keep other facts")
  void factAfterCrash() throws IOException {
    Bytes other = Bytes.utf8("other");
    try (LogStorage log = MemoryLogStorage.open(server.log)) {
      log.writeWithFacts(
          List.of(new LogWrite(GroupId.FIRST, null, null, 0, List.of())),
          Map.of(GroupId.FIRST, factsWhileRunning.with(7, other).toBytes()));
    }
    server.start(journal).close();

    assertThat(storedFacts()).isEqualTo(Fields.NONE.with(7, other));
    assertThat(stored().leftOut()).hasSize(FAILURES).doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("a server without settings for keys stores the fact if its group has keys")
  void factWithoutSettings() throws IOException {
    server.keys = null;
    server.start(journal).propose("bad");
    server.workers.pass(SECONDS.toNanos(1));

    assertThat(facts(server.storage).unknownRequired()).hasValue(1001);
  }

  @Test
  @DisplayName("a database without keys has the fact too, because its change feed needs the list")
  void factWithoutKeys() throws IOException {
    Journal database = new Journal();
    database.onCall = journal.onCall;
    JournalServer plain = withManyFailures(database);
    assertThat(facts(plain.storage).unknownRequired()).hasValue(1001);

    plain.close();
    try (LogStorage log = MemoryLogStorage.open(plain.log)) {
      assertThat(facts(log)).isEqualTo(Fields.NONE);
    }
  }

  @Test
  @DisplayName("a group that preview 2 can run has no fact, because it refuses a log with facts")
  void noFactForPreview2() throws IOException {
    JournalServer plain = withManyFailures(new StateMachine<>() {
      @Override
      public String apply(Entry<String> entry) {
        throw new IllegalArgumentException(entry.command());
      }

      @Override
      public long lastApplied() {
        return 0;
      }
    });

    assertThat(facts(plain.storage)).isEqualTo(Fields.NONE);
  }

  /** Returns a running server without keys, whose hard state abbreviates its failed commands. */
  private static JournalServer withManyFailures(StateMachine<String, String> stateMachine)
      throws IOException {
    JournalServer plain = new JournalServer(SteppedNode.CONFIG, 1).start(stateMachine);
    for (int i = 0; i < FAILURES; i++) {
      plain.propose("bad");
      plain.workers.pass(SECONDS.toNanos(1));
    }
    HardState running = plain.storage.recover(GroupId.FIRST).orElseThrow().hardState();
    assertThat(FailedCommandList.isAbbreviated(running.leftOut())).isTrue();
    return plain;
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
