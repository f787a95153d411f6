// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.Recovery;
import io.quorate.StatePosition;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.spi.LogWrite;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** A database refuses a commit. The first command has the index 3. */
class FailedCommitTest {
  /** A journal whose commit refuses the command "!", as a deferred constraint would. */
  private static final class Deferring extends Journal {
    boolean isChecking = true;
    private boolean isViolated;

    @Override
    public String apply(Entry<String> entry) {
      isViolated |= isChecking && entry.command().equals("!");
      return super.apply(entry);
    }

    @Override
    public void endBatch(StatePosition last) {
      if (isViolated) {
        isViolated = false;
        throw new IllegalStateException("FOREIGN KEY constraint failed");
      }
      super.endBatch(last);
    }
  }

  private final Deferring journal = new Deferring();
  private final JournalServer server = new JournalServer(RaftConfig.DEFAULT, 1);

  private void restart() throws IOException {
    server.close();
    journal.calls.clear();
    server.start(journal);
  }

  private void skip(long index) throws IOException {
    server.close();
    try (MemoryLogStorage log = MemoryLogStorage.open(server.log)) {
      Recovery.skip(log, index);
    }
    server.start(journal);
  }

  private void assertNames(long index) {
    assertThat(server.node.status().stopReason())
        .contains("at index " + index, "FOREIGN KEY", "Recovery.skip");
    assertThat(server.node.health().toString()).contains("A poison command");
  }

  @Test
  @DisplayName("each later start names the next refused command, and only the operator skips it")
  void namesCommand() throws IOException {
    server.start(journal).propose("a", "!", "b", "!", "c");
    assertThat(server.node.status().stopReason())
        .contains("entries 3 to 7", "FOREIGN KEY")
        .doesNotContain("index", "Recovery.skip");

    for (int start = 0; start < 2; start++) {
      restart();
      assertNames(4);
      assertThat(journal.committed).isEqualTo("a");
    }
    skip(4);
    assertNames(6);
    skip(6);
    assertThat(server.propose("d").get(0).join().result()).isEqualTo("abcd");
  }

  @Test
  @DisplayName("a command that was alone in its batch is blamed only if it fails again")
  void aloneInBatch() throws IOException {
    server.start(journal).propose("!");
    assertThat(server.node.status().stopReason()).contains("at index 3").doesNotContain("skip");
    restart();
    assertNames(3);
  }

  @Test
  @DisplayName("only the failed range is committed singly, and the log keeps no trace of it")
  void passingFault() throws IOException {
    server.start(journal);
    Bytes unknown = Fields.NONE.with(999, Bytes.utf8("later")).toBytes();
    server.storage.writeWithFacts(
        List.of(new LogWrite(GroupId.FIRST, null, null, 0, List.of())),
        Map.of(GroupId.FIRST, unknown));
    StatePosition synced = journal.position;
    server.propose("a", "b");
    server.propose("!", "c");
    // An earlier release must be able to open this log.
    assertThat(Fields.fromBytes(server.storage.facts(GroupId.FIRST), "facts").hasRequired())
        .isFalse();
    journal.isChecking = false;
    journal.position = synced;
    journal.committed = "";

    restart();
    server.propose("d", "e");
    assertThat(journal.calls)
        .containsExactly("a", "b", "end 4", "!", "end 5", "c", "end 6", "end 7", "d", "e", "end 9");
    assertThat(server.storage.facts(GroupId.FIRST)).isEqualTo(unknown);
  }

  @Test
  @DisplayName("a disk that is still full at the next start is no reason to skip a command")
  void fullDisk() throws IOException {
    server.start(journal);
    journal.onCall = call -> {
      if (call.startsWith("end") && journal.calls.contains("a")) {
        throw new IllegalStateException("No space left on device");
      }
    };
    server.propose("a", "b");
    restart();
    assertThat(server.node.status().stopReason())
        .contains("at index 3", "No space left", "skip nothing")
        .doesNotContain("the command is the cause");

    journal.onCall = call -> {};
    restart();
    assertThat(journal.committed).isEqualTo("ab");
    assertThat(server.storage.facts(GroupId.FIRST)).isEqualTo(Bytes.EMPTY);
  }
}
