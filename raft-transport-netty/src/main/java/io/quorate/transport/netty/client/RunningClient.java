// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.Applied;
import io.quorate.OverloadedException;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.UrgentCommands;
import io.quorate.concurrent.RequestFuture;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.link.ClientLink;
import io.quorate.transport.netty.overview.ListedIdentities;
import io.quorate.transport.netty.overview.LiveOverview;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.OverviewRound;
import io.quorate.transport.netty.overview.RelayRound;
import io.quorate.transport.netty.route.ClientServers;
import io.quorate.transport.netty.route.ConnectionKeeper;
import io.quorate.transport.netty.route.IdentityGuard;
import io.quorate.transport.netty.route.TargetGroup;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.EventLoopQueue;
import io.quorate.transport.netty.threads.LoopTimer;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.threads.Threads;
import io.quorate.transport.netty.tls.TlsLayer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The threads and connections of a {@code RaftClient} until it is closed. It limits the bytes of
 * all calls, and passes the calls to the event loop. Safe for use by any thread.
 *
 * <p>An urgent command that would wait behind other calls takes a second lane, which has its own
 * session and connections. A client without a backlog never opens these.
 */
public final class RunningClient {
  /** Time after which a request that its server has not completed also goes to another one. */
  private static final Duration ATTEMPT = Duration.ofSeconds(3);

  /** Half of the requests that a server reads from one connection, so that others still pass. */
  private static final int MAX_WATCHES = 2048;

  /** Further watches for a client of the structures, whose registrations watch their entries. */
  private static final int RESERVED_WATCHES = 64;

  /** Number of bytes of open calls from which they count as a backlog. */
  private static final long BACKLOG_BYTES = 64 << 10;

  /** Age from which a request is late. */
  private static final long BACKLOG_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  /** Longest time for which an urgent command waits for the second lane's connection. */
  private static final long CONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final TargetGroup destination;
  private final ListedIdentities identities;
  private final Semaphore watches;
  private final Semaphore reservedWatches = new Semaphore(RESERVED_WATCHES);

  /** The client whose threads and connections this one uses, or null if it has its own. */
  private final @Nullable RunningClient owner;

  /** Open clients that use the threads and connections of this one. */
  private final Set<RunningClient> borrowers = ConcurrentHashMap.newKeySet();

  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong urgentBytes = new AtomicLong();

  /** The part of {@link #bytes} that belongs to watches, which wait without being a backlog. */
  private final AtomicLong watchBytes = new AtomicLong();

  private volatile boolean isClosed;

  private final NetworkThread network;
  private final ScheduledExecutorService tlsThreads;
  private final TlsLayer tls;
  private final ThreadFactory backupThreads = new Threads.Factory("quorate-backup");
  private final LoopTimer timer;
  private final RequestSender sender;
  private final CallDispatcher dispatcher;
  private final RequestSender urgentSender;
  private final CallDispatcher urgentDispatcher;
  private final ConnectionKeeper keeper;
  private final EventLoopQueue<ClientCall<?>> started;

  /** Time of the first urgent command since the last answer. Confined to the event loop. */
  private long unansweredSince = System.nanoTime();

  /**
   * Creates a client that is not connected yet.
   *
   * @param hedgeAfter time after which a query goes to a second server, or null for no hedging
   * @param threadOf client whose network thread this one uses while that runs, or null
   * @throws IOException if the files for TLS cannot be used
   */
  public RunningClient(
      NetworkSettings settings,
      TargetGroup destination,
      boolean retries,
      @Nullable Duration hedgeAfter,
      long maxBytes,
      @Nullable RunningClient threadOf)
      throws IOException {
    this.maxBytes = maxBytes;
    this.destination = destination;
    this.identities = new ListedIdentities(destination.given());
    this.owner = null;
    this.watches = new Semaphore(MAX_WATCHES);
    String name = "quorate-client-" + settings.clusterId();
    tlsThreads = Threads.tls(name);
    tls = TlsLayer.of(settings.tls(), null, tlsThreads);
    NetworkThread shared = threadOf == null ? null : threadOf.network.share();
    network = shared == null ? new NetworkThread(name) : shared;
    if (!destination.given().stream().allMatch(Dialer::isNumeric)) {
      network.prepareResolver();
    }
    Dialer dialer =
        new Dialer(network, network.bootstrap(settings), settings, network.resolver(), tls);
    ClientServers servers = destination.newServers(
        address -> new ClientLink(address, settings.clusterId(), dialer, settings.operator()));
    timer = new LoopTimer(network.loop());
    sender = new RequestSender(
        network.loop(), destination.group(), servers, destination.newGuard(timer), ATTEMPT);
    dispatcher = new CallDispatcher(sender, timer, retries, hedgeAfter);
    urgentSender = sender.withOwnLinks();
    urgentDispatcher = new CallDispatcher(urgentSender, timer, retries, null);
    keeper = new ConnectionKeeper(
        sender.servers(),
        urgentSender.servers(),
        sender.newMemberTracker(),
        this::hasBacklog,
        timer);
    started = new EventLoopQueue<>(
        network.loop(), this::begin, sender::flush, CallDispatcher::refuseClosed);
  }

