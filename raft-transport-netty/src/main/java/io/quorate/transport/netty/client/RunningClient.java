// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.OverloadedException;
import io.quorate.ServerReport;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.EventLoopQueue;
import io.quorate.transport.netty.threads.LoopTimer;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.threads.Threads;
import io.quorate.transport.netty.tls.TlsLayer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The threads and connections of a {@code RaftClient} until it is closed. It limits the bytes of
 * all calls, and passes the calls to the event loop. Safe for use by any thread.
 */
public final class RunningClient {
  private static final Duration ATTEMPT = Duration.ofSeconds(3);

  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();
  private final NetworkThread network;
  private final ExecutorService resolver;
  private final ScheduledExecutorService tlsThreads;
  private final ThreadFactory backupThreads = new Threads.Factory("quorate-backup");
  private final LoopTimer timer;
  private final RequestSender sender;
  private final CallDispatcher dispatcher;
  private final EventLoopQueue<ClientCall<?>> started;

  /**
   * Creates a client that is not connected yet.
   *
   * @param hedgeAfter time after which a query goes to a second server, or null for no hedging
   * @throws IOException if the files for TLS cannot be used
   */
  public RunningClient(
      NetworkSettings settings,
      List<NodeAddress> given,
      GroupId group,
      boolean retries,
      @Nullable Duration hedgeAfter,
      long maxBytes)
      throws IOException {
    this.maxBytes = maxBytes;
    String name = "quorate-client-" + settings.clusterId();
    tlsThreads = Threads.tls(name);
    TlsLayer tls = TlsLayer.of(settings.tls(), null, tlsThreads);
    network = new NetworkThread(name);
    resolver = Threads.resolver(name);
    Dialer dialer = new Dialer(network, network.bootstrap(settings), settings, resolver, tls);
    ClientServers servers =
        new ClientServers(given, address -> new ClientLink(address, settings.clusterId(), dialer));
    timer = new LoopTimer(network.loop());
    sender = new RequestSender(network.loop(), group, servers, ATTEMPT);
    dispatcher = new CallDispatcher(sender, timer, retries, hedgeAfter);
    started = new EventLoopQueue<>(
        network.loop(), dispatcher::begin, sender::flush, CallDispatcher::refuseClosed);
  }

  /** Starts a call. */
  public <T> CompletableFuture<T> start(ClientCall<T> call) {
    int weight = call.weight();
    if (weight > maxBytes) {
      call.refuse("a request of " + weight
          + " bytes is larger than maxInFlightBytes of this client, " + maxBytes);
      return call.future;
    }
    if (bytes.addAndGet(weight) > maxBytes) {
      bytes.addAndGet(-weight);
      call.future.completeExceptionally(
          new OverloadedException("requests of more than " + maxBytes + " bytes are under way"));
      return call.future;
    }
    CompletableFuture<?> unused =
        call.future.whenComplete((result, failure) -> bytes.addAndGet(-weight));
    started.add(call);
    return call.future;
  }

  /** Runs the download of a backup on a new thread. */
  void startBackup(Runnable download) {
    backupThreads.newThread(download).start();
  }

  /** Returns the reports of all servers that answer soon, sorted by their ids. */
  public CompletableFuture<List<ServerReport>> reports(long deadline) {
    return reports(Set.of(), deadline);
  }

  /** Returns the same, but waits for these servers until the deadline. */
  CompletableFuture<List<ServerReport>> reports(Set<NodeId> awaited, long deadline) {
    return start(new StatusCall(deadline))
        .thenComposeAsync(
            first -> ReportRound.askAll(sender, timer, first, awaited, deadline), network.loop());
  }

  /** Fails the open calls, and stops the threads. */
  public void close() {
    if (network.loop().inEventLoop()) {
      endAll();
    } else {
      try {
        network.loop().submit(this::endAll).awaitUninterruptibly(1, TimeUnit.SECONDS);
      } catch (RejectedExecutionException e) {
        return; // An earlier call has closed the client.
      }
    }
    network.shutdown();
    resolver.shutdown();
    tlsThreads.shutdown();
  }

  private void endAll() {
    timer.close();
    dispatcher.endAll();
    sender.servers().close();
  }
}
