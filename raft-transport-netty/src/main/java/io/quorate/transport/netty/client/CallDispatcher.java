// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientResponse.Outcome;
import io.quorate.client.ClientSession;
import io.quorate.client.LastWrite;
import io.quorate.client.PredecessorField;
import io.quorate.client.RetriedCommand;
import io.quorate.client.RetryState.Next;
import io.quorate.concurrent.MemoryRetry;
import io.quorate.session.SessionLimits;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.RequestSender.Kind;
import io.quorate.transport.netty.link.RequestFailedException;
import io.quorate.transport.netty.link.RequestFailedException.Delivery;
import io.quorate.transport.netty.threads.LoopTimer;
import io.quorate.transport.netty.threads.LoopTimer.Backoff;
import io.quorate.transport.netty.threads.NetworkThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls of a client to one server after the other until each has an outcome. It carries
 * out what {@link ClientSession} and the {@code RetryState} of each call decide. Confined to the
 * event loop.
 *
 * <p>A late attempt stays open, because its server may only be slow, and a second one goes to
 * another server. The first success ends the call. A failure counts only when no attempt is open.
 */
final class CallDispatcher {
  /** Shortest time for which the client asks a further server for a lost result. */
  private static final long MIN_SEARCH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Longest time for which a server gets a request of an operator. */
  private static final long ADMIN_NANOS = TimeUnit.DAYS.toNanos(1);

  /** Shortest time between two checks whether the cluster has lost the last write. */
  private static final long CHECK_WRITE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Shortest time between two second attempts of commands that wait in a queue. */
  private static final long COPY_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int SWEEP_MILLIS = 25;

  /**
   * Number of sweeps without a result after which the queue of commands counts as stalled. A clock
   * would also count a pause of the client, during which the results wait in its socket.
   */
  static final int STALLED_SWEEPS = 1000 / SWEEP_MILLIS;

  private final RequestSender sender;
  private final LoopTimer timer;
  private final boolean retries;
  private final SessionOpener opener;
  private final ServerMonitor monitor;
  private final SheddingLog sheddingLog;
  final ParkedWatches parked;
  private final Attempt.Owner onEnd = this::onEnd;
  private final @Nullable Hedging hedging;
  private final ClientSession<CommandCall<?>> session =
      new ClientSession<>(SessionLimits.CLIENTS, new SessionOwner());

  private final OpenCalls open = new OpenCalls();
  private final LastWrite lastWrite = new LastWrite();

  private long sweepsSinceResult = STALLED_SWEEPS;

  /** Time of the last second attempt of a command. */
  private long copiedAt = System.nanoTime() - COPY_NANOS;

  /** Only a sweep ends a call whose other steps have lacked memory. */
  private final Runnable planSweep = MemoryRetry.runnable(this::sweepLater);

  private boolean isSweepPlanned;
  private long checkWriteAt = System.nanoTime();

  CallDispatcher(
      RequestSender sender, LoopTimer timer, boolean retries, @Nullable Duration hedgeAfter) {
    this.sender = sender;
    this.timer = timer;
    this.retries = retries;
    this.opener = new SessionOpener(sender, timer);
    this.monitor = new ServerMonitor(sender);
    this.sheddingLog = new SheddingLog(sender.group);
    this.parked = new ParkedWatches(sender, timer, planSweep);
    this.hedging = hedgeAfter == null
        ? null
        : new Hedging(hedgeAfter.toNanos(), sender, timer, this::sendSecond);
  }

  /** Fails a call of a closed client. Any thread may do that with a call that has not begun. */
  static void refuseClosed(ClientCall<?> call) {
    call.giveUp("the client is closed");
  }

  /** Returns whether a further command would wait for a number. */
  boolean isBacklogged() {
    return session.isBacklogged();
  }

  void begin(ClientCall<?> call) {
    if (timer.isClosed()) {
      NetworkThread.clearInterrupt();
      refuseClosed(call);
      return;
    }
    // A given address may have answered too late for the tool's own comparison.
    String disagreement = sender.guard().disagreement();
    if (disagreement != null && call instanceof AdminCall<?>) {
      call.giveUp(disagreement);
      return;
    }
    try {
      open.add(call);
    } catch (OutOfMemoryError e) {
      NetworkThread.clearInterrupt();
      call.onEnded();
      call.future.failSurely(e);
      return;
    }
    planSweep.run();
    if (call instanceof CommandCall<?> command) {
      session.add(command);
      return;
    }
    if (call instanceof QueryCall<?> query) {
      query.ownWrite = lastWrite.index();
    }
    send(call);
  }

  private void sweepLater() {
    if (!isSweepPlanned && open.size() > parked.resting()) {
      timer.after(SWEEP_MILLIS, () -> {
        isSweepPlanned = false;
        planSweep.run();
        sweep(System.nanoTime());
      });
      isSweepPlanned = true;
    }
  }

