// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.state;

import static io.quorate.structures.state.Command.NO_FENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Entry;
import io.quorate.StateMachine.Capture;
import io.quorate.model.Bytes;
import io.quorate.structures.state.Result.Status;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The state machine alone: its formats, snapshots, tokens and limits. */
class MachineTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final LockName LOCK = new LockName(false, "a");

  /** Each type of command. Together they fill each table of a snapshot. */
  private static final List<Command> COMMANDS = List.of(
      acquire(3, LOCK),
      new Command.Acquire(new ClaimId(-1, 1), new LockName(true, "é"), 15_000, false, "host"),
      acquire(2, LOCK),
      acquire(1, LOCK),
      acquire(4, LOCK),
      new Command.Release(new ClaimId(7, 4)),
      new Command.Cancel(7, List.of(9L)),
      new Command.Renew(7, 2000, List.of(new Command.Renewal(2, NO_FENCE))),
      new Command.Add("c", -5, 1_000_000),
      new Command.Assign("c", -5L, 6, NO_FENCE),
      new Command.Write(
          new MapKey("m", "k"), Condition.ABSENT, Bytes.utf8("v"), 500, true, NO_FENCE),
      put("gone", "x"),
      new Command.Write(
          new MapKey("m", "gone"), Condition.hasValue(Bytes.utf8("x")), null, 0, false, NO_FENCE),
      new Command.SetLimits(new Limits(10, 11, 12, 13, 1400)));

  // Logs and snapshots of users contain these formats, so the samples never change.
  private static final List<String> STORED_COMMANDS = List.of(
      "01010703000161e8070100",
      "0101ffffffffffffffffff01010102c3a998750004686f7374",
      "01010702000161e8070100",
      "01010701000161e8070100",
      "01010704000161e8070100",
      "01020704",
      "0103070109",
      "010407d00f010200",
      "01050163fbffffffffffffffff01c0843d",
      "0106016301fbffffffffffffffff010600",
      "0107016d016b010000010176f4030100",
      "0107016d04676f6e65000000010178000000",
      "0107016d04676f6e650400017800000000",
      "01080a0b0c0df80a");
  private static final String STORED_SNAPSHOT =
      "5153545200000001000000060a0b0c0df80a00000000000f4248000000050000000d070201000161"
          + "00c2843d00b8170000001dffffffffffffffffff0101010102c3a904686f7374c1843dc1843d807d"
          + "0000000b07090000c5843d00c8dc030000000d07010100016100c3843d00d00f0000000f07030100"
          + "016100c0843dc0843dd00f0000000100000003016306000000010000000b016d016b0176c6843ddc"
          + "0b0000000100000006aead02c8843d";
  private static final long STORED_DIGEST = 8524447128336301539L;

  private StructuresMachine machine = new StructuresMachine(null);
  private Instant now = Instant.ofEpochSecond(1);

  @Test
  void theTokensContinueAtATermThatAnOperatorHasRaisedAboveTheClock() {
    long term = 2_000_000_000_000_001L;
    machine.apply(new Entry<>(1, term, now, acquire(1, LOCK), 1));
    assertThat(machine.answer(new Question.Holder(LOCK)).number()).isEqualTo(term);

    machine.apply(new Entry<>(2, term, now, new Command.Release(new ClaimId(7, 1)), 1));
    machine.apply(new Entry<>(3, term, now, acquire(2, LOCK), 1));
    assertThat(machine.answer(new Question.Holder(LOCK)).number()).isEqualTo(term + 1);
  }

  @Test
  void theCommandsKeepTheirBytes() {
    List<Bytes> stored =
        STORED_COMMANDS.stream().map(hex -> Bytes.wrap(HEX.parseHex(hex))).toList();
    assertThat(COMMANDS.stream().map(Formats.COMMANDS::encode)).isEqualTo(stored);
    assertThat(stored.stream().map(Formats.COMMANDS::decode)).isEqualTo(COMMANDS);
  }

  @Test
  void theLogAndAStoredSnapshotGiveTheStoredDigest() throws IOException {
    COMMANDS.forEach(this::apply);
    assertThat(machine.digest()).isEqualTo(STORED_DIGEST);
    restore(HEX.parseHex(STORED_SNAPSHOT));
    assertThat(machine.digest()).isEqualTo(STORED_DIGEST);
  }

  @Test
  void aSnapshotHasTheStateOfItsCaptureWithQueuesAndDeadlines() throws IOException {
    COMMANDS.forEach(this::apply);
    Capture capture = machine.snapshot();
    long captured = machine.digest();
    long later = goOn();

    restore(bytesOf(capture));
    assertThat(machine.digest()).isEqualTo(captured);
    assertThat(machine.nextDeadline()).isEqualTo(now.plusMillis(500));
    assertThat(goOn()).isEqualTo(later).isNotEqualTo(captured);
    assertThat(machine.answer(new Question.ClaimState(new ClaimId(7, 2))).number())
        .as("the first waiter holds the lock")
        .isPositive();
  }

  @Test
  void tokensRiseAfterARestoreThatHasLostTheLastOnes() throws IOException {
    byte[] backup = bytesOf(machine.snapshot());
    apply(acquire(1, new LockName(false, "other")));
    long lost = apply(acquire(2, LOCK)).number();
    restore(backup);
    now = now.plusMillis(1);
    assertThat(apply(acquire(3, LOCK)).number()).isGreaterThan(lost);
    assertThat(apply(new Command.Add("c", 1, lost)).status()).isEqualTo(Status.STALE_FENCE);
  }

  @Test
  void aRenewalWithALostTokenEndsTheLease() {
    long fence = apply(acquire(1, LOCK)).number();
    Result renewed = apply(new Command.Renew(7, 1000, List.of(new Command.Renewal(1, fence + 1))));
    assertThat(renewed.numbers()).containsExactly(1L);
  }

  @Test
  void aDamagedCommandIsRefusedByTheCodecOrAppliedWithoutAnException() {
    for (String hex : STORED_COMMANDS) {
      byte[] whole = HEX.parseHex(hex);
      assertMalformed(Arrays.copyOf(whole, whole.length + 1));
      for (int position = 0; position < whole.length; position++) {
        assertMalformed(Arrays.copyOf(whole, position));
        for (int value : new int[] {0, 1, 9, 0x7F, 0x80, 0xFF}) {
          byte[] damaged = whole.clone();
          damaged[position] = (byte) value;
          applyIfWellFormed(damaged);
        }
      }
    }
    machine.onTime(now.plusSeconds(86_400));
    assertThat(machine.nextDeadline()).isNull();
  }

  @Test
  void aTruncatedForeignOrLaterSnapshotIsRefused() {
    byte[] whole = HEX.parseHex(STORED_SNAPSHOT);
    for (int size = 0; size < whole.length; size++) {
      byte[] truncated = Arrays.copyOf(whole, size);
      assertThatThrownBy(() -> restore(truncated)).isInstanceOf(IOException.class);
    }
    whole[7] = StructuresMachine.VERSION + 1;
    assertThatThrownBy(() -> restore(whole)).hasMessageContaining("needs a later");
    whole[0]++;
    assertThatThrownBy(() -> restore(whole)).hasMessageContaining("another state machine");
  }

  @Test
  void locksHaveLimits() {
    apply(new Command.SetLimits(new Limits(3, 1, 0, 0, 0)));
    apply(acquire(1, LOCK));
    apply(acquire(2, LOCK));
    assertRefused(acquire(3, LOCK), "maxWaiters");
    assertThat(apply(acquire(4, new LockName(false, "b"))).isYes()).isTrue();
    assertRefused(acquire(5, new LockName(false, "c")), "maxLockRequests");
    apply(new Command.Release(new ClaimId(7, 1)));
    assertThat(apply(acquire(6, LOCK)).status()).isEqualTo(Status.QUEUED);
  }

  @Test
  void mapsHaveLimitsAndCanShrinkBeyondThem() {
    int entry = Maps.ENTRY_OVERHEAD + "m".length() + "k".length();
    apply(new Command.SetLimits(new Limits(0, 0, 0, 2, 2L * entry + 4)));
    apply(put("a", "12"));
    assertThat(apply(put("b", "34")).isYes()).isTrue();
    assertRefused(put("c", ""), "maxMapEntries");
    assertRefused(put("b", "345"), "maxMapBytes");
    apply(new Command.SetLimits(new Limits(0, 0, 0, 0, 0)));
    assertThat(apply(put("b", "3")).isYes()).isTrue();
  }

  @Test
  void onlyTheLimitsOfTheServerCanBeProposed() {
    Command other = new Command.SetLimits(new Limits(1, 1, 1, 1, 1));
    assertThatThrownBy(() -> new StructuresMachine(Limits.DEFAULT).validate(other))
        .isInstanceOf(IllegalArgumentException.class);
  }

  /** Changes each table, and returns the digest. */
  private long goOn() {
    apply(put("new", "y"));
    apply(new Command.Add("c", 1, NO_FENCE));
    machine.onTime(now.plusMillis(1000));
    return machine.digest();
  }

  private Result apply(Command command) {
    return machine.apply(new Entry<>(1, 1, now, command, 1));
  }

  private void applyIfWellFormed(byte[] bytes) {
    Command command;
    try {
      command = Formats.COMMANDS.decode(Bytes.wrap(bytes));
    } catch (IllegalArgumentException refused) {
      return;
    }
    apply(command);
  }

  private void assertRefused(Command command, String setting) {
    long before = machine.digest();
    Result result = apply(command);
    assertThat(result.status()).isEqualTo(Status.OVER_LIMIT);
    assertThat(result.text()).contains(setting);
    assertThat(machine.digest()).isEqualTo(before);
  }

  private void restore(byte[] snapshot) throws IOException {
    machine = new StructuresMachine(null);
    machine.restore(new ByteArrayInputStream(snapshot));
  }

  private static void assertMalformed(byte[] bytes) {
    assertThatThrownBy(() -> Formats.COMMANDS.decode(Bytes.wrap(bytes)))
        .isInstanceOf(IllegalArgumentException.class);
  }

  private static byte[] bytesOf(Capture capture) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    capture.writeTo(out);
    return out.toByteArray();
  }

  private static Command acquire(long number, LockName lock) {
    return new Command.Acquire(new ClaimId(7, number), lock, 1000, /* waits= */ true, "");
  }

  private static Command put(String key, String value) {
    return new Command.Write(
        new MapKey("m", key), Condition.ALWAYS, Bytes.utf8(value), 0, false, NO_FENCE);
  }
}
