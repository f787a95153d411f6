// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Applied;
import io.quorate.Codec;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.route.ClientServers;
import io.quorate.transport.netty.route.IdentityGuard;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.LoopTimer;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.tls.TlsLayer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** A client whose timeouts are so long that none passes unless the test says so. */
final class UntimedClient implements AutoCloseable {
  /** Timeout of a command, and time for one attempt. */
  static final Duration TIMEOUT = Duration.ofHours(1);

  final NetworkThread network = new NetworkThread("test");
  final LoopTimer timer = new LoopTimer(network.loop());
  final RequestSender sender;
  private final ClientServers servers;
  private final CallDispatcher dispatcher;

  UntimedClient(List<NodeAddress> addresses) {
    this(addresses, Untimed.settings("cluster"));
  }

  UntimedClient(List<NodeAddress> addresses, NetworkSettings settings) {

    IdentityGuard guard = new IdentityGuard(addresses, GroupId.FIRST, timer, null);
    Dialer dialer =
        new Dialer(network, network.bootstrap(settings), settings, Runnable::run, TlsLayer.NONE);
    servers = new ClientServers(
        addresses, address -> new ClientLink(address, "cluster", dialer, /* isOperator= */ false));
    sender = new RequestSender(network.loop(), GroupId.FIRST, servers, guard, TIMEOUT);
    dispatcher = new CallDispatcher(sender, timer, true, null);
  }

  CompletableFuture<Applied<String>> propose(String command) {
    return propose(command, TIMEOUT);
  }

  CompletableFuture<Applied<String>> propose(String command, Duration timeout) {
    CommandCall<String> call =
        new CommandCall<>(Bytes.utf8(command), Codec.utf8(), ClientCall.deadlineAfter(timeout));
    return start(call);
  }

  <T> CompletableFuture<T> start(ClientCall<T> call) {
    network.loop().execute(() -> dispatcher.begin(call));
    return call.future;
  }

  /** Lets the client look at its parked watches once, as if their proof had expired. */
  void expireProof() {
    network
        .loop()
        .submit(() -> dispatcher.parked.review(System.nanoTime() + ParkedWatches.PROOF_NANOS))
        .syncUninterruptibly();
  }

  /** Returns a fact about the servers that the client knows. */
  <T> T ask(Function<ClientServers, T> question) {
    return CompletableFuture.supplyAsync(() -> question.apply(servers), network.loop())
        .join();
  }

  /** Lets the client look at its open calls once, as if this time had passed. */
  void sweepAfter(Duration time) {
    network.loop().execute(() -> dispatcher.sweep(System.nanoTime() + time.toNanos()));
  }

  @Override
  public void close() {
    network.loop().execute(() -> {
      timer.close();
      dispatcher.endAll();
      servers.close();
    });
    network.shutdown();
  }
}
