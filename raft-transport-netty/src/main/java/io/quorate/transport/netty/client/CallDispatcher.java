// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.OverloadedException;
import io.quorate.ServerReport;
import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientRequest.OpenSession;
import io.quorate.client.ClientRequest.Status;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.StatusFormat;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.session.SessionId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.RequestFailedException.Reason;
import io.quorate.transport.netty.handshake.Dialer;
import io.quorate.transport.netty.settings.NetworkSettings;
import io.quorate.transport.netty.threads.EventLoopQueue;
import io.quorate.transport.netty.threads.NetworkThread;
import io.quorate.transport.netty.threads.Threads;
import io.quorate.transport.netty.tls.TlsLayer;
import io.quorate.wire.Fields;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Sends the calls of a client to one server after the other until each has an outcome. */
public final class CallDispatcher {
  /**
   * Time for which one server gets a request before another server gets it too. Later attempts last
   * up to four times as long, because the request itself may be slow.
   */
  private static final long ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Shortest time for which the client asks a further server for a lost result. */
  private static final long MIN_SEARCH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private static final long MEMBERS_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Longest time for which a server gets a request of an operator. */
  private static final long ADMIN_NANOS = TimeUnit.DAYS.toNanos(1);

  /** Longest time for which the client waits for the status of one server. */
  private static final long STATUS_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int SWEEP_MILLIS = 50;
  private static final int FIRST_PAUSE_MILLIS = 10;
  private static final int MAX_PAUSE_MILLIS = 320;

  /** First pause after an answer of an overloaded cluster. */
  private static final int LONG_PAUSE_MILLIS = 200;

  private static final int MAX_LONG_PAUSE_MILLIS = 3200;

  private final GroupId group;
  private final boolean retries;
  private final long maxBytes;
  private final AtomicLong bytes = new AtomicLong();
  private final NetworkThread network;
  private final ExecutorService resolver;
  private final ScheduledExecutorService tlsThreads;
  private final ThreadFactory backupThreads = new Threads.Factory("quorate-backup");
  private final ClientServers servers;
  private final ClientSession session = new ClientSession();
  private final EventLoopQueue<ClientCall<?>> started;

  /** Calls without an outcome. */
  private final Set<ClientCall<?>> open = new HashSet<>();

  /** Links with requests that were not flushed yet. */
  private final Set<ClientLink> toFlush = new HashSet<>();

  private long askMembersAt = System.nanoTime();
  private boolean isSweepPlanned;
  private int failedOpenings;
  private boolean closed;

  public CallDispatcher(
      NetworkSettings settings,
      List<NodeAddress> given,
      GroupId group,
      boolean retries,
      long maxBytes)
      throws IOException {
    this.group = group;
    this.retries = retries;
    this.maxBytes = maxBytes;
    String name = "quorate-client-" + settings.clusterId();
    tlsThreads = Threads.tls(name);
    TlsLayer tls = TlsLayer.of(settings.tls(), null, tlsThreads);
    network = new NetworkThread(name);
    resolver = Threads.resolver(name);
    Dialer dialer = new Dialer(network, network.bootstrap(settings), settings, resolver, tls);
    servers =
        new ClientServers(given, address -> new ClientLink(address, settings.clusterId(), dialer));
    started = new EventLoopQueue<>(
        network.loop(), this::begin, this::flush, CallDispatcher::refuseClosed);
  }

  /** Starts a call. Any thread may call this method. */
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

  /** Runs the download of a backup on a new thread. Any thread may call this method. */
  void startBackup(Runnable download) {
    backupThreads.newThread(download).start();
  }

  private static void refuseClosed(ClientCall<?> call) {
    call.giveUp("the client is closed");
  }

  private void begin(ClientCall<?> call) {
    if (closed) {
      refuseClosed(call);
      return;
    }
    open.add(call);
    planSweep();
    if (call instanceof CommandCall<?> command) {
      session.add(command);
      beginCommands();
    } else {
      send(call);
    }
  }