  /** Ends the calls whose deadline has passed, wherever they wait, and helps the late ones. */
  void sweep(long now) {
    sweepsSinceResult++;
    for (ClientCall<?> call : open.select(each -> isOver(each) || needsSecond(each, now))) {
      Attempt first = call.first;
      if (isOver(call)) {
        end(call, () -> call.giveUp(sender.guard()));
      } else if (first != null) {
        copiedAt = call instanceof CommandCall<?> ? now : copiedAt;
        sendSecond(call, sender.servers().besides(first.server, now));
      }
    }
    if (!timer.isClosed()) {
      monitor.check(now);
      opener.check(session);
      session.tick();
    }
  }

  private boolean isOver(ClientCall<?> call) {
    return call.isOver() || call.isRefusedByAll(sender.servers().all());
  }

  private boolean needsSecond(ClientCall<?> call, long now) {
    Attempt first = call.first;
    if (first == null || !first.isAlone() || !retries || !call.isMovable()) {
      return false;
    }
    long waited = now - call.aloneSince;
    // A server that completes other requests may be overloaded, and early copies would add to that.
    return call.heldFailure == null
        && ((waited >= maxWaitNanos(call) && !isInMovingQueue(first, now))
            || (waited >= call.deadline - now
                && !sender.servers().hasHelpedSince(first.server, first.madeAt)));
  }

  /**
   * Returns whether a command only waits for its turn at a server that delivers results. One copy
   * at a time shows whether another server is faster, and copies of all would double the load.
   */
  private boolean isInMovingQueue(Attempt first, long now) {
    return first.call instanceof CommandCall<?> command
        && sweepsSinceResult < STALLED_SWEEPS
        && first.server.equals(sender.servers().current())
        && (!session.isOldest(command) || now - copiedAt < COPY_NANOS);
  }

  private long maxWaitNanos(ClientCall<?> call) {
    return sender.attemptNanos << Math.min(call.attempts(), 2);
  }

  private void send(ClientCall<?> call) {
    long now = System.nanoTime();
    if (!open.contains(call)) {
      return; // Its deadline has passed.
    }

    sender.askForMembersIfDue(now);
    NodeAddress server;
    if (hedging != null && call instanceof QueryCall<?> && call.attempts() == 0) {
      server = hedging.onQuery(now);
    } else if (!call.isMovable() && call.action() instanceof OfServer request) {
      server = sender.servers().addressOf(request.server(), call.attempts());
    } else {
      server = sender.servers().current();
    }
    Attempt attempt = new Attempt(onEnd, call, server, now);
    if (call instanceof CommandCall<?> command && !session.begin(command, server)) {
      return;
    }
    if (retries && call instanceof WatchCall<?> watch) {
      parked.offer(watch, attempt);
    }
    waitFor(attempt, now);
    ask(attempt);
    if (call instanceof CommandCall<?>) {
      session.sendWaiting();
    }
  }

  private void sendSecond(ClientCall<?> call, NodeAddress server) {
    Attempt attempt = new Attempt(onEnd, call, server, System.nanoTime());
    call.second = attempt;
    ask(attempt);
  }

  /** Makes this the only open attempt of its call. */
  private void waitFor(Attempt attempt, long now) {
    ClientCall<?> call = attempt.call;
    call.first = attempt;
    call.second = null;
    call.aloneSince = now;
    call.retries.onSent();
    if (hedging != null && call instanceof QueryCall<?> && call.heldFailure == null) {
      hedging.track(attempt, now);
    }
  }

  private void ask(Attempt attempt) {
    ClientCall<?> call = attempt.call;
    Kind ofMovable = retries ? Kind.MOVABLE : Kind.PROMPT;
    Kind ofOthers =
        call instanceof WatchCall<?> watch && watch.isParked() ? Kind.PARKED : Kind.FIXED;
    sender.ask(
        attempt.server,
        hedging != null && call instanceof QueryCall<?> query
            ? query.actionAfterOwnWrite()
            : call.action(),
        call.fields(),
        call.isMovable() ? ofMovable : ofOthers,
        limitOf(call, attempt.madeAt),
        attempt);
  }

  /** Returns the time at which an attempt fails. */
  private long limitOf(ClientCall<?> call, long now) {
    if (call instanceof AdminCall<?>) {
      return now + ADMIN_NANOS;
    }
    // A part of a backup is large. On a slow link, a second attempt would only delay the first.
    if (!retries || call instanceof BackupCall) {
      return call.deadline;
    }
    long longest = call.isMovable() ? 4 * sender.attemptNanos : maxWaitNanos(call);
    if (call instanceof WatchCall<?> watch) {
      longest = watch.waitNanos(now) + sender.attemptNanos;
    }
    return now + Math.min(call.deadline - now, longest);
  }

