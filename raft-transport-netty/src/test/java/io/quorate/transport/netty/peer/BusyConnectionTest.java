// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.message.Message;
import io.quorate.model.NodeId;
import io.quorate.spi.Transport;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.FrameDecoder;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Ping;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Reports about a connection on which heartbeats wait behind large frames. */
class BusyConnectionTest {
  private static final String CLUSTER = "busy";
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();
  private final Transport.Receiver receiver = new Transport.Receiver() {
    @Override
    public void receive(Message message) {}

    @Override
    public void bytesArriving(NodeId from) {
      reports.add("from " + from);
    }

    @Override
    public void bytesDelivered(NodeId to) {
      reports.add("to " + to);
    }
  };

  /** Returns the number of reports in a second with a read in each millisecond. */
  private static long reports(int readsPerFrame, int readsInFrame) {
    BusyLinkDetector detector = new BusyLinkDetector();
    return LongStream.rangeClosed(0, 1000)
        .filter(read -> detector.onRead(read % readsPerFrame < readsInFrame, read * MILLI))
        .count();
  }

  @Test
  @DisplayName("a connection is busy if it spends most of its time in frames, large or small")
  void busyTime() {
    assertThat(reports(2000, 2000)).isEqualTo(25);
    assertThat(reports(7, 6)).isBetween(23L, 25L);
    assertThat(reports(7, 1)).isZero();
  }

  @Test
  @DisplayName("the bytes of an incomplete frame are reported to the receiver and to their sender")
  void arriving() throws Exception {
    try (NettyTransport a = Untimed.transport(CLUSTER, A).build()) {
      a.start(receiver);
      NodeAddress address = RawEnd.addressOf(a);
      try (RawEnd b = RawEnd.connect(new InetSocketAddress(address.host(), address.port()))) {
        assertThat(b.enter(RawEnd.hello(CLUSTER, B, A)).type()).isEqualTo(FrameType.WELCOME);
        b.send(prefixOfMessage(1 << 20));
        String report = null;
        for (int i = 0; i < 3000 && report == null; i++) {
          b.send(new byte[1]);
          report = reports.poll(10, TimeUnit.MILLISECONDS);
        }

        assertThat(report).isEqualTo("from b");
        FrameType answer = b.read().type();
        while (answer == FrameType.PONG) {
          answer = b.read().type();
        }
        assertThat(answer).isEqualTo(FrameType.ARRIVING);
      }
    }
  }

  @Test
  @DisplayName("a sender passes on the report of the other end")
  void delivered() throws Exception {
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a =
            Untimed.transport(CLUSTER, A).peer(B, RawEnd.addressOf(server)).build()) {
      a.start(receiver);
      try (RawEnd b = RawEnd.accept(server)) {
        assertThat(b.read().type()).isEqualTo(FrameType.HELLO);
        b.sayWelcome(CLUSTER, B);
        b.send(FrameType.ARRIVING, Ping.getDefaultInstance());

        assertThat(reports.poll(30, TimeUnit.SECONDS)).isEqualTo("to b");
      }
    }
  }

  private static byte[] prefixOfMessage(int bodyBytes) {
    ByteBuffer prefix = ByteBuffer.allocate(FrameDecoder.PREFIX_BYTES)
        .putInt(bodyBytes)
        .putInt(FrameType.MESSAGES.code() << 24)
        .putInt(0);
    CRC32C checksum = new CRC32C();
    checksum.update(prefix.array(), 0, prefix.position());
    return prefix.putInt((int) checksum.getValue()).array();
  }
}
