// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.message.Message;
import io.quorate.message.MessageCodec;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.Preview10;
import io.quorate.message.types.Propose;
import io.quorate.message.types.ProposeResponse;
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
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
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
      decoded.addAll(Wire.messages(frame, FROM, TO));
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
    Set<Class<?>> missing = new HashSet<>(records(Message.class).toList());
    messages()
        .sampleStream()
        .limit(20_000)
        .takeWhile(_ -> missing.size() > 2)
        .forEach(message -> missing.remove(message.getClass()));
    assertThat(missing).containsExactlyInAnyOrder(InstallSnapshot.class, Preview10.Old.class);
  }

  private static Stream<Class<?>> records(Class<?> type) {
    return type.isSealed()
        ? Arrays.stream(type.getPermittedSubclasses()).flatMap(MessageFramesProperties::records)
        : Stream.of(type);
  }

  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE)
  void bothOldFormsMeanTheSame(@ForAll("messages") Message message) throws ProtocolException {
    // Preview 10 has no room for so high a number, and no process reaches it.
    Assume.that(!(message instanceof Propose request && request.request() >= 1L << 54));
    Assume.that(!(message instanceof ProposeResponse answer && answer.request() >= 1L << 54));
    Message expected = Preview10.unwrap(MessageCodec.decode(Preview10.encode(message)));
    assertThat(Wire.messages(Wire.decode(Wire.encodeOld(message)).getFirst(), FROM, TO))
        .containsExactly(expected);
  }

  /** An undamaged frame with invalid content, for example from a faulty server. */
  @Property(seed = "1", tries = 300, edgeCases = EdgeCasesMode.NONE)
  void nonsenseIsRefused(@ForAll("messages") Message message, @ForAll @Size(4) int[] noise) {
    byte[] frame = Wire.encode(message);
    Wire.damage(frame, noise);
    for (Frame decoded : Wire.decode(frame)) {
      try {
        assertThat(Wire.messages(decoded, FROM, TO)).allMatch(read -> read.to().equals(TO));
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
    frame[4] = message ? (byte) FrameType.MESSAGES.code() : (byte) body.length;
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
        if (frame.type() == FrameType.MESSAGES) {
          Wire.messages(frame, FROM, TO);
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