  private RunningClient(RunningClient owner, GroupId group, List<NodeAddress> given) {
    this.owner = owner;
    destination = new TargetGroup(given, group, null, true, null);
    identities = owner.identities;
    watches = owner.watches;
    maxBytes = owner.maxBytes;
    tlsThreads = owner.tlsThreads;
    tls = owner.tls;
    network = owner.network;
    timer = new LoopTimer(network.loop());
    IdentityGuard guard = destination.newGuard(timer);
    guard.beginComparing();
    OverviewServers.teach(guard.expected(), identities, group);
    sender = new RequestSender(
        network.loop(), group, owner.sender.servers().only(given), guard, ATTEMPT);
    dispatcher = new CallDispatcher(sender, timer, true, null);
    urgentSender = sender;
    urgentDispatcher = dispatcher;
    keeper = owner.keeper;
    started = new EventLoopQueue<>(
        network.loop(), dispatcher::begin, sender::flush, CallDispatcher::refuseClosed);
  }

  /**
   * Returns a client for another group, which uses the threads and connections of this one. It asks
   * only these servers, so it never waits for one that is known to be down.
   */
  public RunningClient forGroup(GroupId group, List<NodeAddress> servers) {
    RunningClient borrower = new RunningClient(this, group, servers);
    borrowers.add(borrower);
    return borrower;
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
    return pass(call, bytes);
  }

  /** Starts a command that must not wait behind other calls, or be refused because of them. */
  public <R> CompletableFuture<Applied<R>> startUrgent(CommandCall<R> call) {
    call.isUrgent = true;
    if (urgentBytes.addAndGet(call.weight()) <= UrgentCommands.RESERVE_BYTES) {
      return pass(call, urgentBytes);
    }
    urgentBytes.addAndGet(-call.weight());
    return start(call);
  }

  /** Passes a call to the event loop, and frees its bytes in this budget at its end. */
  private <T> CompletableFuture<T> pass(ClientCall<T> call, AtomicLong budget) {
    int weight = call.weight();
    int watched = call instanceof WatchCall<?> ? weight : 0;
    CompletableFuture<?> release = null;
    try {
      release = call.future.whenComplete((result, failure) -> {
        budget.addAndGet(-weight);
        if (watched > 0) {
          watchBytes.addAndGet(-watched);
        }
        if (call instanceof WatchCall<?> watch && watch.isParked()) {
          watch.onEnded(); // Parked requests have a limit of their own.
        }
      });
      if (watched > 0) {
        watchBytes.addAndGet(watched);
      }
      started.add(call);
    } catch (OutOfMemoryError e) {
      if (release == null) {
        budget.addAndGet(-weight);
      }
      call.future.failSurely(e);
    }
    return call.future;
  }

  private void begin(ClientCall<?> call) {
    keeper.start();
    if (!call.isUrgent) {
      dispatcher.begin(call);
      return;
    }
    try {
      chooseLane(call, System.nanoTime());
    } catch (OutOfMemoryError _) {
      beginOnce(call, dispatcher); // Nobody else would end the call.
    }
  }

  /** Takes the second lane only with a connection, because a server may refuse a further one. */
  private void chooseLane(ClientCall<?> call, long now) {
    if (timer.isClosed() || !(noteUrgent(now) || hasBacklog(now))) {
      beginOnce(call, dispatcher);
      return;
    }
    ClientServers servers = urgentSender.servers();
    servers.follow(sender.servers(), now);
    if (servers.link(servers.current()).isConnected()) {
      beginOnce(call, urgentDispatcher);
      return;
    }
    urgentSender.ask(
        servers.current(),
        new ClientRequest.Status(),
        now + Math.min(call.deadline - now, CONNECT_NANOS),
        (response, failure) -> beginOnce(call, response == null ? dispatcher : urgentDispatcher));
  }

  /**
   * A late request alone is no backlog. During an outage, each client of a fleet would otherwise
   * take twice the connections and sessions, although no lane could help.
   */
  private boolean hasBacklog(long now) {
    ClientServers servers = sender.servers();
    long open = bytes.get() - watchBytes.get();
    return open >= BACKLOG_BYTES
        || dispatcher.isBacklogged()
        || servers.lateServers(now - BACKLOG_NANOS).stream()
            .anyMatch(late -> servers.link(late).isCongested(open, now));
  }

  /**
   * Notes an urgent command. Returns whether the first connection has answered nothing since an
   * earlier one, as after a firewall has dropped it.
   */
  private boolean noteUrgent(long now) {
    ClientLink link = sender.servers().link(sender.servers().current());
    if (!link.isConnected() || link.isIdle() || link.hasAnsweredSince(unansweredSince)) {
      unansweredSince = now;
    }
    return now - unansweredSince >= BACKLOG_NANOS;
  }

