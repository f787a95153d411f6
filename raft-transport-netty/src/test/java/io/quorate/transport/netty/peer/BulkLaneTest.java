// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import static io.quorate.transport.netty.fixtures.Messages.vote;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.message.Message;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.fixtures.Views;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Lane;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The test plays server B, and sees the connections that A opens to it. */
@ExtendWith(LeaksFail.class)
class BulkLaneTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";
  private static final int MIB = 1 << 20;

  private final Recorder recorderOfA = new Recorder();
  private ServerSocket server;
  private NettyTransport a;
  private RawEnd consensus;

  @BeforeEach
  void connect() throws Exception {
    server = RawEnd.listen();
    a = Untimed.transport(CLUSTER, A)
        .listen("127.0.0.1:0")
        .peer(B, RawEnd.addressOf(server))
        .listener(recorderOfA)
        .build();
    a.start(recorderOfA);
    consensus = accept(Lane.LANE_CONSENSUS);
    assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
  }

  @AfterEach
  void close() throws IOException {
    consensus.close();
    a.close();
    server.close();
  }

  @Test
  @DisplayName("the first chunk waits until there is a connection for it")
  void connectsOnDemand() throws Exception {
    a.send(List.of(chunk(0, MIB), vote(A, B, 1), chunk(1, MIB)));
    assertThat(consensus.readMessage(A, B)).isEqualTo(vote(A, B, 1));
    try (RawEnd bulk = accept(Lane.LANE_BULK)) {
      assertThat(bulk.readMessage(A, B)).isEqualTo(chunk(0, MIB));
      assertThat(bulk.readMessage(A, B)).isEqualTo(chunk(1, MIB));
    }
    assertThat(recorderOfA.otherEvents()).isEmpty();
  }

  @Test
  @DisplayName("unread chunks do not delay other messages, and only some of them are kept")
  void staysOutOfTheWay() throws Exception {
    int count = 64;
    a.send(List.of(chunk(0, 1)));
    try (RawEnd bulk = accept(Lane.LANE_BULK)) {
      assertThat(bulk.readMessage(A, B)).isEqualTo(chunk(0, 1));
      for (int i = 1; i <= count; i++) {
        a.send(List.of(chunk(i, MIB), vote(A, B, i)));
        assertThat(consensus.readMessage(A, B)).isEqualTo(vote(A, B, i));
      }
      Message last = chunk(count + 1, 1);
      List<Message> kept = new ArrayList<>();
      do {
        a.send(List.of(last));
        kept.add(bulk.readMessage(A, B));
      } while (!kept.contains(last));
      assertThat(kept).hasSizeBetween(2, count / 2);
      assertThat(kept.get(0)).isEqualTo(chunk(1, MIB));
    }
  }

  @Test
  @DisplayName("the next chunk replaces a broken connection, and the other connection stays")
  void connectsAgain() throws Exception {
    a.send(List.of(chunk(0, 1)));
    accept(Lane.LANE_BULK).close();
    RawEnd again = null;
    server.setSoTimeout(50);
    for (int i = 1; again == null; i++) {
      a.send(List.of(chunk(i, 1), vote(A, B, i)));
      assertThat(consensus.readMessage(A, B)).isEqualTo(vote(A, B, i));
      again = acceptIfAny();
    }
    welcome(again, Lane.LANE_BULK);
    assertThat(again.readMessage(A, B)).isInstanceOf(SnapshotChunk.class);
    again.close();
    assertThat(recorderOfA.otherEvents()).isEmpty();
  }

  @Test
  @DisplayName("the connection ends when the server is no longer a peer")
  void endsWithPeer() throws Exception {
    a.send(List.of(chunk(0, 1)));
    try (RawEnd bulk = accept(Lane.LANE_BULK)) {
      a.update(GroupId.FIRST, Views.of(A, Map.of(A, "")));
      assertThat(bulk.isClosedByOther()).isTrue();
      assertThat(consensus.isClosedByOther()).isTrue();
    }
  }

  @Test
  @DisplayName("receives chunks from another server, and other messages at the same time")
  void takesChunks() throws Exception {
    try (RawEnd bulk = RawEnd.connect(a.localAddress());
        RawEnd other = RawEnd.connect(a.localAddress())) {
      assertThat(bulk.enter(RawEnd.hello(CLUSTER, B, A).setLane(Lane.LANE_BULK)).type())
          .isEqualTo(FrameType.WELCOME);
      assertThat(other.enter(RawEnd.hello(CLUSTER, B, A)).type()).isEqualTo(FrameType.WELCOME);
      byte[] frame = Wire.encode(chunk(0, MIB));
      bulk.send(Arrays.copyOf(frame, frame.length - 1));
      other.send(Wire.encode(vote(A, B, 1)));
      assertThat(recorderOfA.nextMessage().term()).isEqualTo(vote(A, B, 1).term());
      bulk.send(Arrays.copyOfRange(frame, frame.length - 1, frame.length));
      assertThat(((SnapshotChunk) recorderOfA.nextMessage()).bytes())
          .isEqualTo(chunk(0, MIB).bytes());
    }
  }

  @Test
  @DisplayName(
      "refuses a snapshot that is not in chunks, and sends no other message of the same call")
  void refusesSnapshotItself() throws Exception {
    assertThatThrownBy(() -> a.send(List.of(vote(A, B, 1), chunk(0, 1).install())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("must be sent in chunks");
    a.send(List.of(vote(A, B, 2)));
    assertThat(consensus.readMessage(A, B)).isEqualTo(vote(A, B, 2));
  }

  private RawEnd accept(Lane lane) throws IOException {
    RawEnd end = RawEnd.accept(server);
    welcome(end, lane);
    return end;
  }

  private @Nullable RawEnd acceptIfAny() throws IOException {
    try {
      return RawEnd.of(server.accept());
    } catch (SocketTimeoutException _) {
      return null;
    }
  }

  private static void welcome(RawEnd end, Lane lane) throws IOException {
    Hello hello = end.read().header(Hello.parser());
    assertThat(hello.getLane()).isEqualTo(lane);
    assertThat(hello.getExpectedNodeId()).isEqualTo(B.value());
    end.sayWelcome(CLUSTER, B);
  }

  static SnapshotChunk chunk(int number, int bytes) {
    SnapshotMetadata snapshot =
        new SnapshotMetadata(new EntryId(8, 2), ClusterConfiguration.ofVoters(List.of(A, B)), 0);
    InstallSnapshot install = new InstallSnapshot(LogId.FIRST, A, B, 3, 1, snapshot);
    Bytes content = Bytes.wrap(new byte[bytes]);
    return new SnapshotChunk(install, 1L << 40, 0, (long) number * MIB, content, false);
  }
}
