// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.preview10;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.fixtures.Frozen;
import io.quorate.message.Message;
import io.quorate.message.types.AdminResponse;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.contract.SampleMessages;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.proto.AppendEntriesContent;
import io.quorate.transport.netty.proto.InstallSnapshotResponseContent;
import io.quorate.transport.netty.proto.MessageHeader;
import io.quorate.transport.netty.proto.ReadIndexContent;
import io.quorate.transport.netty.proto.SnapshotChunkContent;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class Preview10FrameTest {
  private static final NodeId FROM = NodeId.of("from");
  private static final NodeId TO = NodeId.of("to");
  private static final InstallSnapshot INSTALL = new InstallSnapshot(
      LogId.FIRST,
      FROM,
      TO,
      3,
      1,
      new SnapshotMetadata(new EntryId(9, 2), ClusterConfiguration.ofVoters(List.of(FROM, TO)), 4));
  private static final SnapshotChunk CHUNK =
      new SnapshotChunk(INSTALL, 100, 77, 20, Bytes.utf8("0123456789"), false);

  @Test
  @DisplayName("the frames that preview 10 has written keep their meanings and their bytes")
  void frozen() throws IOException {
    NodeId a = NodeId.of("a");
    NodeId b = NodeId.of("b");
    List<Message> samples = SampleMessages.ofEveryType(a, b);
    Set<FrameType> checked = new HashSet<>();
    for (String line : Files.readAllLines(
        new Frozen("raft-transport-netty", "frames.txt").files().getFirst())) {
      byte[] bytes = HexFormat.of().parseHex(line);
      Frame frame = Wire.decode(bytes).getFirst();
      // The samples of extensions have invented kinds.
      boolean isSingle = frame.type() == FrameType.OLD_MESSAGE
          && !frame.header(MessageHeader.parser()).hasExtension();
      if (isSingle || frame.type() == FrameType.OLD_MESSAGES) {
        Message message = Wire.messages(frame, a, b).getFirst();
        assertThat(samples).contains(message);
        checked.add(frame.type());
        if (isSingle && !hasInventedNumber(message)) {
          assertThat(Wire.encodeOld(message)).as("%s", message).isEqualTo(bytes);
        }
      }
    }
    assertThat(checked).hasSize(2);
  }

  private static boolean hasInventedNumber(Message message) {
    return (message instanceof Propose request && request.request() == 0)
        || (message instanceof ProposeResponse response && response.request() == 0)
        || (message instanceof AdminResponse answer
            && answer.outcome() instanceof AdminResponse.Changed);
  }

  @Test
  @DisplayName("puts the bytes of a chunk behind its header, not into it")
  void chunkBytesStayRaw() {
    assertThat(OldFrame.of(CHUNK).payload().size()).isEqualTo(10);
    assertThat(OldFrame.of(CHUNK).header().getSnapshotChunk().getConfiguration())
        .isEqualTo(
            ByteString.copyFrom(INSTALL.snapshot().configuration().toBytes().toByteArray()));
  }

  @Test
  @DisplayName(
      "refuses a chunk outside of its snapshot, even if the sum of offset and size overflows")
  void refusesChunkOutside() {
    assertRefused(chunk -> chunk.setOffset(91));
    assertRefused(chunk -> chunk.setSize(29));
    assertRefused(chunk -> chunk.setSize(9).setOffset(0));
    assertRefused(chunk -> chunk.setOffset(Long.MAX_VALUE));
    assertRefused(chunk -> chunk.setOffset(-1));
    assertRefused(chunk -> chunk.setSize(-1));
  }

  @Test
  @DisplayName("refuses a chunk of an invalid snapshot")
  void refusesImpossibleSnapshot() {
    assertRefused(chunk -> chunk.setLastIncludedTerm(0));
    assertRefused(chunk -> chunk.setConfigurationIndex(10));
    assertRefused(chunk -> chunk.setConfigurationIndex(-1));
    assertRefused(chunk -> chunk.setSession(-1));
    assertRefused(chunk -> chunk.clearConfiguration());
    assertRefused(chunk -> chunk.setConfiguration(ByteString.copyFromUtf8("\u0002\u0000")));
    assertRefused(chunk ->
        chunk.setConfiguration(chunk.getConfiguration().concat(ByteString.copyFromUtf8("x"))));
  }

  @Test
  @DisplayName("refuses negative numbers")
  void refusesNegativeNumbers() {
    MessageHeader.Builder header = MessageHeader.newBuilder()
        .setInstallSnapshotResponse(InstallSnapshotResponseContent.newBuilder().setMatchIndex(-5));
    assertRefused(Wire.encode(FrameType.OLD_MESSAGE, header.build()), "match index");
    header.setTerm(-5);
    assertRefused(Wire.encode(FrameType.OLD_MESSAGE, header.build()), "term");
  }

  @Test
  @DisplayName("refuses indexes and terms above 2^62, because the core could not add to them")
  void refusesHugeNumbers() {
    long huge = (1L << 62) + 1;
    assertRefused(chunk -> chunk.setLastIncludedIndex(Long.MAX_VALUE));
    assertRefused(chunk -> chunk.setLastIncludedIndex(huge));
    assertRefused(chunk -> chunk.setLastIncludedTerm(huge));
    AppendEntriesContent afterHuge = AppendEntriesContent.newBuilder()
        .setPreviousIndex(Long.MAX_VALUE - 1)
        .setPreviousTerm(1)
        .build();
    assertRefused(
        Wire.encode(
            FrameType.OLD_MESSAGE,
            MessageHeader.newBuilder().setTerm(1).setAppendEntries(afterHuge).build()),
        "index 9223372036854775806 is above");
    assertRefused(
        Wire.encode(
            FrameType.OLD_MESSAGE,
            MessageHeader.newBuilder()
                .setTerm(Long.MAX_VALUE)
                .setReadIndex(ReadIndexContent.getDefaultInstance())
                .build()),
        "term 9223372036854775807 is above");
    assertRefused(Wire.encodeOld(append(huge, EntryKind.COMMAND, Bytes.EMPTY)), "term");
  }

  @Test
  @DisplayName("only a configuration may make a header larger than 64 KiB")
  void refusesLargeHeaders() throws ProtocolException {
    List<Long> many = Collections.nCopies(70_000, 1L);
    assertRefused(
        Wire.encode(
            FrameType.OLD_MESSAGE,
            MessageHeader.newBuilder()
                .setSnapshotChunk(SnapshotChunkContent.newBuilder().addAllLeftOut(many))
                .build()),
        "only 0 B of it are a configuration");

    Map<NodeId, String> members = new TreeMap<>();
    for (int i = 0; i < ClusterConfiguration.MAX_MEMBERS; i++) {
      members.put(
          NodeId.of("n" + i), "a-long-host-name-in-some-data-center-" + i + ".example:7000");
    }
    SnapshotMetadata large =
        new SnapshotMetadata(new EntryId(9, 1), ClusterConfiguration.ofVoters(members), 1);
    Message chunk = new SnapshotChunk(
        new InstallSnapshot(LogId.FIRST, FROM, TO, 1, 1, large), 0, 0, 0, Bytes.EMPTY, false);
    byte[] frame = Wire.encodeOld(chunk);
    assertThat(frame).hasSizeGreaterThan(Frame.MAX_HEADER_BYTES);
    assertThat(Wire.messages(Wire.decode(frame).get(0), FROM, TO)).containsExactly(chunk);
  }

  @Test
  @DisplayName("refuses a snapshot whose term is later than that of its leader")
  void refusesSnapshotOfLaterTerm() {
    assertRefused(chunk -> chunk.setLastIncludedTerm(1_000));
  }

  @Test
  @DisplayName("refuses entries whose payload the core could not read")
  void refusesUnreadableEntries() throws ProtocolException {
    Bytes garbage = Bytes.utf8("any payload");
    assertRefused(Wire.encodeOld(append(1, EntryKind.CONFIGURATION, garbage)), "configuration");
    assertRefused(Wire.encodeOld(append(1, EntryKind.OUTCOME, Bytes.utf8("short"))), "outcome");
    Message command = append(1, EntryKind.COMMAND, garbage);
    assertThat(Wire.messages(Wire.decode(Wire.encodeOld(command)).get(0), FROM, TO))
        .containsExactly(command);
  }

  private static Message append(long term, EntryKind kind, Bytes payload) {
    List<LogEntry> entries = List.of(new LogEntry(1, term, kind, payload));
    return new AppendEntries(LogId.FIRST, FROM, TO, term, 1, EntryId.NONE, entries, 0, 0);
  }

  private static void assertRefused(Consumer<SnapshotChunkContent.Builder> change) {
    MessageHeader.Builder header = OldFrame.of(CHUNK).header().toBuilder();
    change.accept(header.getSnapshotChunkBuilder());
    assertRefused(
        Wire.encode(FrameType.OLD_MESSAGE, header.build(), OldFrame.of(CHUNK).payload()),
        "invalid message");
  }

  private static void assertRefused(byte[] frame, String why) {
    List<Frame> frames = Wire.decode(frame);
    assertThat(frames).hasSize(1);
    assertThatThrownBy(() -> Wire.messages(frames.get(0), FROM, TO))
        .isInstanceOf(ProtocolException.class)
        .hasMessageContaining(why);
  }
}
