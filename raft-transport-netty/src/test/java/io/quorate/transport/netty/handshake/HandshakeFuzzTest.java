// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.handshake;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.model.NodeId;
import io.quorate.testing.contract.DecoderFuzzer;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.ProtocolException;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.connection.FrameHandler;
import io.quorate.transport.netty.fixtures.Views;
import io.quorate.transport.netty.proto.ClusterTold;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Proof;
import io.quorate.transport.netty.proto.Refusal;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Fuzz tests of both ends of a handshake, which any stranger can reach. An input is the type of a
 * frame and its header.
 */
@Tag("slow")
class HandshakeFuzzTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";
  private static final LocalEnd LOCAL =
      RawEnd.localEnd(CLUSTER, Views.of(B, Map.of(A, "127.0.0.1:1", B, "127.0.0.1:2")));
  private static final GroupView OWN = LOCAL.clusters().commonWith(A, null);
  private static final Hello HELLO = RawEnd.hello(CLUSTER, A, B).build();

  @BeforeAll
  static void loadProtobuf() {
    Wire.loadProtobuf();
  }

  @Test
  @DisplayName("both ends of a handshake understand any frame, or refuse it")
  void words() throws Exception {
    Proof proof = Proof.newBuilder()
        .setTold(ClusterTold.newBuilder()
            .setLow(1)
            .setQuestion(LOCAL.clusters().secretRequests().questionFor(OWN)))
        .build();
    List<byte[]> samples = List.of(
        input(FrameType.HELLO, HELLO),
        input(FrameType.HELLO, Handshake.clientHello(CLUSTER)),
        input(FrameType.PROOF, proof),
        input(
            FrameType.CHALLENGE,
            Handshake.challenge(LOCAL, OWN, HELLO, A).toBuilder().setNodeId("a").build()),
        input(FrameType.WELCOME, Handshake.welcome(LOCAL, HELLO)),
        input(FrameType.REFUSAL, Handshake.unexpectedNode("a", "b").toSend()));
    DecoderFuzzer.run(samples, ProtocolException.class, input -> {
      FrameType type = input.length == 0 ? null : FrameType.ofCode(input[0]);
      if (type != null) {
        byte[] header = Arrays.copyOfRange(input, 1, input.length);
        hear(frame(type, header));
      }
    });
  }

  private static byte[] input(FrameType type, MessageLite header) {
    return ByteString.copyFrom(new byte[] {(byte) type.code()})
        .concat(header.toByteString())
        .toByteArray();
  }

  private static Frame frame(FrameType type, byte[] header) {
    return new Frame(type, header, 0, header.length, header.length);
  }

  private static void hear(Frame frame) throws ProtocolException {
    EmbeddedChannel channel = new EmbeddedChannel();
    try {
      Connection connection = new Connection(channel);
      FrameHandler end = switch (frame.type()) {
        case CHALLENGE ->
          dialer(connection, new CallingEnd.Node(LOCAL, Lane.LANE_CONSENSUS, A, OWN, true));
        case WELCOME, REFUSAL -> dialer(connection, new CallingEnd.Client(CLUSTER));
        default ->
          new HandshakeAcceptor(
              connection, LOCAL, new AnybodyIsWelcome(), EnumSet.allOf(Lane.class));
      };
      channel.pipeline().addLast(end).fireChannelActive();
      if (frame.type() == FrameType.PROOF) {
        end.onFrame(frame(FrameType.HELLO, HELLO.toByteArray()));
      }
      end.onFrame(frame);
    } finally {
      channel.finishAndReleaseAll();
    }
  }

  private static FrameHandler dialer(Connection connection, CallingEnd caller) {
    return new HandshakeDialer(connection, caller, LOCAL.settings(), new HandshakeDialer.Outcome() {
      @Override
      public boolean keepsSlow(Connection slow) {
        return false;
      }

      @Override
      public void welcomed(Connection welcomed) {}

      @Override
      public void refused(Refusal refusal) {}
    });
  }

  private static final class AnybodyIsWelcome implements HandshakeAcceptor.Reception {
    @Override
    public boolean admitClient(Connection connection, boolean isOperator) {
      return true;
    }

    @Override
    public void nodeConnected(
        Connection connection, HandshakeAcceptor.CallingNode caller, boolean handsOver) {}

    @Override
    public void clientConnected(Connection connection) {}
  }
}
