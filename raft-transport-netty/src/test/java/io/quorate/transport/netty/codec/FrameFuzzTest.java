// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.message.Message;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.testing.contract.DecoderFuzzer;
import io.quorate.transport.netty.preview10.OldFrame;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.proto.ResponseHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.sessions.JqwikSession;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fuzz tests of the decoders that read frames after a handshake. */
@Tag("slow")
class FrameFuzzTest {
  private static final NodeId FROM = NodeId.of("from");
  private static final NodeId TO = NodeId.of("to");
  private static final int SAMPLES = 300;

  @BeforeAll
  static void loadProtobuf() {
    Wire.loadProtobuf();
  }

  @Test
  @DisplayName("splits any stream into frames with headers, or refuses it")
  void streams() throws Exception {
    DecoderFuzzer.run(samples(), ProtocolException.class, input -> {
      if (input.length >= FrameDecoder.PREFIX_BYTES) {
        Wire.seal(input);
      }
      EmbeddedChannel channel = Wire.decoder();
      try {
        channel.writeInbound(Unpooled.wrappedBuffer(input));
        for (Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
          if (frame.type() != FrameType.OLD_MESSAGE) {
            frame.header(RequestHeader.parser());
            frame.header(ResponseHeader.parser());
          }
        }
      } finally {
        channel.finishAndReleaseAll();
      }
    });
  }

  @Test
  @DisplayName("reads a message from any frame, or refuses the frame")
  void messages() throws Exception {
    DecoderFuzzer.run(samples(), ProtocolException.class, input -> {
      if (input.length < FrameDecoder.PREFIX_BYTES) {
        return;
      }
      int headerBytes = ByteBuffer.wrap(input).getInt(4) & 0xffffff;
      byte[] body = Arrays.copyOfRange(input, FrameDecoder.PREFIX_BYTES, input.length);
      for (FrameType type :
          List.of(FrameType.MESSAGES, FrameType.OLD_MESSAGE, FrameType.OLD_MESSAGES)) {
        Frame frame = new Frame(type, body, 0, body.length, Math.min(headerBytes, body.length));
        if (type == FrameType.MESSAGES) {
          MessageFrame.read(frame, FROM, TO, _ -> {}, _ -> {});
        } else {
          OldFrame.read(frame, FROM, TO, _ -> {}, _ -> {});
        }
      }
    });
  }

  /** Returns frames with messages of every type, and with the largest configuration. */
  private static List<byte[]> samples() {
    List<byte[]> frames = new ArrayList<>();
    ClusterConfiguration largest =
        ClusterConfiguration.ofVoters(IntStream.range(0, ClusterConfiguration.MAX_MEMBERS)
            .mapToObj(number -> NodeId.of("n" + number))
            .toList());
    SnapshotMetadata snapshot = new SnapshotMetadata(new EntryId(9, 1), largest, 1);
    frames.add(Wire.encode(new SnapshotChunk(
        new InstallSnapshot(LogId.FIRST, FROM, TO, 1, 1, snapshot), 0, 0, 0, Bytes.EMPTY, false)));
    Arbitrary<Message> any = new AnyMessage(
            FROM, TO, Arbitraries.just(LogId.FIRST), Arbitraries.longs().between(1, 1000))
        .messages();
    // Always the same samples, so that a seed gives the same inputs again.
    JqwikSession.run(
        "1",
        () -> any.sampleStream().limit(SAMPLES).forEach(message -> {
          frames.add(Wire.encode(message));
          frames.add(Wire.encodeOld(message));
        }));
    return frames;
  }
}
