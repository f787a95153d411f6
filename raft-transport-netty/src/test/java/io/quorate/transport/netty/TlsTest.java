// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.netty.pkitesting.X509Bundle;
import io.quorate.fixtures.Await;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.client.OneServerClient;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.Recorder;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.RawEnd;
import io.quorate.transport.netty.proto.Challenge;
import io.quorate.transport.netty.proto.Hello;
import io.quorate.transport.netty.proto.Lane;
import io.quorate.transport.netty.proto.Refusal;
import io.quorate.transport.netty.proto.RefusalCode;
import io.quorate.transport.netty.settings.NetworkSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(LeaksFail.class)
class TlsTest {
  private static final NodeId A = NodeId.of("a");
  private static final NodeId B = NodeId.of("b");
  private static final String CLUSTER = "cluster";
  private static final Duration LONG = Duration.ofSeconds(30);

  private final Recorder recorder =
      new Recorder((request, role, responder) -> responder.accept(Bytes.utf8(role.name())));

  @TempDir
  private Path directory;

  private Authority authority;
  private Tls files;
  private NettyTransport b;

  @BeforeEach
  void startB() throws Exception {
    authority = new Authority();
    files = authority.issue(directory.resolve("b"), "b.example", "quorate:client");
    b = start(files);
  }

  private NettyTransport start(@Nullable Tls tls) throws IOException {
    NettyTransportBuilder builder =
        Untimed.transport(CLUSTER, B).listen("127.0.0.1:0").listener(recorder);
    NettyTransport transport = (tls == null ? builder : builder.tls(tls)).build();
    transport.start(recorder);
    return transport;
  }

  @AfterEach
  void closeB() {
    b.close();
  }

  @Test
  @DisplayName("the key of one server does not allow to act as another one")
  void refusesStolenKey() throws Exception {
    assertThat(refusalOf(authority.certificate(1, "c", "ab.a"), hello()))
        .isEqualTo("the certificate is for [c, ab.a], not for node a");
    assertThat(recorder.nextEvent())
        .isEqualTo(
            "refused a (127.0.0.1) UNTRUSTED: the certificate is for [c, ab.a], not for node a");
  }

