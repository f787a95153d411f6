// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransport;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.codec.Frame;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.LeaksFail;
import io.quorate.transport.netty.fixtures.RequestReceiver;
import io.quorate.transport.netty.fixtures.Unprintable;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.wire.Envelope;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Requests and responses on one connection, between a client's link and a server. */
@ExtendWith(LeaksFail.class)
@Tag("slow")
class RequestsTest {
  private static final String CLUSTER = "cluster";
  private static final Duration LONG = Duration.ofSeconds(30);

  private final NodeAddress address = FreePorts.next();
  private final List<AutoCloseable> toClose = new ArrayList<>();

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable closeable : toClose) {
      closeable.close();
    }
  }

  @Test
  @DisplayName("gets the right response to each of many concurrent requests")
  void pipelines() throws Exception {
    serve((request, responder) -> responder.accept(Bytes.utf8("re: " + request.toUtf8())));
    OneServerClient client = client();
    List<CompletableFuture<Bytes>> responses = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      responses.add(client.request(Bytes.utf8("request " + i), LONG));
    }
    for (int i = 0; i < responses.size(); i++) {
      assertThat(get(responses.get(i)).toUtf8()).isEqualTo("re: request " + i);
    }
  }

  @Test
  @DisplayName("carries empty and large requests and responses")
  void carriesAllSizes() throws Exception {
    serve((request, responder) -> responder.accept(request));
    OneServerClient client = client();
    for (int size : new int[] {0, 1, 100_000, 5_000_000}) {
      Bytes request = Bytes.wrap(new byte[size]);
      assertThat(get(client.request(request, LONG))).isEqualTo(request);
    }
  }

  @Test
  @DisplayName("accepts responses in any order")
  void answersInAnyOrder() throws Exception {
    BlockingQueue<Consumer<Bytes>> responders = new LinkedBlockingQueue<>();
    serve((request, responder) -> responders.add(responder));
    OneServerClient client = client();
    CompletableFuture<Bytes> first = client.request(Bytes.utf8("1"), LONG);
    Consumer<Bytes> toFirst = responders.take();
    CompletableFuture<Bytes> second = client.request(Bytes.utf8("2"), LONG);
    responders.take().accept(Bytes.utf8("second"));
    assertThat(get(second)).isEqualTo(Bytes.utf8("second"));
    assertThat(first).isNotDone();
    toFirst.accept(Bytes.utf8("first"));
    toFirst.accept(Bytes.utf8("first again"));
    assertThat(get(first)).isEqualTo(Bytes.utf8("first"));
  }

  @Test
  @DisplayName("reports that a request was not sent if nobody listens, and connects later")
  void connectsWhenItCan() throws Exception {
    OneServerClient client = client();
    assertFails(client.request(Bytes.EMPTY, LONG), Delivery.NOT_SENT, "refuses connections");
    serve((request, responder) -> responder.accept(request));
    assertThat(get(client.request(Bytes.utf8("now"), LONG))).isEqualTo(Bytes.utf8("now"));
  }

  @Test
  @DisplayName(
      "reports that a request may have been received if the connection is lost, and reconnects")
  void losesConnection() throws Exception {
    BlockingQueue<Bytes> requests = new LinkedBlockingQueue<>();
    NettyTransport server = serve((request, responder) -> requests.add(request));
    OneServerClient client = client();
    CompletableFuture<Bytes> response = client.request(Bytes.utf8("lost"), LONG);
    assertThat(requests.take()).isEqualTo(Bytes.utf8("lost"));
    server.close();
    assertFails(response, Delivery.SENT, " lost: ");
    serve((request, responder) -> responder.accept(request));
    assertThat(get(client.request(Bytes.utf8("again"), LONG))).isEqualTo(Bytes.utf8("again"));
  }

  @Test
  @DisplayName("fails each request at its own deadline")
  void timesOut() throws Exception {
    BlockingQueue<Consumer<Bytes>> responders = new LinkedBlockingQueue<>();
    serve((request, responder) -> responders.add(responder));
    OneServerClient client = client();
    CompletableFuture<Bytes> longTimeout = client.request(Bytes.EMPTY, LONG);
    Consumer<Bytes> responder = responders.take();
    CompletableFuture<Bytes> shortTimeout = client.request(Bytes.EMPTY, Duration.ofMillis(50));
    assertFails(shortTimeout, Delivery.SENT, "has not answered in time");
    responder.accept(Bytes.utf8("late"));
    assertThat(get(longTimeout)).isEqualTo(Bytes.utf8("late"));
    // An answer after the deadline does no harm.
    responders.take().accept(Bytes.utf8("too late"));
    CompletableFuture<Bytes> next = client.request(Bytes.EMPTY, LONG);
    responders.take().accept(Bytes.utf8("next"));
    assertThat(get(next)).isEqualTo(Bytes.utf8("next"));
  }

  @Test
  @DisplayName("refuses a request that does not fit into a frame, and reports such a response")
  void refusesTooLarge() throws Exception {
    Bytes tooLarge = Bytes.wrap(new byte[Frame.MAX_BYTES]);
    serve((request, responder) -> responder.accept(tooLarge));
    OneServerClient client = client();
    assertFails(client.request(tooLarge, LONG), Delivery.TOO_LARGE, "does not fit into a frame");
    assertFails(client.request(Bytes.EMPTY, LONG), Delivery.ANSWER_TOO_LARGE, "a response of");
  }

  @Test
  @DisplayName("reports that a request handler has failed")
  void learnsOfFailure() throws Exception {
    serve((request, responder) -> {
      if (request.isEmpty()) {
        throw new IllegalStateException("on purpose");
      } else if (request.size() == 2) {
        throw new Unprintable();
      }
      responder.accept(request);
    });
    OneServerClient client = client();
    assertThat(assertFails(client.request(Bytes.EMPTY, LONG), Delivery.SENT, "failed"))
        .hasMessage("the request handler failed: on purpose");
    assertThat(assertFails(client.request(Bytes.utf8("xx"), LONG), Delivery.SENT, "failed"))
        .hasMessage("the request handler failed: Unprintable");
    assertThat(get(client.request(Bytes.utf8("x"), LONG))).isEqualTo(Bytes.utf8("x"));
  }

  @Test
  @DisplayName("is refused by a server of another cluster")
  void isRefused() throws Exception {
    serve((request, responder) -> responder.accept(request));
    OneServerClient client = track(new OneServerClient(Untimed.settings("other"), address));
    assertThat(assertFails(client.request(Bytes.EMPTY, LONG), Delivery.REFUSED, "refused"))
        .hasMessageEndingWith("node a belongs to another cluster");
  }

  @Test
  @DisplayName("ends every future when it is closed, and refuses later requests")
  void endsAllWhenClosed() throws Exception {
    BlockingQueue<Consumer<Bytes>> responders = new LinkedBlockingQueue<>();
    serve((request, responder) -> responders.add(responder));
    OneServerClient client = client();
    CompletableFuture<Bytes> received = client.request(Bytes.EMPTY, LONG);
    responders.take();
    client.closeLink();
    client.closeLink();
    assertFails(received, Delivery.SENT, "the client is closed");
    assertFails(client.request(Bytes.EMPTY, LONG), Delivery.NOT_SENT, "the client is closed");
  }

  @Test
  @DisplayName(
      "waits with requests while too many are not answered, so that the server's memory is limited")
  void holdsUpTheEager() throws Exception {
    BlockingQueue<Consumer<Bytes>> responders = new LinkedBlockingQueue<>();
    serve((request, responder) -> responders.add(responder));
    OneServerClient client = client();
    List<CompletableFuture<Bytes>> responses = new ArrayList<>();
    Bytes large = Bytes.wrap(new byte[1 << 20]);
    int requests = 100;
    for (int i = 0; i < requests; i++) {
      responses.add(client.request(large, LONG));
    }
    List<Consumer<Bytes>> atOnce = new ArrayList<>();
    while (atOnce.size() < 16) {
      atOnce.add(responders.take());
    }
    for (var more = poll(responders); more != null; more = poll(responders)) {
      atOnce.add(more);
    }
    assertThat(atOnce).hasSizeLessThan(20);
    atOnce.forEach(responder -> responder.accept(Bytes.EMPTY));
    for (int i = atOnce.size(); i < requests; i++) {
      responders.take().accept(Bytes.EMPTY);
    }
    for (CompletableFuture<Bytes> response : responses) {
      get(response);
    }
  }

  /** Starts a server. The handler gets the content of each request, without the envelope. */
  private NettyTransport serve(BiConsumer<Bytes, Consumer<Bytes>> handler) throws IOException {
    NettyTransport server =
        track(Untimed.transport(CLUSTER, NodeId.of("a")).listen(address).build());
    server.start(RequestReceiver.of((request, role, responder) ->
        handler.accept(Envelope.open(request, "a request").content(), responder)));
    return server;
  }

  private static @Nullable Consumer<Bytes> poll(BlockingQueue<Consumer<Bytes>> responders)
      throws InterruptedException {
    return responders.poll(200, TimeUnit.MILLISECONDS);
  }

  private OneServerClient client() {
    return track(new OneServerClient(Untimed.settings(CLUSTER), address));
  }

  private <T extends AutoCloseable> T track(T closeable) {
    toClose.add(closeable);
    return closeable;
  }

  private static Bytes get(CompletableFuture<Bytes> response) throws Exception {
    return response.get(30, TimeUnit.SECONDS);
  }

  private static RequestFailedException assertFails(
      CompletableFuture<Bytes> response, Delivery delivery, String reason) {
    ExecutionException wrapper =
        catchThrowableOfType(ExecutionException.class, () -> get(response));
    assertThat(wrapper.getCause()).isInstanceOf(RequestFailedException.class);
    RequestFailedException failure = (RequestFailedException) requireNonNull(wrapper.getCause());
    assertThat(failure).hasMessageContaining(reason);
    assertThat(failure.delivery).as(failure.getMessage()).isEqualTo(delivery);
    return failure;
  }
}
