// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.message.InstallSnapshot;
import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

@Tag("slow")
class MessageFramesProperties {
  private static final NodeId FROM = NodeId.of("from");
  private static final NodeId TO = NodeId.of("to");

  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE)
  void everyMessageComesBackEqual(@ForAll("batches") List<Message> messages, @ForAll int cutSeed)
      throws ProtocolException {
    List<byte[]> chunks = new ArrayList<>();
    for (Message message : messages) {
      byte[] frame = Wire.encode(message);
      int cut = Math.floorMod(cutSeed, frame.length);
      chunks.add(Arrays.copyOf(frame, cut));
      chunks.add(Arrays.copyOfRange(frame, cut, frame.length));
    }
    List<Message> decoded = new ArrayList<>();
    for (Frame frame : Wire.decode(chunks.toArray(byte[][]::new))) {
      decoded.add(MessageFrames.decode(frame, FROM, TO));
    }
    assertThat(decoded).isEqualTo(messages);
  }

  @Property(seed = "1", tries = 500, edgeCases = EdgeCasesMode.NONE)
  void everyMessageComesBackEqualFromThePublicCodec(@ForAll("messages") Message message) {
    Bytes bytes = MessageCodec.encode(message);
    assertThat(MessageCodec.decode(bytes)).isEqualTo(message);
  }

  @Example
  void thePropertiesCoverEveryTypeThatIsSent() {
    Set<Class<?>> missing = new HashSet<>(List.of(Message.class.getPermittedSubclasses()));
    messages()
        .sampleStream()
        .limit(20_000)
        .takeWhile(_ -> missing.size() > 1)
        .forEach(message -> missing.remove(message.getClass()));
    assertThat(missing).containsExactly(InstallSnapshot.class);
  }

  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE)
  void sizeIsToldBeforeEncoding(@ForAll("messages") Message message) {
    assertThat(FrameEncoder.size(HeaderWriter.write(message), MessageFrames.payload(message)))
        .isEqualTo(Wire.encode(message).length);
  }

  /** An undamaged frame with invalid content, for example from a faulty server. */
  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE)
  void nonsenseIsRefused(@ForAll("messages") Message message, @ForAll @Size(4) int[] noise) {
    byte[] frame = Wire.encode(message);
    Wire.damage(frame, noise);
    for (Frame decoded : Wire.decode(frame)) {
      try {
        Message read = MessageFrames.decode(decoded, FROM, TO);
        assertThat(read == null || read.to().equals(TO)).isTrue();
      } catch (ProtocolException e) {
        assertThat(e).hasMessageMatching(".+");
      }
    }
  }

  /** Frames with any content and correct checksums. */
  @Property(seed = "1", edgeCases = EdgeCasesMode.NONE)
  void anyContentIsRefusedInOneWay(
      @ForAll byte[] body, @ForAll @IntRange(max = 40) int headerBytes, @ForAll boolean message) {
    byte[] frame = new byte[FrameDecoder.PREFIX_BYTES + body.length];
    Wire.putInt(frame, 0, body.length);
    Wire.putInt(frame, 4, headerBytes);
    frame[4] = message ? (byte) FrameType.MESSAGE.code() : (byte) body.length;
    System.arraycopy(body, 0, frame, FrameDecoder.PREFIX_BYTES, body.length);
    Wire.seal(frame);
    refusesOrReads(frame);
  }

  /** Streams of other protocols, and damaged frames. */
  @Property(seed = "1", edgeCases = EdgeCasesMode.NONE)
  void anyStreamIsRefusedInOneWay(
      @ForAll byte[] noise, @ForAll("messages") Message message, @ForAll int bit) {
    refusesOrReads(noise);
    byte[] frame = Wire.encode(message);
    int place = Math.floorMod(bit, frame.length * 8);
    frame[place / 8] ^= (byte) (1 << place % 8);
    assertThat(refusesOrReads(frame)).as("a flipped bit is seen").isZero();
  }

  /** Returns the number of frames that were read before the stream ended or was refused. */
  private static int refusesOrReads(byte[] stream) {
    EmbeddedChannel channel = Wire.decoder();
    int read = 0;
    try {
      channel.writeInbound(Unpooled.copiedBuffer(stream));
      for (Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
        read++;
        if (frame.type() == FrameType.MESSAGE) {
          MessageFrames.decode(frame, FROM, TO);
        }
      }
    } catch (Exception e) {
      assertThat(e).isInstanceOf(ProtocolException.class).hasMessageMatching("(?s).+");
    } finally {
      channel.finishAndReleaseAll();
    }
    return read;
  }

  @Provide
  Arbitrary<List<Message>> batches() {
    return messages().list().ofMaxSize(5);
  }

  @Provide
  Arbitrary<Message> messages() {
    Arbitrary<Long> counts = Arbitraries.oneOf(
        Arbitraries.of(1L, Message.MAX_COUNT), Arbitraries.longs().between(1, Message.MAX_COUNT));
    Arbitrary<LogId> logs = Combinators.combine(
            Arbitraries.longs().greaterOrEqual(0), Arbitraries.longs(), counts)
        .as((group, fork, entry) ->
            new LogId(new GroupId(group), new Fork(fork, new EntryId(entry, entry))));
    return new AnyMessage(FROM, TO, logs, counts).messages();
  }
}
