// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.contract;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.MessageEncoder;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.ReadIndex;
import io.quorate.message.types.ReadIndexResponse;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bytes of {@link MessageCodec}. */
class MessageBytesTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final List<Message> SAMPLES = SampleMessages.ofEveryType(A, B);

  /** Each line is a message of preview 10. */
  private static final String FROZEN = "/formats/messages-1.txt";

  private static final int TYPE_POSITION = 47;

  @Test
  @DisplayName("the least and the greatest values of every type come back equal")
  void roundTrip() {
    for (Message message : SAMPLES) {
      assertThat(MessageCodec.decode(MessageCodec.encode(message))).isEqualTo(message);
    }
  }

  @Test
  @DisplayName("there is a sample of every type")
  void everyType() {
    assertThat(records(Message.class)
            .filter(type -> type != InstallSnapshot.class && type != Preview10.Old.class))
        .hasSizeGreaterThan(30)
        .allMatch(type -> SAMPLES.stream().anyMatch(type::isInstance));
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(MessageBytesTest::records)
        : Stream.of(type);
  }

  @Test
  @DisplayName("the bytes of preview 10 keep their meaning, and are written in the same way")
  void frozen() throws IOException {
    for (byte[] bytes : frozenBytes()) {
      Message message = Preview10.unwrap(MessageCodec.decode(Bytes.wrap(bytes)));
      assertThat(SAMPLES).contains(message);
      // These samples have numbers that no server sends, and Preview10Test has real ones.
      if (!(message instanceof Propose
          || message instanceof ProposeResponse
          || message instanceof AdminResponse)) {
        assertThat(Preview10.encode(message).toByteArray()).isEqualTo(bytes);
      }
    }
  }

  @Test
  @DisplayName("a whole snapshot is refused, because only its receiver can know that it has it")
  void wholeSnapshot() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> MessageCodec.encode(SampleMessages.chunk(A, B, 0).install()))
        .withMessageContaining("chunks");
  }

  @Test
  @DisplayName("a message with missing or further bytes is refused")
  void wrongLength() {
    for (byte[] bytes : bothForms()) {
      for (int size : new int[] {0, bytes.length / 2, bytes.length - 1, bytes.length + 1}) {
        assertThatIllegalArgumentException()
            .isThrownBy(() -> MessageCodec.decode(Bytes.wrap(Arrays.copyOf(bytes, size))));
      }
    }
  }

  @Test
  @DisplayName("values that would stop the core are refused")
  void invalidValues() {
    LogId log = LogId.FIRST;
    SnapshotMetadata ofLaterTerm =
        new SnapshotMetadata(new EntryId(1, 2), ClusterConfiguration.EMPTY, 0);
    List<Message> invalid = new ArrayList<>(List.of(
        new TimeoutNow(log, A, B, Message.MAX_COUNT + 1),
        new ReadIndexResponse(log, A, B, 1, 1, -2),
        new ReadIndex(log, A, B, 1, -1, 7),
        new SnapshotChunk(
            new InstallSnapshot(log, A, B, 1, 1, ofLaterTerm), 0, 0, 0, Bytes.EMPTY, false)));
    for (EntryKind kind : List.of(EntryKind.CONFIGURATION, EntryKind.OUTCOME)) {
      List<LogEntry> entries = List.of(new LogEntry(1, 1, kind, Bytes.EMPTY));
      invalid.add(new AppendEntries(log, A, B, 1, 1, EntryId.NONE, entries, 0, 0));
    }
    // The outcome of a timer with a negative number of calls.
    Bytes ofTimer =
        Bytes.wrap(ByteBuffer.allocate(21).putInt(3).putLong(1).putInt(-1).array());
    invalid.add(new CopiedEntries(
        log, A, B, 1, EntryId.NONE, List.of(new LogEntry(1, 1, EntryKind.EXTENSION, ofTimer))));
    for (Message message : invalid) {
      for (Bytes bytes : List.of(MessageEncoder.encode(message), Preview10.encode(message))) {
        assertThatIllegalArgumentException().isThrownBy(() -> MessageCodec.decode(bytes));
      }
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("wrong bytes are refused quickly, and need little memory")
  void wrongBytes() throws Exception {
    DecoderFuzzer.run(
        bothForms(),
        IllegalArgumentException.class,
        bytes -> MessageCodec.decode(Bytes.wrap(bytes)));
  }

  private static List<byte[]> bothForms() {
    return SAMPLES.stream()
        .flatMap(message -> Stream.of(MessageEncoder.encode(message), Preview10.encode(message)))
        .map(Bytes::toByteArray)
        .filter(bytes -> bytes.length < 4_096)
        .toList();
  }

  /** Leaves out the samples of extensions with invented kinds, whose type is 21. */
  private static List<byte[]> frozenBytes() throws IOException {
    try (InputStream in = requireNonNull(MessageBytesTest.class.getResourceAsStream(FROZEN))) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .map(HexFormat.of()::parseHex)
          .filter(bytes -> bytes[TYPE_POSITION] != 21)
          .toList();
    }
  }
}