  private void onEnd(
      Attempt attempt, @Nullable ClientResponse response, @Nullable Throwable failure) {
    ClientCall<?> call = attempt.call;
    try {
      if (response != null && isSuccess(response)) {
        parked.onSuccess(attempt);
      } else {
        parked.onAbandoned(call);
      }
    } finally {
      planSweep.run();
    }
    boolean isFirst = attempt.equals(call.first);
    if (!isFirst && !attempt.equals(call.second)) {
      // The call has ended, or it searches for a lost result.
      if (response != null && isSuccess(response)) {
        succeed(call, response);
      }
      return;
    }
    Attempt other = isFirst ? call.second : call.first;
    call.first = null;
    call.second = null;
    if (other != null && (response == null || !isConclusive(call, response))) {
      try {
        noteFailure(attempt, response, failure);
      } finally {
        // Also without memory. Otherwise the call could fail as if no server had it.
        waitFor(other, System.nanoTime());
      }
    } else if (response == null) {
      onNoAnswer(attempt, failure);
    } else {
      if (other != null && !isFirst && !other.server.equals(attempt.server)) {
        onOvertaken(other, attempt);
      }
      onAnswer(call, attempt.server, response);
    }
  }

  static boolean isSuccess(ClientResponse response) {
    return response.outcome() == Outcome.DONE || response.outcome() == Outcome.DONE_WITH_NULL;
  }

  /** Returns whether no other attempt can have another outcome. The log decides for a command. */
  private static boolean isConclusive(ClientCall<?> call, ClientResponse response) {
    Outcome outcome = response.outcome();
    return isSuccess(response)
        || (call.isWrite() && (outcome == Outcome.FAILED || outcome == Outcome.RESULT_LOST));
  }

  private void onOvertaken(Attempt loser, Attempt winner) {
    long now = System.nanoTime();
    if (hedging != null && loser.call instanceof QueryCall<?>) {
      hedging.onLost(loser, winner, now);
    } else {
      sender.servers().onSlow(loser.server, loser.madeAt, now);
    }
  }

  /** Notes the end of an attempt that has not brought a result. */
  private static void noteFailure(
      Attempt attempt, @Nullable ClientResponse response, @Nullable Throwable failure) {
    ClientCall<?> call = attempt.call;
    if (response != null) {
      if (call.retries.onAnswer(response.outcome()) == Next.FAIL && !call.isWrite()) {
        call.heldFailure = response;
      }
      call.repeatBecause(attempt.server, response);
      return;
    }
    if (RequestFailedException.maybeReceived(failure)) {
      call.retries.onLost();
    } else {
      call.retries.onUndelivered();
    }
    call.repeatBecause(attempt.server, failure);
  }

  private void onNoAnswer(Attempt attempt, @Nullable Throwable failure) {
    ClientCall<?> call = attempt.call;
    noteFailure(attempt, null, failure);
    if (failure instanceof RequestFailedException e && e.delivery == Delivery.TOO_LARGE) {
      end(call, () -> call.refuse(String.valueOf(e.getMessage())));
    } else if (failure instanceof RequestFailedException e
        && e.delivery == Delivery.ANSWER_TOO_LARGE) {
      // A refusal would deny that the write has had an effect.
      end(
          call,
          call.isWrite()
              ? () -> call.giveUp(sender.guard())
              : () -> call.refuse(String.valueOf(e.getMessage())));
    } else {
      repeat(call, RequestFailedException.maybeReceived(failure), null, Backoff.SHORT);
    }
  }

  private void onAnswer(ClientCall<?> call, NodeAddress server, ClientResponse response) {
    Next next = call.retries.onAnswer(response.outcome());
    if (retries && ChangesCall.isCompacted(response) && call instanceof ChangesCall<?> feed) {
      feed.search(sender, server, response, found -> end(call, () -> feed.complete(found)));
      return;
    }
    switch (next) {
      case SUCCEED -> succeed(call, response);
      case FAIL -> end(call, () -> call.fail(response));
      case FIND_RESULT -> {
        if (call instanceof CommandCall<?> command) {
          session.onApplied(command);
        }
        List<NodeAddress> others = new ArrayList<>(sender.servers().all());
        others.removeIf(other -> !retries || other.equals(server));
        findResult(call, others.iterator(), response);
      }
      case RETRY, BACK_OFF -> {
        call.repeatBecause(server, response);
        if (!call.isMovable()
            && call.action() instanceof OfServer request
            && sender.servers().isStranger(request.server())) {
          call.onRefusedBy(server);
        }
        Backoff backoff = next == Next.RETRY ? Backoff.SHORT : Backoff.LONG;
        repeat(call, !PredecessorField.isMissing(response), response, backoff);
      }
      case LEAVE_SESSION -> {
        CommandCall<?> command = (CommandCall<?>) call;
        command.repeatBecause(server, response);
        session.onExpired(command);
      }
    }
  }

