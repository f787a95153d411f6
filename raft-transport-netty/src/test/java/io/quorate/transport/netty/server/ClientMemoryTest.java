// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.spi.ClientRole;
import io.quorate.transport.netty.codec.BytesPayload;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.proto.RequestHeader;
import io.quorate.transport.netty.server.RequestServer.Pending;
import io.quorate.transport.netty.threads.EventLoopQueue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(LeaksFail.class)
class ClientMemoryTest {
  private static final int MAX_BYTES = 1 << 20;

  private final ClientMemory memory = new ClientMemory(MAX_BYTES);
  private final List<Consumer<Bytes>> responders = new ArrayList<>();
  private final List<EmbeddedChannel> channels = new ArrayList<>();
  private final List<Connection> connections = new ArrayList<>();

  @AfterEach
  void closeAll() {
    channels.forEach(EmbeddedChannel::finishAndReleaseAll);
  }

  @Test
  @DisplayName("slow clients together use limited memory, and the largest one has to go")
  void closesTheLargest() {
    byte[] large = request(16 << 20);
    EmbeddedChannel small = client();
    small.writeInbound(Unpooled.copiedBuffer(Arrays.copyOf(large, 1000)));
    for (int i = 0; i < 100; i++) {
      EmbeddedChannel slow = client();
      for (int sent = 0; sent < 200_000 && slow.isActive(); sent += 10_000) {
        slow.writeInbound(Unpooled.copiedBuffer(Arrays.copyOfRange(large, sent, sent + 10_000)));
      }
      long used = connections.stream()
          .filter(connection -> connection.channel().isActive())
          .mapToLong(Connection::unfinishedBytes)
          .sum();
      assertThat(used).isLessThanOrEqualTo(MAX_BYTES);
    }
    assertThat(small.isActive()).isTrue();
    assertThat(channels.stream().filter(EmbeddedChannel::isActive).count()).isGreaterThan(2);
  }

  @Test
  @DisplayName("reads from no busy client at half of the memory, and from none at three quarters")
  void holdsUpAllClients() {
    EmbeddedChannel idle = client();
    idle.writeInbound(Unpooled.copiedBuffer(request(1)));
    EmbeddedChannel busy = client();
    for (int i = 0; i < 6; i++) {
      assertThat(idle.config().isAutoRead()).isTrue();
      busy.writeInbound(Unpooled.copiedBuffer(request(100_000)));
    }
    assertThat(idle.config().isAutoRead()).isTrue();
    assertThat(busy.config().isAutoRead()).isFalse();
    client().writeInbound(Unpooled.copiedBuffer(request(200_000)));
    assertThat(idle.config().isAutoRead()).isFalse();

    responders.forEach(responder -> responder.accept(Bytes.EMPTY));
    channels.forEach(EmbeddedChannel::runPendingTasks);
    assertThat(idle.config().isAutoRead()).isTrue();
    assertThat(busy.config().isAutoRead()).isTrue();
  }

  private static byte[] request(int size) {
    BytesPayload payload = new BytesPayload(Bytes.wrap(new byte[size]));
    return Wire.encode(FrameType.REQUEST, RequestHeader.getDefaultInstance(), payload);
  }

  private EmbeddedChannel client() {
    EmbeddedChannel channel = new EmbeddedChannel();
    Connection connection = new Connection(channel);
    connection.allowLargeFrames();
    EventLoopQueue<Pending> answers = new EventLoopQueue<>(
        channel.eventLoop(), answer -> answer.server.write(answer), () -> {}, answer -> {});
    channel
        .pipeline()
        .addLast(new RequestServer(
            connection,
            RequestReceiver.of((request, role, responder) -> responders.add(responder)),
            answers,
            memory,
            new OperatorLog(NodeId.of("n1"), ClientRole.CLIENT, "any", new OperatorLog.Lines()),
            new AddressSubscribers()));
    channels.add(channel);
    connections.add(connection);
    return channel;
  }
}
