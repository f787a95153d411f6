// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.connection;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Ping;
import io.quorate.transport.netty.proto.Welcome;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Both ends of a client's connection, mostly with the default settings and in virtual time. */
class KeepAliveTest {
  private static final NetworkSettings DEFAULTS = new NetworkSettings.Builder("cluster").build();

  private final EmbeddedChannel channel = new EmbeddedChannel();
  private final Connection connection = new Connection(channel);
  private final List<Integer> sentAt = new ArrayList<>();
  private int millis;

  @BeforeEach
  void freeze() {
    channel.freezeTime();
  }

  @AfterEach
  void close() {
    channel.finishAndReleaseAll();
  }

  private QuietKeepAlive client() {
    var client =
        new QuietKeepAlive(connection, DEFAULTS.deadAfter(), () -> MILLISECONDS.toNanos(millis));
    channel.pipeline().addLast(client);
    return client;
  }

  private void server(Duration idleTimeout) {
    channel
        .pipeline()
        .addLast(KeepAlive.answeringClient(connection, DEFAULTS.deadAfter(), idleTimeout));
  }

  private void jump(int time) {
    millis += time;
    channel.advanceTimeBy(time, MILLISECONDS);
    channel.runPendingTasks();
    if (channel.releaseOutbound()) {
      sentAt.add(millis);
    }
  }

  /** Lets time pass, but stops when the connection closes. */
  private void pass(int time) {
    for (int end = millis + time; millis < end && channel.isOpen(); ) {
      jump(50);
    }
  }

  private void serverTicks(int count) {
    for (int i = 0; i < count; i++) {
      jump(1_500);
    }
  }

  private void receive(FrameType type) {
    channel.writeInbound(Unpooled.wrappedBuffer(Wire.encode(type, Ping.getDefaultInstance())));
  }

  @Test
  @DisplayName("the renewals of a default lease replace all pings")
  void renewals() {
    QuietKeepAlive client = client();
    for (int i = 0; i < 16; i++) {
      int answerAt = millis + 250;
      client.onRequests(() -> millis < answerAt);
      pass(250);
      receive(FrameType.RESPONSE);
      pass(3_500);
    }
    assertThat(millis).isEqualTo(60_000);
    assertThat(sentAt).isEmpty();
  }

  @Test
  @DisplayName("an idle client leaves a dead connection within half a default lease")
  void idle() {
    client().onRequests(() -> false);
    pass(60_000);
    assertThat(sentAt).containsExactly(4_200, 5_200, 6_200);
    assertThat(millis).isEqualTo(7_200);
  }

  @Test
  @DisplayName("a request leaves a dead connection after deadAfter, even if it has timed out")
  void request() {
    QuietKeepAlive client = client();
    pass(500);
    client.onRequests(() -> millis < 600);
    pass(60_000);
    assertThat(millis).isEqualTo(4_500);
  }

  @Test
  @DisplayName("a long request keeps the short limit after a pong")
  void longRequest() {
    client().onRequests(() -> true);
    pass(1_000);
    receive(FrameType.PONG);
    pass(60_000);
    assertThat(millis).isEqualTo(5_000);
  }

  @Test
  @DisplayName("a pause of the client does not count against the server")
  void pause() {
    client().onRequests(() -> true);
    jump(60_000);
    pass(2_950);
    assertThat(channel.isOpen()).isTrue();
  }

  @Test
  @DisplayName("a client that only receives still pings, so that the server keeps it")
  void download() {
    client().onRequests(() -> true);
    for (int i = 0; i < 30; i++) {
      pass(500);
      receive(FrameType.RESPONSE);
    }
    assertThat(sentAt).containsExactly(5_000, 10_000, 15_000);
  }

  @Test
  @DisplayName("a client is not quiet with a server that has a short deadAfter")
  void tolerance() {
    assertThat(List.of(Duration.ofSeconds(7), DEFAULTS.clientDeadAfter()))
        .map(ofServer -> QuietKeepAlive.isTolerated(DEFAULTS.deadAfter(), ofServer))
        .containsExactly(false, true);
  }

  @Test
  @DisplayName("a server answers a ping once, and keeps a silent client for its idle timeout")
  void silentClient() {
    server(DEFAULTS.clientDeadAfter());
    receive(FrameType.PING);
    assertThat(channel.releaseOutbound()).isTrue();
    serverTicks(10);
    assertThat(sentAt).isEmpty();
    assertThat(channel.isOpen()).isTrue();
    serverTicks(1);
    assertThat(connection.whyClosed()).isEqualTo("nothing arrived for 10000 ms");
  }

  @Test
  @DisplayName("a server keeps an explicit deadAfter for a client, and tells it in the handshake")
  void explicitLimit() throws IOException {
    try (var server = Untimed.transport("cluster", NodeId.of("a"))
        .listen("127.0.0.1:0")
        .deadAfter(Duration.ofMillis(200))
        .build()) {
      server.start(RequestReceiver.of((request, role, responder) -> {}));
      try (RawEnd client = RawEnd.connect(server.localAddress())) {
        client.sayHello(RawEnd.clientHello("cluster"));
        assertThat(client.read().header(Welcome.parser()).getIdleTimeoutMillis())
            .isEqualTo(200);
        assertThat(client.isClosedByOther()).isTrue();
      }
    }
  }

  @Test
  @DisplayName("a server sends pongs only while a ping may wait behind an upload")
  void upload() {
    server(DEFAULTS.deadAfter());
    receive(FrameType.REQUEST);
    serverTicks(2);
    assertThat(sentAt).isEmpty();
    receive(FrameType.REQUEST);
    serverTicks(1);
    assertThat(sentAt).hasSize(1);
    channel.writeInbound(
        Unpooled.wrappedBuffer(Wire.encode(FrameType.REQUEST, Ping.getDefaultInstance()), 0, 2));
    serverTicks(1);
    assertThat(sentAt).hasSize(2);
  }
}