  /**
   * Asks these servers once each for the result of an applied command. A server that has restarted
   * or restored a snapshot knows fewer results than the others.
   */
  private void findResult(ClientCall<?> call, Iterator<NodeAddress> others, ClientResponse lost) {
    long now = System.nanoTime();
    // If no server knows the result, the caller must still learn that the command was applied.
    long time = Math.min((call.deadline - now) / 2, sender.attemptNanos);
    if (!others.hasNext() || time < MIN_SEARCH_NANOS || !open.contains(call)) {
      end(call, () -> call.fail(lost));
      return;
    }
    sender.ask(
        others.next(),
        call.action(),
        call.fields(),
        Kind.FIXED,
        now + time,
        (response, failure) -> {
          if (response == null) {
            findResult(call, others, lost);
            return;
          }
          switch (response.outcome()) {
            case DONE, DONE_WITH_NULL -> succeed(call, response);
            case FAILED -> end(call, () -> call.fail(response));
            default -> findResult(call, others, lost);
          }
        });
  }

  private void repeat(
      ClientCall<?> call, boolean wasReceived, @Nullable ClientResponse response, Backoff backoff) {
    if (call instanceof WatchCall<?> watch) {
      watch.onFailure(System.nanoTime());
    }
    if (isOver(call) || call.heldFailure != null || (wasReceived && !retries)) {
      end(call, () -> call.giveUp(sender.guard()));
    } else if (!(call instanceof CommandCall<?> command)) {
      timer.after(backoff.millisAfter(call.attempts()), () -> send(call));
    } else if (session.onRetry(command, response)) {
      RetriedCommand retried = command.command();
      int limit = backoff == Backoff.LONG ? retried.maxPauseMillis() : Integer.MAX_VALUE;
      timer.after(backoff.millisAfter(retried.countPause(), limit), () -> send(call));
    }
  }

  private void succeed(ClientCall<?> call, ClientResponse response) {
    if (call instanceof WatchCall<?> waiting && waiting.goesOnAfter(response)) {
      send(call);
      return;
    }
    if (call instanceof CommandCall<?> command) {
      lastWrite.onCompleted(response.term(), response.index());
      command.history = sender.guard().expected().history();
      sweepsSinceResult = 0;
      session.onResult(command);
    }
    end(call, ClientCall::succeed, response);
  }

  private void end(ClientCall<?> call, Runnable completion) {
    end(call, (ended, action) -> action.run(), completion);
  }

  /** Ends a call. If the codec of the application throws, the future fails with its exception. */
  private <T> void end(ClientCall<?> call, BiConsumer<ClientCall<?>, T> completion, T outcome) {
    if (!open.remove(call)) {
      return;
    }
    call.first = null;
    call.second = null;
    try {
      NetworkThread.clearInterrupt();
      call.onEnded();
      parked.onAbandoned(call);
      if (call instanceof CommandCall<?> command) {
        session.end(command);
      }
      completion.accept(call, outcome);
    } catch (Throwable e) {
      call.future.failSurely(e);
    }
    if (call instanceof CommandCall<?> && !timer.isClosed()) {
      session.sendWaiting();
    }
    if (hedging != null
        && call instanceof QueryCall<?> query
        && query.future.isCompletedExceptionally()
        && query.mayMissOwnWrite()) {
      checkLastWrite(System.nanoTime());
    }
  }

  /** Asks all servers whether the write is lost, because queries would wait for it for ever. */
  private void checkLastWrite(long now) {
    if (timer.isClosed() || now - checkWriteAt < 0) {
      return;
    }
    checkWriteAt = now + CHECK_WRITE_NANOS;
    for (NodeAddress server : List.copyOf(sender.servers().all())) {
      sender.probe(server, now, status -> {
        if (status != null) {
          lastWrite.onStatus(status);
        }
      });
    }
  }

  /** Fails the open calls, because the client is closed. */
  void endAll() {
    open.select(call -> true).forEach(call -> end(call, () -> refuseClosed(call)));
  }

  private final class SessionOwner implements ClientSession.Owner<CommandCall<?>> {
    @Override
    public void open() {
      opener.open(session);
    }

    @Override
    public void send(CommandCall<?> call) {
      CallDispatcher.this.send(call);
    }

    @Override
    public long now() {
      return System.nanoTime();
    }

    @Override
    public void shed(CommandCall<?> call) {
      sheddingLog.onShed(now());
      end(
          call,
          () -> call.giveUp(
              "the cluster is overloaded, and would not apply it in the rest of its time"));
    }

    @Override
    public void giveUp(CommandCall<?> call) {
      end(call, () -> call.giveUp(sender.guard()));
    }
  }
}
