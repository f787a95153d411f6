// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ClientRequest;
import io.quorate.message.Message;
import io.quorate.message.types.AppendEntries;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.EntryId;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.RefusalReason;
import io.quorate.transport.netty.codec.Batch;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.codec.Wire;
import io.quorate.transport.netty.connection.RefusalFrames;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.ResponseHeader;
import io.quorate.transport.netty.proto.Welcome;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.tls.TlsLayer;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers and clients meet ends of other releases, whose frames the test writes. */
@ExtendWith(LeaksFail.class)
@Timeout(60)
class OtherVersionsTest {
  private static final String CLUSTER = "cluster";
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final Fields OPTIONAL = Fields.NONE.with(1, Bytes.utf8("later"));

  private final NetworkThread network = new NetworkThread("test");
  private final Recorder recorder = new Recorder();

  @AfterEach
  void close() {
    network.shutdown();
  }

  @Test
  @DisplayName("a server of preview 10 gets its own frames")
  void messages() throws Exception {
    Message call = new Call(LogId.FIRST, A, B, 1);
    Message append = new AppendEntries(LogId.FIRST, A, B, 1, 1, EntryId.NONE, List.of(), 0, 0);
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .listen("127.0.0.1:0")
            .peer(B, RawEnd.addressOf(server))
            .listener(recorder)
            .build()) {
      a.update(
          GroupId.FIRST,
          new ClusterView(
              A, ClusterNumber.UNKNOWN, 0, ClusterConfiguration.ofVoters(List.of(A, B))));
      a.start(recorder);
      try (RawEnd end = RawEnd.accept(server)) {
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
        end.send(FrameType.CHALLENGE, Challenge.newBuilder().setNodeId("b").build());
        assertThat(end.read().type()).isEqualTo(FrameType.PROOF);
        end.send(FrameType.WELCOME, welcome());
        assertThat(recorder.nextEvent()).isEqualTo("connected b");
        a.send(List.of(append, call));
        for (Message message : List.of(append, call)) {
          Frame frame = end.read();
          assertThat(frame.type()).isEqualTo(FrameType.OLD_MESSAGE);
          assertThat(Wire.messages(frame, A, B)).containsExactly(message);
        }
      }
    }
  }

  @Test
  @DisplayName("a server of preview 10 gets the waiting requests in one frame")
  void requests() throws Exception {
    try (ServerSocket server = RawEnd.listen()) {
      send(server, Fields.NONE, OPTIONAL);
      try (RawEnd end = accept(server, welcome())) {
        Frame frame = end.read();
        assertThat(frame.type()).isEqualTo(FrameType.REQUESTS);
        List<ClientRequest> requests = new ArrayList<>();
        Batch.read(frame, (id, content) -> requests.add(ClientRequest.fromBytes(content)));
        assertThat(requests).containsExactly(request(Fields.NONE), request(OPTIONAL));
      }
    }
  }

  @Test
  @DisplayName("a caller of preview 9 is refused, and both ends learn the way")
  void oldCaller() throws Exception {
    try (NettyTransport b =
        Untimed.transport(CLUSTER, B).listen("127.0.0.1:0").listener(recorder).build()) {
      b.start(recorder);
      try (RawEnd end = RawEnd.connect(b.localAddress())) {
        end.send(
            FrameType.HELLO,
            RawEnd.hello(CLUSTER, A, B).setMinVersion(1).setMaxVersion(4).build());
        Refusal refusal = end.read().header(Refusal.parser());
        assertThat(RefusalFrames.reasonOf(refusal)).isEqualTo(RefusalReason.VERSION_MISMATCH);
        assertThat(refusal.getExplanation())
            .contains("to preview 10 first", "start the newest release");
        assertThat(recorder.nextEvent()).endsWith(refusal.getExplanation());
      }
    }
  }

  @Test
  @DisplayName("a client adds the way to the refusal by a server of preview 9")
  void oldServer() throws Exception {
    try (ServerSocket server = RawEnd.listen()) {
      FutureRequest request = send(server, Fields.NONE).get(0);
      try (RawEnd end = RawEnd.accept(server)) {
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
        end.send(FrameType.REFUSAL, RefusalFrames.of(RefusalReason.VERSION_MISMATCH, "any words"));
        assertThatThrownBy(request.future::get)
            .hasMessageContainingAll(
                "any words", "to preview 10 first", "start the newest release");
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"5, ANSWER_TOO_LARGE", "6, SENT"})
  void onlyPreview10TellsACauseInWords(int version, Delivery delivery) throws Exception {
    try (ServerSocket server = RawEnd.listen()) {
      FutureRequest request = send(server, Fields.NONE).get(0);
      try (RawEnd end = accept(server, welcome().toBuilder().setVersion(version).build())) {
        var _ = end.read();
        end.send(
            FrameType.RESPONSE,
            ResponseHeader.newBuilder().setId(1).setFailure("a response of 9 B").build());
        assertThatThrownBy(request.future::get)
            .cause()
            .isInstanceOfSatisfying(
                RequestFailedException.class,
                failure -> assertThat(failure.delivery).isEqualTo(delivery));
      }
    }
  }

  private static Welcome welcome() {
    return Welcome.newBuilder()
        .setVersion(5)
        .setClusterId(CLUSTER)
        .setNodeId("b")
        .build();
  }

  private static ClientRequest request(Fields fields) {
    return new ClientRequest(GroupId.FIRST, 100, new ClientRequest.Status(), fields);
  }

  /** Lets a client send one request with each of these fields. */
  private List<FutureRequest> send(ServerSocket server, Fields... fields) {
    NetworkSettings settings = Untimed.settings(CLUSTER);
    Dialer dialer =
        new Dialer(network, network.bootstrap(settings), settings, Runnable::run, TlsLayer.NONE);
    ClientLink link =
        new ClientLink(RawEnd.addressOf(server), CLUSTER, dialer, /* isOperator= */ false);
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
    List<FutureRequest> requests = Stream.of(fields)
        .map(each -> new FutureRequest(request(each).content(), each, deadline))
        .toList();
    network.loop().execute(() -> requests.forEach(link::send));
    return requests;
  }

  private static RawEnd accept(ServerSocket server, Welcome welcome) throws IOException {
    RawEnd end = RawEnd.accept(server);
    assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
    end.send(FrameType.WELCOME, welcome);
    return end;
  }
}
