// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.message.AppendEntries;
import io.quorate.message.InstallSnapshot;
import io.quorate.message.Message;
import io.quorate.message.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.transport.netty.proto.AppendEntriesContent;
import io.quorate.transport.netty.proto.InstallSnapshotResponseContent;
import io.quorate.transport.netty.proto.MessageHeader;
import io.quorate.transport.netty.proto.ReadIndexContent;
import io.quorate.transport.netty.proto.SnapshotChunkContent;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class MessageFramesTest {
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
  @DisplayName("puts the bytes of a chunk behind its header, not into it")
  void chunkBytesStayRaw() {
    assertThat(MessageFrames.payload(CHUNK).size()).isEqualTo(10);
    assertThat(HeaderWriter.write(CHUNK).getSnapshotChunk().getConfiguration())
        .isEqualTo(
            ByteString.copyFrom(INSTALL.snapshot().configuration().toBytes().toByteArray()));
  }

  @Test
  @DisplayName("refuses to encode a snapshot that is not in chunks")
  void refusesSnapshotItself() {
    assertThatThrownBy(() -> HeaderWriter.write(INSTALL))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("must be sent in chunks");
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
    assertRefused(Wire.encode(FrameType.MESSAGE, header.build()), "match index");
    header.setTerm(-5);
    assertRefused(Wire.encode(FrameType.MESSAGE, header.build()), "term");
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
            FrameType.MESSAGE,
            MessageHeader.newBuilder().setTerm(1).setAppendEntries(afterHuge).build()),
        "index 9223372036854775806 is above");
    assertRefused(
        Wire.encode(
            FrameType.MESSAGE,
            MessageHeader.newBuilder()
                .setTerm(Long.MAX_VALUE)
                .setReadIndex(ReadIndexContent.getDefaultInstance())
                .build()),
        "term 9223372036854775807 is above");
    assertRefused(Wire.encode(append(huge, EntryKind.COMMAND, Bytes.EMPTY)), "term");
  }

  @Test
  @DisplayName("only a configuration may make a header larger than 64 KiB")
  void refusesLargeHeaders() throws ProtocolException {
    List<Long> many = Collections.nCopies(70_000, 1L);
    assertRefused(
        Wire.encode(
            FrameType.MESSAGE,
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
    byte[] frame = Wire.encode(chunk);
    assertThat(frame).hasSizeGreaterThan(Frame.MAX_HEADER_BYTES);
    assertThat(MessageFrames.decode(Wire.decode(frame).get(0), FROM, TO)).isEqualTo(chunk);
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
    assertRefused(Wire.encode(append(1, EntryKind.CONFIGURATION, garbage)), "configuration");
    assertRefused(Wire.encode(append(1, EntryKind.OUTCOME, Bytes.utf8("short"))), "outcome");
    Message command = append(1, EntryKind.COMMAND, garbage);
    assertThat(MessageFrames.decode(Wire.decode(Wire.encode(command)).get(0), FROM, TO))
        .isEqualTo(command);
  }

  private static Message append(long term, EntryKind kind, Bytes payload) {
    List<LogEntry> entries = List.of(new LogEntry(1, term, kind, payload));
    return new AppendEntries(LogId.FIRST, FROM, TO, term, 1, EntryId.NONE, entries, 0, 0);
  }

  private static void assertRefused(Consumer<SnapshotChunkContent.Builder> change) {
    MessageHeader.Builder header = HeaderWriter.write(CHUNK).toBuilder();
    change.accept(header.getSnapshotChunkBuilder());
    assertRefused(
        Wire.encode(FrameType.MESSAGE, header.build(), MessageFrames.payload(CHUNK)),
        "invalid message");
  }

  private static void assertRefused(byte[] frame, String why) {
    List<Frame> frames = Wire.decode(frame);
    assertThat(frames).hasSize(1);
    assertThatThrownBy(() -> MessageFrames.decode(frames.get(0), FROM, TO))
        .isInstanceOf(ProtocolException.class)
        .hasMessageContaining(why);
  }
}
