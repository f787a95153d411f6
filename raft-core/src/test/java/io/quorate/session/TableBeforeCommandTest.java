// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class TableBeforeCommandTest {
  @Test
  @DisplayName("the table before an open command leads to the same table after it")
  void continues() {
    SplittableRandom random = new SplittableRandom(1);
    SessionTable table = new SessionTable();
    List<SessionId> sessions = List.of(new SessionId(1, 7), new SessionId(2, 7));
    for (SessionId id : sessions) {
      Bytes opening = new SessionOpening(id.mark(), SessionLimits.CLIENTS).toBytes();
      table.open(new LogEntry(id.index(), 1, EntryKind.OPEN_SESSION, opening));
    }
    int checked = 0;
    for (long index = 3; index < 500; index++) {
      long lowest = 1 + index / 4;
      Bytes payload = SessionCommand.payload(
          sessions.get(random.nextInt(2)), lowest + random.nextInt(6), lowest, Bytes.EMPTY);
      LogEntry command = new LogEntry(index, 1, EntryKind.SESSION_COMMAND, payload);
      if (table.decide(command) instanceof SessionDecision.Apply) {
        SessionTable other = SessionTable.fromBytes(table.captureBefore(command).toBytes());
        assertThat(other.decide(command)).isInstanceOf(SessionDecision.Apply.class);
        assertThat(other.toBytes()).isEqualTo(table.toBytes());
        checked++;
      }
    }
    assertThat(checked).isGreaterThan(100);
  }
}