  /** Sends the commands that can get a number now. Opens a session if there is none. */
  private void beginCommands() {
    for (CommandCall<?> next = session.begin(); next != null; next = session.begin()) {
      send(next);
    }
    if (session.mustOpen()) {
      long mark = ThreadLocalRandom.current().nextLong();
      NodeAddress server = servers.current();
      // The only server that the client knows may be unable to open a session, like a witness.
      askForMembersIfDue(System.nanoTime());
      ask(
          server,
          new OpenSession(mark),
          System.nanoTime() + ATTEMPT_NANOS,
          (response, failure) -> onOpened(server, mark, response, failure));
    }
  }

  private void onOpened(
      NodeAddress server,
      long mark,
      @Nullable ClientResponse response,
      @Nullable Throwable failure) {
    if (response != null && response.outcome() == Outcome.DONE) {
      failedOpenings = 0;
      session.onOpened(new SessionId(response.index(), mark));
      beginCommands();
      return;
    }
    for (ClientCall<?> call : List.copyOf(open)) {
      if (call instanceof CommandCall<?> command && command.numbered == null) {
        if (response == null) {
          call.repeatBecause(server, failure);
        } else {
          call.repeatBecause(server, response);
        }
        if (response != null && response.outcome() == Outcome.REFUSED) {
          end(call, call::giveUp);
        }
      }
    }
    failedOpenings++;
    after(pause(LONG_PAUSE_MILLIS, failedOpenings, MAX_LONG_PAUSE_MILLIS), () -> {
      session.onOpeningFailed();
      beginCommands();
    });
  }

  /** Returns a random pause, so that many clients do not return at the same time. */
  private static int pause(int first, int attempts, int max) {
    int longest = Math.min(max, first << Math.min(attempts - 1, 10));
    return ThreadLocalRandom.current().nextInt(longest / 2, longest) + 1;
  }

  /** Ends the calls whose deadline has passed, wherever they wait. */
  private void endOverdue() {
    isSweepPlanned = false;
    List.copyOf(open).stream().filter(ClientCall::isOver).forEach(call -> end(call, call::giveUp));
    planSweep();
  }

  private void planSweep() {
    if (!isSweepPlanned && !open.isEmpty()) {
      isSweepPlanned = true;
      after(SWEEP_MILLIS, this::endOverdue);
    }
  }

  private void send(ClientCall<?> call) {
    long now = System.nanoTime();
    if (!open.contains(call)) {
      return; // Its deadline has passed.
    }
    askForMembersIfDue(now);
    long limit = call.deadline;
    if (call instanceof AdminCall<?>) {
      limit = now + ADMIN_NANOS;
    } else if (retries && !(call instanceof BackupCall)) {
      // A part of a backup is large. On a slow link, a second attempt would only delay the first.
      long attempt = ATTEMPT_NANOS << Math.min(call.attempts(), 2);
      limit = now + Math.min(call.deadline - now, attempt);
    }
    ClientRequest.Action action = call.action();
    NodeAddress server = action instanceof OfServer request
        ? servers.addressOf(request.server(), call.attempts())
        : servers.current();
    call.onSent();
    ask(
        server,
        action,
        call.fields(),
        limit,
        (response, failure) -> onAnswer(call, server, response, failure));
  }

  private void ask(
      NodeAddress server,
      ClientRequest.Action action,
      long limit,
      BiConsumer<@Nullable ClientResponse, @Nullable Throwable> handler) {
    ask(server, action, Fields.NONE, limit, handler);
  }

