// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static io.quorate.structures.state.Command.NO_FENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Entry;
import io.quorate.client.UrgentCommands;
import io.quorate.model.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The formats of version 2, and its expiry in steps. */
class Version2Test {
  private static final HexFormat HEX = HexFormat.of();
  private static final Instant START = Instant.ofEpochSecond(1);

  private static final List<Command> NEW_COMMANDS = List.of(
      new Command.Detach(new ClaimId(7, 1), 1_000_000, 60_000),
      new Command.RenewHandle("a", 1_000_000, 90_000),
      new Command.Expire(List.of(new Command.Expiry(new ClaimId(7, 1), 3, 80_000))),
      new Command.ReleaseHandle("a", 1_000_000, 70_000));

  private static final List<Question> NEW_QUESTIONS =
      List.of(new Question.Entries("m", "k", ""), new Question.Changes("m", "k", 0));

  // Logs, snapshots and clients of users contain these formats, so the samples never change.
  private static final String STORED_COMMANDS =
      "010a0701c0843de0d403 010b0161c0843d90bf05 01090107010380f104 010c0161c0843df0a20" + "4 ";
  private static final String STORED_QUESTIONS =
      "010a016d016b00>010000010901016bc3843d010176 010b016d016b00>0100c38"
          + "43d010901016bc3843d010176 ";
  private static final String STORED_SNAPSHOT =
      "51535452000000020000000fa08d06904ea08d0690a10f8080804000000000000f42430000000000"
          + "000000000000030000001007020100016100c1843d00000001e8070000001307010100016100c084"
          + "3dc0843d000203f0a2040000001107030100016200c2843dc2843d00010205000000000000000100"
          + "00000a016d016b0176c3843d0000000000";
  private static final long STORED_DIGEST = 7724769207858659887L;

  private final StructuresMachine machine = new StructuresMachine(null);

  @Test
  void theFormatsNeverChange() throws IOException {
    apply(acquire(1, "a"), START, 2);
    apply(acquire(2, "a"), START, 2);
    apply(acquire(3, "b"), START, 2);
    apply(new Command.Detach(new ClaimId(7, 3), 1_000_002, 5), START, 2);
    apply(put("k", 0), START, 2);
    StringBuilder commands = new StringBuilder();
    for (Command command : NEW_COMMANDS) {
      Bytes bytes = Formats.COMMANDS.encode(command);
      commands.append(HEX.formatHex(bytes.toByteArray())).append(' ');
      assertThat(Formats.COMMANDS.decode(bytes)).isEqualTo(command);
      assertThat(UrgentCommands.of(Formats.COMMANDS).isUrgent(bytes)).isTrue();
      assertThat(apply(command, START, 2).isYes()).isTrue();
    }
    StringBuilder questions = new StringBuilder();
    for (Question question : NEW_QUESTIONS) {
      Bytes bytes = Formats.READ.question().encode(question);
      assertThat(Formats.READ.question().decode(bytes)).isEqualTo(question);
      Bytes answer = Formats.RESULTS.encode(machine.answer(question));
      questions.append(HEX.formatHex(bytes.toByteArray())).append('>');
      questions.append(HEX.formatHex(answer.toByteArray())).append(' ');
    }
    assertThat(commands.toString()).isEqualTo(STORED_COMMANDS);
    assertThat(questions.toString()).isEqualTo(STORED_QUESTIONS);
    assertThat(machine.digest()).isEqualTo(STORED_DIGEST);
    assertThat(restore(snapshot()).digest()).isEqualTo(STORED_DIGEST);
    assertThat(restore(HEX.parseHex(STORED_SNAPSHOT)).digest()).isEqualTo(STORED_DIGEST);
  }

  @Test
  void version1RefusesTheNewCommands() {
    apply(acquire(1, "a"), START, 1);
    long digest = machine.digest();
    for (Command command : NEW_COMMANDS) {
      assertThat(apply(command, START, 1).status()).isEqualTo(Result.Status.OLD_VERSION);
    }
    assertThat(machine.digest()).isEqualTo(digest);
  }

  @Test
  void entriesExpireInStepsAlsoAfterARestore() throws IOException {
    Instant due = fill(2);
    machine.onTime(due);
    assertThat(size(machine)).isEqualTo(2 * Maps.EXPIRY_BATCH);
    Instant next = due.plusMillis(Maps.EXPIRY_PAUSE_MILLIS);
    StructuresMachine restored = restore(snapshot());
    for (StructuresMachine each : List.of(machine, restored)) {
      assertThat(each.nextDeadline()).isEqualTo(next);
      each.onTime(next);
      assertThat(size(each)).isEqualTo(Maps.EXPIRY_BATCH);
    }
    assertThat(restored.digest()).isEqualTo(machine.digest());

    MapKey last = new MapKey("m", "k" + (3 * Maps.EXPIRY_BATCH - 1));
    assertThat(machine.answer(new Question.Contains(last)).isYes())
        .as("reads see it")
        .isTrue();
    Command ifAbsent = new Command.Write(last, Condition.ABSENT, Bytes.EMPTY, 0, false, NO_FENCE);
    assertThat(apply(ifAbsent, next, 2).isYes()).as("writes do not").isTrue();
    machine.onTime(machine.nextDeadline());
    assertThat(size(machine)).isOne();
    assertThat(machine.nextDeadline()).isNull();
  }

  @Test
  void version1ExpiresAllEntriesAtOnceAsPreview3Does() {
    machine.onTime(fill(1));
    assertThat(size(machine)).isZero();
  }

  private Instant fill(int version) {
    for (int i = 0; i < 3 * Maps.EXPIRY_BATCH; i++) {
      apply(put("k" + i, 500), START, version);
    }
    return START.plusMillis(500);
  }

  private Result apply(Command command, Instant time, int version) {
    return machine.apply(new Entry<>(1, 1, time, command, version));
  }

  private byte[] snapshot() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return out.toByteArray();
  }

  private static StructuresMachine restore(byte[] snapshot) throws IOException {
    StructuresMachine restored = new StructuresMachine(null);
    restored.restore(new ByteArrayInputStream(snapshot));
    return restored;
  }

  private static long size(StructuresMachine state) {
    return state.answer(new Question.Size("m")).number();
  }

  private static Command acquire(long number, String lock) {
    return new Command.Acquire(new ClaimId(7, number), new LockName(false, lock), 1000, true, "");
  }

  private static Command put(String key, long ttlMillis) {
    return new Command.Write(
        new MapKey("m", key), Condition.ALWAYS, Bytes.utf8("v"), ttlMillis, false, NO_FENCE);
  }
}
