// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import java.util.HexFormat;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class KeysTest {
  private static final SessionDecision APPLY = new SessionDecision.Apply();
  private static final SessionDecision NO_ROOM = SessionDecision.KeyRefused.NO_ROOM;
  private static final Bytes RESULT = Bytes.utf8("done");

  private SessionTable table = new SessionTable();
  private long index;
  private long time = 1000;

  private LogEntry next(EntryKind kind, Bytes payload) {
    return new LogEntry(++index, 1, time, kind, payload);
  }

  private LogEntry command(String key, String command) {
    return next(EntryKind.COMMAND, KeyedCommand.of(key, Bytes.utf8(command)));
  }

  private void limit(long millis, int keys) {
    assertThat(table.extend(next(EntryKind.EXTENSION, new KeyLimits(millis, keys).toBytes())))
        .isTrue();
  }

  private void apply(String key, Bytes result) {
    LogEntry entry = command(key, "a");
    assertThat(table.decide(entry)).isEqualTo(APPLY);
    table.keepResult(entry, result);
  }

  @Test
  @DisplayName("a key counts for exactly its time, also in a snapshot, and repeats do not renew it")
  void time() {
    limit(100, 10);
    apply("key", RESULT);
    time += 99;
    table = SessionTable.fromBytes(table.toBytes());
    assertThat(table.decide(command("key", "a"))).isEqualTo(new SessionDecision.Repeat(RESULT));
    assertThat(table.skipped().contains(index)).isTrue();
    assertThat(table.decide(command("key", "b"))).isEqualTo(SessionDecision.KeyRefused.REUSED);
    time++;
    assertThat(table.decide(command("key", "b"))).isEqualTo(APPLY);
  }

  @Test
  @DisplayName("a full table refuses new keys and keeps the old ones, also under a lower limit")
  void full() {
    limit(100, 2);
    apply("first", RESULT);
    time += 50;
    apply("second", RESULT);
    assertThat(table.decide(command("third", "a"))).isEqualTo(NO_ROOM);
    limit(100, 1);
    assertThat(table.decide(command("first", "a"))).isEqualTo(new SessionDecision.Repeat(RESULT));
    time += 50;
    assertThat(table.decide(command("third", "a"))).isEqualTo(NO_ROOM);
    time += 50;
    apply("third", RESULT);
  }

  @Test
  @DisplayName("a result without room is lost, but its key is not, and the room comes back")
  void largeResults() {
    Bytes large = Bytes.wrap(new byte[40_000]);
    limit(100, 10);
    apply("first", large);
    apply("second", large);
    assertThat(table.decide(command("second", "a"))).isEqualTo(new SessionDecision.Repeat(null));
    time += 100;
    apply("third", large);
    assertThat(table.decide(command("third", "a"))).isEqualTo(new SessionDecision.Repeat(large));
  }

  @Test
  @DisplayName("a command that fails, or whose outcome is open in a snapshot, has no key")
  void failure() {
    limit(100, 10);
    LogEntry entry = command("key", "a");
    assertThat(table.decide(entry)).isEqualTo(APPLY);
    assertThat(SessionTable.fromBytes(table.captureBefore(entry).toBytes()).decide(entry))
        .isEqualTo(APPLY);
    table.onFailed(entry);
    assertThat(table.decide(command("key", "b"))).isEqualTo(APPLY);
  }

  @Test
  @DisplayName(
      "nothing is applied with a key before the first limits, or after an unknown extension")
  void off() {
    assertThat(table.extend(next(EntryKind.EXTENSION, Bytes.wrap(new byte[16]))))
        .isFalse();
    assertThat(table.decide(command("key", "a"))).isEqualTo(SessionDecision.KeyRefused.NO_LIMITS);
    assertThat(table.toBytes().toByteArray()[0]).isEqualTo((byte) 3);
  }

  @Test
  @DisplayName("a capture stays as it is while keys come, fail and end")
  void capture() {
    limit(100, 1000);
    for (int key = 0; key < 500; key++) {
      apply("old " + key, Bytes.wrap(new byte[key == 7 ? 64 << 10 : key]));
    }
    Bytes before = table.toBytes();
    SessionTableSnapshot captured = table.capture();
    LogEntry open = command("open", "a");
    table.decide(open);
    SessionTableSnapshot withoutOpen = table.captureBefore(open);
    Bytes beforeOpen = withoutOpen.toBytes();
    table.keepResult(open, RESULT);
    time += 100;
    LogEntry failing = command("failing", "a");
    table.decide(failing);
    table.onFailed(failing);
    apply("old 1", RESULT);

    assertThat(captured.toBytes()).isEqualTo(before);
    assertThat(withoutOpen.toBytes()).isEqualTo(beforeOpen);
    time -= 100;
    table = SessionTable.fromBytes(before);
    assertThat(table.decide(command("old 499", "a")))
        .isEqualTo(new SessionDecision.Repeat(Bytes.wrap(new byte[499])));
  }

  @Test
  @DisplayName("a table tells until when it is nearly full and full, also under a lower limit")
  void room() {
    limit(100, 10);
    for (int key = 0; key < 7; key++, time++) {
      apply("key " + key, RESULT);
    }
    assertThat(table.keyCapacity()).isNull();
    apply("eighth", RESULT);
    assertThat(table.keyCapacity())
        .isEqualTo(new KeyTableCapacity(new KeyLimits(100, 10), 1100, 0));
    limit(100, 5);
    assertThat(table.keyCapacity())
        .isEqualTo(new KeyTableCapacity(new KeyLimits(100, 5), 1104, 1103));
    time = 1102;
    assertThat(table.decide(command("next", "a"))).isEqualTo(NO_ROOM);
    time = 1103;
    apply("next", RESULT);
  }

  @Test
  @DisplayName("the refusal for a client tells the time")
  void refusal() {

    assertThat(CachedOutcome.keyRefusalIn(
            CachedOutcome.ofFailure(SessionDecision.KeyRefused.NO_ROOM.reason())))
        .isEqualTo(SessionDecision.KeyRefused.NO_ROOM);
    assertThat(CachedOutcome.keyRefusalIn(CachedOutcome.ofFailure("other"))).isNull();
    assertThat(CachedOutcome.keyRefusalIn(CachedOutcome.OF_NULL)).isNull();
  }

  @Test
  @DisplayName("keys differ if their characters do, and a command cannot bring its own key")
  void forms() {
    assertThat(KeyedCommand.of("\ud800", RESULT)).isNotEqualTo(KeyedCommand.of("\ud801", RESULT));
    assertThatThrownBy(() -> KeyedCommand.checkPlain(KeyedCommand.of("key", RESULT)))
        .hasMessageContaining("mark");
    assertThatThrownBy(() -> KeyedCommand.checkKey("")).hasMessageContaining("1 to 1024");
  }

  @Test
  @DisplayName("the stored forms never change, and an incomplete one is refused")
  void frozen() {
    limit(100, 10);
    apply("k", RESULT);
    assertThat(HexFormat.of().formatHex(KeyedCommand.of("k", Bytes.utf8("a")).toByteArray()))
        .isEqualTo(
            "f75c91d30b6ea4289e47c2b85af1036df6dc1034b093dd79d1b96f328cb1e489ca978112ca1bbdca61");
    Bytes stored = table.toBytes();
    assertThat(HexFormat.of().formatHex(stored.toByteArray()))
        .isEqualTo(
            "040000000100000000000000010000000000000001000000000000000000000000000000000000000"
                + "100000000000000640000000a00000001f6dc1034b093dd79d1b96f328cb1e489ca978112ca1bbdca"
                + "00000000000003e800000004646f6e65");
    for (int size = 0; size < stored.size(); size++) {
      Bytes part = stored.until(size);
      assertThatThrownBy(() -> SessionTable.fromBytes(part))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  @DisplayName("the refusals keep the texts by which other releases recognize them")
  void frozenTexts() {
    assertThat(SessionDecision.KeyRefused.REUSED.reason())
        .isEqualTo("its idempotency key was used with another command");
    assertThat(SessionDecision.KeyRefused.NO_ROOM.reason())
        .isEqualTo(
            "the cluster keeps as many idempotency keys as it may: try again later, or raise maxKeys");
  }
}