  /** Sends a request to this server. The handler runs on the event loop. */
  private void ask(
      NodeAddress server,
      ClientRequest.Action action,
      Fields fields,
      long limit,
      BiConsumer<@Nullable ClientResponse, @Nullable Throwable> handler) {
    long left = (limit - System.nanoTime()) / 1_000_000;
    long millis = Math.max(1, Math.min(left, ClientRequest.MAX_TIMEOUT_MILLIS));
    Bytes content = new ClientRequest(group, millis, action, fields).content();
    InflightRequest request = new InflightRequest(content, fields, limit);
    CompletableFuture<?> unused = request
        .future
        .thenApply(ClientResponse::fromBytes)
        .whenComplete((response, failure) -> {
          noteAnswer(server, action, response);
          handler.accept(
              response, failure instanceof CompletionException e ? e.getCause() : failure);
        });
    ClientLink link = servers.link(server);
    link.send(request);
    toFlush.add(link);
    if (toFlush.size() == 1) {
      network.loop().execute(this::flush);
    }
  }

  /** Notes whether a server has helped, so that the next request goes to the right one. */
  private void noteAnswer(
      NodeAddress server, ClientRequest.Action action, @Nullable ClientResponse response) {
    boolean hasHelped = response != null
        && response.outcome() != Outcome.TRY_AGAIN
        && response.outcome() != Outcome.UNKNOWN;
    if (!hasHelped) {
      askMembersAt = System.nanoTime();
    }
    if (response != null && action instanceof OfServer request) {
      // If the request was for another server, this one has not failed.
      if (response.outcome() == Outcome.DONE) {
        servers.onFound(request.server(), server);
      } else {
        servers.forget(server);
      }
    } else if (hasHelped) {
      servers.onAnswered(server);
    } else {
      servers.onFailed(server);
    }
  }

  private void flush() {
    toFlush.forEach(ClientLink::flush);
    toFlush.clear();
  }

  private void askForMembersIfDue(long now) {
    if (now - askMembersAt >= 0) {
      askMembersAt = now + MEMBERS_NANOS;
      ask(servers.current(), new Status(), now + ATTEMPT_NANOS, this::onStatus);
    }
  }

  private void onStatus(@Nullable ClientResponse response, @Nullable Throwable failure) {
    if (response != null && response.outcome() == Outcome.DONE) {
      servers.onStatus(StatusFormat.read(response.content()).status());
    }
  }

  /** Returns the reports of all servers that answer soon, sorted by their ids. */
  public CompletableFuture<List<ServerReport>> reports(long deadline) {
    return reports(Set.of(), deadline);
  }

  /** Returns the same, but waits for these servers until the deadline. */
  CompletableFuture<List<ServerReport>> reports(Set<NodeId> awaited, long deadline) {
    return start(new StatusCall(deadline))
        .thenComposeAsync(first -> reportsOfAll(first, awaited, deadline), network.loop());
  }

  private CompletableFuture<List<ServerReport>> reportsOfAll(
      ServerReport first, Set<NodeId> awaited, long deadline) {
    servers.onStatus(first.status());
    ReportRound round = new ReportRound(servers.all().size(), first, awaited);
    long soon = System.nanoTime() + STATUS_NANOS;
    long limit = awaited.isEmpty() || deadline - soon < 0 ? soon : deadline;
    for (NodeAddress server : servers.all()) {
      ask(server, new Status(), limit, (response, failure) -> {
        ServerReport report = null;
        try {
          if (response != null && response.outcome() == Outcome.DONE) {
            report = StatusFormat.read(response.content());
            servers.onFound(report.status().self(), server);
          }
        } finally {
          // A server of another release may send a report that this client cannot read.
          round.onAnswer(report);
        }
      });
    }
    after((int) TimeUnit.NANOSECONDS.toMillis(STATUS_NANOS), round::onLate);
    return round.reports;
  }

