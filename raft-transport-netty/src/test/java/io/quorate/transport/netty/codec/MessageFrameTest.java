// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.AppendEntriesResponse;
import io.quorate.message.types.FollowerReport;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MessageFrameTest {
  private static final NodeId FROM = NodeId.of("from");
  private static final NodeId TO = NodeId.of("to");

  private final List<Message> read = new ArrayList<>();
  private final List<String> invalid = new ArrayList<>();

  private static Message append(LogId log, long commit, int bytes) {
    LogEntry entry = new LogEntry(1, 1, EntryKind.COMMAND, Bytes.wrap(new byte[bytes]));
    return new AppendEntries(log, FROM, TO, 1, 2, EntryId.NONE, List.of(entry), commit, 3);
  }

  private static byte[] payload(Message... messages) {
    byte[] frame = Wire.encode(List.of(messages));
    return Arrays.copyOfRange(frame, FrameDecoder.PREFIX_BYTES, frame.length);
  }

  private void read(byte[] payload) {
    read.clear();
    invalid.clear();
    Frame frame = new Frame(FrameType.MESSAGES, payload, 0, payload.length, 0);
    MessageFrame.read(frame, FROM, TO, read::add, failure -> invalid.add(failure.getMessage()));
  }

  private static List<Message> samples() {
    AnyMessage any = new AnyMessage(
        FROM,
        TO,
        Arbitraries.longs().greaterOrEqual(0).map(id -> new LogId(new GroupId(id), Fork.NONE)),
        Arbitraries.longs().between(1, Message.MAX_COUNT));
    List<Message> samples = new ArrayList<>();
    JqwikSession.run("1", () -> any.messages().sampleStream().limit(1_000).forEach(samples::add));

    return samples;
  }

  @Test
  @Tag("slow")
  void allFieldsComeBackInOrder() {
    List<Message> samples = samples();
    assertThat(samples)
        .hasAtLeastOneElementOfType(AppendEntries.class)
        .hasAtLeastOneElementOfType(AppendEntriesResponse.class);
    for (int i = 1; i < samples.size(); i++) {
      read(payload(samples.get(i - 1), samples.get(i)));
      assertThat(read).isEqualTo(samples.subList(i - 1, i + 1));
      assertThat(invalid).isEmpty();
    }
  }

  /** The numbers are those of a cluster that has run for some months. */
  @Test
  void usualMessagesAreSmallerThanInPreview10() {
    long now = 1_800_000_000_000L;
    EntryId previous = new EntryId(100_000_000, 20);
    List<LogEntry> entries = List.of(
        new LogEntry(previous.index() + 1, 20, now, EntryKind.SESSION_COMMAND, Bytes.EMPTY));
    Message append = new AppendEntries(
        LogId.FIRST, FROM, TO, 20, 3, previous, entries, previous.index(), 50_000);
    Message heartbeat = new AppendEntries(
        LogId.FIRST, FROM, TO, 20, 3, previous, List.of(), previous.index(), 50_000);
    FollowerReport report = new FollowerReport(
        previous.index(),
        0,
        false,
        false,
        900_000_000,
        1_000_000_000,
        false,
        false,
        false,
        now,
        new StateDigest(previous.index(), -1));
    Message acknowledgement = new AppendEntriesResponse(
        LogId.FIRST,
        FROM,
        TO,
        20,
        3,
        50_000,
        new AppendEntriesResponse.Accepted(previous.index()),
        -1,
        report);

    // Preview 10 needs 87, 66 and 110 bytes.
    assertThat(Stream.of(append, heartbeat, acknowledgement).map(MessageFrame::sizeOf))
        .containsExactly(39L, 25L, 62L);
  }

  @Test
  void anInvalidMessageCostsNoOtherOne() {
    Message valid = append(LogId.FIRST, 0, 1);
    read(payload(valid, append(LogId.FIRST, -1, 1), valid));

    assertThat(read).containsExactly(valid, valid);
    assertThat(invalid).singleElement().asString().contains("count -1");
  }

  @Test
  void eachCutAndEachWrongByteIsReadOrReported() {
    Message valid = append(LogId.FIRST, 0, 1);
    byte[] whole = payload(valid, valid);
    for (int at = whole.length / 2; at < whole.length - 1; at++) {
      read(Arrays.copyOf(whole, at + 1));
      assertThat(read).containsExactly(valid);
      assertThat(invalid).containsExactly("a message has an impossible size");
      for (int value : new int[] {0, 2, 40, 127, 255}) {
        byte[] damaged = whole.clone();
        damaged[at] = (byte) value;
        read(damaged);
        assertThat(read).startsWith(valid);
        assertThat(read.size() + invalid.size()).isGreaterThan(1);
      }
    }
  }

  @Test
  void aFrameFullOfInvalidMessagesIsGivenUp() {
    read(new byte[Batch.MAX_BYTES]);
    assertThat(invalid).hasSize(16);
  }

  @Test
  void onlyOneMessageMayFillALargeFrame() {
    Message large = append(LogId.FIRST, 0, Batch.MAX_BYTES);
    read(payload(large));
    assertThat(read).containsExactly(large);

    read(payload(append(LogId.FIRST, 0, 1), large));
    assertThat(read).isEmpty();
    assertThat(invalid).containsExactly("a message has an impossible size");
  }
}