  @Test
  @Tag("slow")
  @DisplayName("the key of a client does not allow to send Raft messages")
  void refusesClientAsNode() throws Exception {
    for (Lane lane : new Lane[] {Lane.LANE_CONSENSUS, Lane.LANE_BULK}) {
      assertThat(refusalOf(authority.certificate(1, "quorate:operator"), hello().setLane(lane)))
          .isEqualTo("the certificate is for [quorate:operator], not for node a");
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("a client needs a certificate for its role")
  void refusesNodeAsClient() throws Exception {
    assertThat(refusalOf(authority.certificate(1, "a"), RawEnd.clientHello(CLUSTER)))
        .startsWith("the certificate is for [a], and clients need quorate:client");
  }

  @Test
  @Tag("slow")
  @DisplayName("refuses missing, expired and unknown certificates, and reports the reason")
  void refusesBadCertificates() throws Exception {
    assertRefused(null, "Empty client certificate chain");
    assertRefused(authority.certificate(-1, "a"), "the certificate has expired: NotAfter");
    assertRefused(
        new Authority().certificate(1, "a"), "no known authority has issued the certificate");
    assertTold(
        () -> {
          try (RawEnd plain = RawEnd.connect(b.localAddress())) {
            plain.sayHello(hello());
            assertThat(plain.isClosedByOther()).isTrue();
          }
        },
        "the other end does not use TLS");
  }

  private void assertRefused(@Nullable X509Bundle certificate, String reason) throws Exception {
    assertTold(
        () -> {
          try (RawEnd end = authority.connect(b.localAddress(), certificate)) {
            assertThatThrownBy(() -> {
                  end.sayHello(hello());
                  end.read();
                })
                .isInstanceOf(IOException.class);
          }
        },
        reason);
  }

  /** Makes the attempt on a new server, because strangers cause at most one event a second. */
  private void assertTold(Callable attempt, String reason) throws Exception {
    b.close();
    b = start(files);
    attempt.call();
    // The JDK puts the name of the TLS alert before the reason.
    assertThat(recorder.nextEvent()).startsWith("refused 127.0.0.1 UNTRUSTED: ").contains(reason);
  }

  /** An action that may throw any exception. */
  private interface Callable {
    void call() throws Exception;
  }

  @Test
  @Tag("slow")
  @DisplayName("a server sends no messages to an impostor")
  void refusesImpostor() throws Exception {
    Tls filesOfA = authority.issue(directory.resolve("a"), "a");
    Recorder recorderOfA = new Recorder();
    try (ServerSocket server = authority.listen(authority.certificate(1, "c"));
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .peer(B, RawEnd.addressOf(server))
            .listener(recorderOfA)
            .tls(filesOfA)
            .build()) {
      a.start(recorderOfA);
      try (RawEnd end = RawEnd.accept(server)) {
        assertThat(end.read().type()).isEqualTo(FrameType.HELLO);
        end.send(FrameType.CHALLENGE, Challenge.newBuilder().setNodeId("b").build());
        assertThat(end.read().header(Refusal.parser()).getCode())
            .isEqualTo(RefusalCode.REFUSAL_CODE_UNTRUSTED);
      }
      assertThat(recorderOfA.nextEvent())
          .isEqualTo("refused b UNTRUSTED: the certificate is for [c], not for node b");
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("a closed connection does not count as a refusal")
  void triesAgainAfterHangup() throws Exception {
    Tls filesOfA = authority.issue(directory.resolve("a"), "a");
    Recorder recorderOfA = new Recorder();
    try (ServerSocket server = RawEnd.listen();
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .peer(B, RawEnd.addressOf(server))
            .listener(recorderOfA)
            .tls(filesOfA)
            .build()) {
      a.start(recorderOfA);
      for (int i = 0; i < 3; i++) {
        RawEnd.accept(server).close();
      }
      a.setPeers(Map.of(B, RawEnd.addressOf(b)));
      assertThat(recorderOfA.nextEvent()).isEqualTo("connected b");
    }
  }

  @Test
  @DisplayName("tells the request handler the role of each client")
  void knowsRoles() throws Exception {
    assertThat(ask(b, authority.issue(directory.resolve("client"), "quorate:client")))
        .isEqualTo("CLIENT");
    assertThat(ask(b, authority.issue(directory.resolve("operator"), "quorate:operator")))
        .isEqualTo("OPERATOR");
    assertThatThrownBy(() -> ask(b, null)).isInstanceOf(CompletionException.class);
  }

  @Test
  @Tag("slow")
  @DisplayName("an authority for clients makes clients, but neither operators nor servers")
  void separatesAuthorities() throws Exception {
    Path own = directory.resolve("client");
    Authority ofClients = new Authority();
    ofClients.issue(own, "quorate:operator", "a");
    Tls outsider =
        Tls.mutual(own.resolve("tls.crt"), own.resolve("tls.key"), directory.resolve("b/ca.crt"));
    b.close();
    b = start(files.clientAuthorities(own.resolve("ca.crt")));

    assertThat(ask(b, outsider)).isEqualTo("CLIENT");
    assertThat(ask(b, authority.issue(directory.resolve("operator"), "quorate:operator")))
        .isEqualTo("OPERATOR");
    assertThat(refusalOf(ofClients.certificate(1, "a"), hello()))
        .isEqualTo("the certificate of node a comes from an authority for clients");
  }

  @Test
  @Tag("slow")
  @DisplayName(
      "a reserved connection needs an operator's certificate, or without TLS only the wish")
  void reservesConnections() throws Exception {
    b.close();
    b = Untimed.transport(CLUSTER, B).maxConnections(10).tls(files.allowPlain()).build();
    b.start(recorder);
    List<RawEnd> clients = new ArrayList<>();
    try {
      while (clients.size() < 8) {
        clients.add(RawEnd.connect(b.localAddress()));
        clients.getLast().enter(RawEnd.clientHello(CLUSTER));
      }
      assertThatThrownBy(() -> ask(b, null)).hasMessageContaining("maxConnections");
      assertThat(b.findings()).anyMatch(finding -> finding.kind().equals("too-many-clients"));
      assertThat(askAsOperator(null)).isEqualTo("ANYBODY");
      assertThatThrownBy(() -> askAsOperator(files)).hasMessageContaining("too many clients");
      assertThat(ask(b, authority.issue(directory.resolve("operator"), "quorate:operator")))
          .isEqualTo("OPERATOR");
    } finally {
      for (RawEnd client : clients) {
        client.close();
      }
    }
  }

  private String askAsOperator(@Nullable Tls tls) {
    NetworkSettings settings = Untimed.settings(CLUSTER, builder -> {
      builder.operator = true;
      builder.tls = tls == null ? null : tls.files();
    });
    try (OneServerClient client = new OneServerClient(settings, RawEnd.addressOf(b))) {
      return client.request(Bytes.EMPTY, LONG).join().toUtf8();
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("uses new certificates for new connections, and keeps existing connections")
  void followsFiles() throws Exception {
    try (OneServerClient early =
        client(b, authority.issue(directory.resolve("early"), "quorate:client"))) {
      early.request(Bytes.EMPTY, LONG).join();
      Authority next = new Authority();
      next.issue(directory.resolve("b"), "b");
      Tls late = next.issue(directory.resolve("late"), "quorate:client");
      Await.until(recorder::otherEvents, () -> catchThrowable(() -> ask(b, late)) == null);
      assertThat(early.request(Bytes.EMPTY, LONG).join()).isEqualTo(Bytes.utf8("CLIENT"));
      assertThat(recorder.otherEvents()).noneMatch(event -> event.contains("lost"));
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("while plain connections are allowed, ends with and without TLS can connect")
  void allowsPlain() throws Exception {
    Tls client = authority.issue(directory.resolve("client"), "quorate:client");
    try (NettyTransport both = start(files.allowPlain());
        NettyTransport plain = start(null)) {
      assertThat(ask(both, null)).isEqualTo("ANYBODY");
      assertThat(ask(both, client)).isEqualTo("CLIENT");
      assertThat(ask(both, client.allowPlain())).isEqualTo("CLIENT");
      assertThat(ask(plain, client.allowPlain())).isEqualTo("ANYBODY");
      assertThatThrownBy(() -> ask(plain, client)).isInstanceOf(CompletionException.class);
    }
  }

  @Test
  @Tag("slow")
  @DisplayName("does not connect without TLS after its certificate was refused")
  void staysWithTls() throws Exception {
    BlockingQueue<String> events = new LinkedBlockingQueue<>();
    Tls ofStranger = new Authority().issue(directory.resolve("a"), "a");
    try (NettyTransport both = start(files.allowPlain());
        NettyTransport a = Untimed.transport(CLUSTER, A)
            .peer(B, RawEnd.addressOf(both))
            .nameResolver(host -> {
              events.add("attempt");
              return List.of(InetAddress.getLoopbackAddress());
            })
            .listener(new TransportListener() {
              @Override
              public void connected(NodeId node, NodeAddress address) {
                events.add("connected");
              }
            })
            .tls(ofStranger.allowPlain())
            .build()) {
      a.start(recorder);
      for (int i = 0; i < 3; i++) {
        assertThat(events.poll(LONG.toSeconds(), TimeUnit.SECONDS)).isEqualTo("attempt");
      }
    }
  }

  private static String ask(NettyTransport server, @Nullable Tls tls) {
    try (OneServerClient client = client(server, tls)) {
      return client.request(Bytes.EMPTY, LONG).join().toUtf8();
    }
  }

  private static OneServerClient client(NettyTransport server, @Nullable Tls tls) {
    NetworkSettings settings =
        Untimed.settings(CLUSTER, builder -> builder.tls = tls == null ? null : tls.files());
    return new OneServerClient(settings, RawEnd.addressOf(server));
  }

  private static Hello.Builder hello() {
    return RawEnd.hello(CLUSTER, A, B);
  }

  private String refusalOf(X509Bundle certificate, Hello.Builder hello) throws Exception {
    try (RawEnd end = authority.connect(b.localAddress(), certificate)) {
      end.sayHello(hello);
      Refusal refusal = end.read().header(Refusal.parser());
      assertThat(refusal.getCode()).isEqualTo(RefusalCode.REFUSAL_CODE_UNTRUSTED);
      return refusal.getExplanation();
    }
  }
}