  private static void beginOnce(ClientCall<?> call, CallDispatcher lane) {
    if (call.isUrgent) {
      call.isUrgent = false;
      lane.begin(call);
    }
  }

  /** Starts a watch, if there are not too many. */
  public <T> CompletableFuture<Optional<T>> startWatch(WatchCall<T> call) {
    Semaphore places = call.isReserved() ? reservedWatches : watches;
    if (!places.tryAcquire()) {
      return RequestFuture.failed(
          new OverloadedException(MAX_WATCHES + " watches of this client wait already"));
    }
    call.place.set(places);
    if (start(call).isDone()) {
      call.onEnded(); // It may have been refused before the dispatcher has seen it.
    }
    return call.future;
  }

  /** Returns a warning if the certificate of this client expires soon. */
  public Optional<String> certificateWarning() {
    return Optional.ofNullable(tls.clientWarning());
  }

  /** Runs the download of a backup on a new thread. */
  public void startBackup(Runnable download) {
    backupThreads.newThread(download).start();
  }

  /** Returns the reports of all servers that answer soon, sorted by their ids. */
  public CompletableFuture<List<ServerReport>> reports(long deadline) {
    return reports(Set.of(), deadline);
  }

  /** Returns the same, but waits for these servers until the deadline. */
  public CompletableFuture<List<ServerReport>> reports(Set<NodeId> awaited, long deadline) {
    return start(StatusCall.report(sender, deadline))
        .thenComposeAsync(
            first -> StatusRound.askAll(sender, timer, first, awaited, deadline), network.loop());
  }

  /** Returns whether the first server that answers lists other groups than group 0. */
  public CompletableFuture<Boolean> hasOtherGroups(long deadline) {
    return start(StatusCall.hasOtherGroups(deadline));
  }

  /**
   * Waits for any server until the deadline, and then asks all servers about their groups.
   *
   * @param only the one group to ask about, or null for all
   */
  public CompletableFuture<Overview> overview(@Nullable GroupId only, long deadline) {
    OverviewServers servers = overviewServers(deadline);
    return hasOtherGroups(deadline)
        .thenComposeAsync(
            _ -> OverviewRound.start(servers, destination.given(), only), network.loop());
  }

  /** Lets the servers of an overview fetch the reports of its silent members. */
  public CompletableFuture<RelayRound.Result> relay(
      Overview direct, @Nullable GroupId only, long deadline) {
    OverviewServers servers = overviewServers(deadline);
    return CompletableFuture.completedFuture(direct)
        .thenComposeAsync(_ -> RelayRound.start(servers, direct, only), network.loop());
  }

  /**
   * Returns a source of repeated overviews. Each of its requests gets one attempt. From this call
   * on, the client keeps its unused connections, because the {@link ConnectionKeeper} stops.
   */
  public LiveOverview liveOverview(@Nullable GroupId only) {
    keeper.stop();
    OverviewServers servers = overviewServers(ClientCall.deadlineAfter(ATTEMPT));
    return new LiveOverview(
        (server, group, action, handler) ->
            network.loop().execute(() -> servers.ask(server, group, action, handler)),
        destination.given(),
        only);
  }

  private OverviewServers overviewServers(long deadline) {
    return new OverviewServers(sender, network.loop(), destination, identities, deadline);
  }

  /** Returns the identities that the overviews have shown so far. */
  public ListedIdentities identities() {
    return identities;
  }

  /** Returns the identities after each given address has had the chance to name its own. */
  public CompletableFuture<ListedIdentities> compareGiven(long deadline) {
    CompletableFuture<ListedIdentities> result = new CompletableFuture<>();
    network.loop().execute(() -> {
      sender.guard().beginComparing();
      overviewServers(deadline).compareGiven(timer, result);
    });
    return result;
  }

  public boolean isClosed() {
    return isClosed || network.isClosing();
  }

  /** Fails the open calls, and stops the threads if they are its own. */
  public void close() {
    isClosed = true;
    if (owner != null) {
      try {
        network.loop().execute(this::endAll);
      } catch (RejectedExecutionException _) {
        // The owner is closed, and has ended the calls.
      }
      return;
    }
    if (network.isClosing()) {
      return;
    }
    if (network.loop().inEventLoop()) {
      endAll();
    } else {
      try {
        network.loop().submit(this::endAll).awaitUninterruptibly(1, TimeUnit.SECONDS);
      } catch (RejectedExecutionException _) {
        return; // Another thread has just closed the client.
      }
    }
    network.shutdown();
    tlsThreads.shutdown();
  }

  private void endAll() {
    timer.close();
    dispatcher.endAll();
    urgentDispatcher.endAll();
    if (owner == null) {
      borrowers.forEach(RunningClient::endAll);
      sender.servers().close();
      urgentSender.servers().close();
    } else {
      owner.borrowers.remove(this);
    }
  }
}