  private void onAnswer(
      ClientCall<?> call,
      NodeAddress server,
      @Nullable ClientResponse response,
      @Nullable Throwable failure) {
    if (response == null) {
      RequestFailedException known = failure instanceof RequestFailedException e ? e : null;
      boolean maybeReceived = known == null || known.maybeReceived();
      if (maybeReceived) {
        call.onUnknown();
      } else {
        call.onNoEffect();
      }
      call.repeatBecause(server, failure);
      if (known != null && known.reason() == Reason.TOO_LARGE) {
        String why = String.valueOf(known.getMessage());
        end(call, () -> call.refuse(why));
      } else {
        repeat(call, maybeReceived, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
      }
      return;
    }
    switch (response.outcome()) {
      case DONE, DONE_WITH_NULL -> end(call, () -> call.succeed(response));
      case FAILED, REFUSED, COMPACTED -> end(call, () -> call.fail(response));
      case RESULT_LOST -> {
        call.onUnknown();
        List<NodeAddress> others = new ArrayList<>(servers.all());
        others.removeIf(other -> !retries || other.equals(server));
        findResult(call, others.iterator(), response);
      }
      case TRY_AGAIN -> {
        call.onNoEffect();
        call.repeatBecause(server, response);
        repeat(call, true, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
      }
      case OVERLOADED -> {
        call.onNoEffect();
        call.repeatBecause(server, response);
        repeat(call, true, LONG_PAUSE_MILLIS, MAX_LONG_PAUSE_MILLIS);
      }
      case UNKNOWN -> {
        call.onUnknown();
        call.repeatBecause(server, response);
        repeat(call, true, FIRST_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
      }
      case SESSION_ENDED -> onSessionEnded((CommandCall<?>) call, server, response);
    }
  }

  /**
   * Asks these servers once each for the result of an applied command. A server that has restarted
   * or restored a snapshot knows fewer results than the others.
   */
  private void findResult(ClientCall<?> call, Iterator<NodeAddress> others, ClientResponse lost) {
    long now = System.nanoTime();
    // If no server knows the result, the caller must still learn that the command was applied.
    long time = Math.min((call.deadline - now) / 2, ATTEMPT_NANOS);
    if (!others.hasNext() || time < MIN_SEARCH_NANOS || !open.contains(call)) {
      end(call, () -> call.fail(lost));
      return;
    }
    ask(others.next(), call.action(), now + time, (response, failure) -> {
      if (response == null) {
        findResult(call, others, lost);
        return;
      }
      switch (response.outcome()) {
        case DONE, DONE_WITH_NULL -> end(call, () -> call.succeed(response));
        case FAILED -> end(call, () -> call.fail(response));
        default -> findResult(call, others, lost);
      }
    });
  }

  /** Gives a command a number in the next session, if it was certainly not applied. */
  private void onSessionEnded(CommandCall<?> call, NodeAddress server, ClientResponse response) {
    session.onEnded(call);
    call.onNoEffect();
    call.repeatBecause(server, response);
    if (call.isUnknown()) {
      end(call, call::giveUp);
    } else if (open.contains(call)) {
      call.numbered = null;
      session.add(call);
      beginCommands();
    }
  }

  private void repeat(ClientCall<?> call, boolean wasReceived, int first, int max) {
    if (call.isOver() || (wasReceived && !retries)) {
      end(call, call::giveUp);
      return;
    }
    after(pause(first, call.attempts(), max), () -> send(call));
  }

  private void after(int millis, Runnable action) {
    if (!closed) {
      Future<?> unused = network.loop().schedule(action, millis, TimeUnit.MILLISECONDS);
    }
  }

  /** Ends a call. If the codec of the application throws, the future fails with its exception. */
  private void end(ClientCall<?> call, Runnable completion) {
    if (!open.remove(call)) {
      return;
    }
    if (call instanceof CommandCall<?> command) {
      session.end(command);
    }
    try {
      completion.run();
    } catch (Throwable e) {
      call.future.completeExceptionally(e);
    }
    if (call instanceof CommandCall<?> && !closed) {
      beginCommands();
    }
  }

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
    closed = true;
    for (ClientCall<?> call : List.copyOf(open)) {
      end(call, () -> refuseClosed(call));
    }
    servers.close();
  }
}
