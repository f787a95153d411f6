// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientRequest.OfServer;
import io.quorate.client.ClientResponse;
import io.quorate.client.ClientSession;
import io.quorate.client.RetryState.Next;
import io.quorate.session.SessionLimits;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.client.ClientTimer.Backoff;
import io.quorate.transport.netty.client.RequestFailedException.Delivery;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls of a client to one server after the other until each has an outcome. It carries
 * out what {@link ClientSession} and the {@code RetryState} of each call decide. Confined to the
 * event loop.
 */
final class CallDispatcher {
  /** Shortest time for which the client asks a further server for a lost result. */
  private static final long MIN_SEARCH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Longest time for which a server gets a request of an operator. */
  private static final long ADMIN_NANOS = TimeUnit.DAYS.toNanos(1);

  private static final int SWEEP_MILLIS = 50;

  private final RequestSender sender;
  private final ClientTimer timer;
  private final boolean retries;
  private final SessionOpener opener;
  private final ClientSession<CommandCall<?>> session =
      new ClientSession<>(SessionLimits.CLIENTS, new SessionOwner());

  /** Calls without an outcome. */
  private final Set<ClientCall<?>> open = new HashSet<>();

  private boolean isSweepPlanned;

  CallDispatcher(RequestSender sender, ClientTimer timer, boolean retries) {
    this.sender = sender;
    this.timer = timer;
    this.retries = retries;
    this.opener = new SessionOpener(sender, timer);
  }

  /** Fails a call of a closed client. Any thread may do that with a call that has not begun. */
  static void refuseClosed(ClientCall<?> call) {
    call.giveUp("the client is closed");
  }

  void begin(ClientCall<?> call) {
    if (timer.isClosed()) {
      refuseClosed(call);
      return;
    }
    open.add(call);
    planSweep();
    if (call instanceof CommandCall<?> command) {
      session.add(command);
    } else {
      send(call);
    }
  }

  private void planSweep() {
    if (!isSweepPlanned && !open.isEmpty()) {
      isSweepPlanned = true;
      timer.after(SWEEP_MILLIS, this::endOverdue);
    }
  }

  /** Ends the calls whose deadline has passed, wherever they wait. */
  private void endOverdue() {
    isSweepPlanned = false;
    List.copyOf(open).stream().filter(ClientCall::isOver).forEach(call -> end(call, call::giveUp));
    planSweep();
  }

  private void send(ClientCall<?> call) {
    long now = System.nanoTime();
    if (!open.contains(call)) {
      return; // Its deadline has passed.
    }
    sender.askForMembersIfDue(now);
    long limit = call.deadline;
    if (call instanceof AdminCall<?>) {
      limit = now + ADMIN_NANOS;
    } else if (retries && !(call instanceof BackupCall)) {
      // A part of a backup is large. On a slow link, a second attempt would only delay the first.
      long attempt = RequestSender.ATTEMPT_NANOS << Math.min(call.attempts(), 2);
      limit = now + Math.min(call.deadline - now, attempt);
    }
    ClientRequest.Action action = call.action();
    NodeAddress server = action instanceof OfServer request
        ? sender.servers().addressOf(request.server(), call.attempts())
        : sender.servers().current();
    call.retries.onSent();
    sender.ask(server, action, call.fields(), limit, (response, failure) -> {
      if (response == null) {
        onNoAnswer(call, server, failure);
      } else {
        onAnswer(call, server, response);
      }
    });
  }

  private void onNoAnswer(ClientCall<?> call, NodeAddress server, @Nullable Throwable failure) {
    boolean maybeReceived = RequestFailedException.maybeReceived(failure);
    if (maybeReceived) {
      call.retries.onLost();
    } else {
      call.retries.onUndelivered();
    }
    call.repeatBecause(server, failure);
    if (failure instanceof RequestFailedException e && e.delivery == Delivery.TOO_LARGE) {
      end(call, () -> call.refuse(String.valueOf(e.getMessage())));
    } else {
      repeat(call, maybeReceived, Backoff.SHORT);
    }
  }

  private void onAnswer(ClientCall<?> call, NodeAddress server, ClientResponse response) {
    Next next = call.retries.onAnswer(response.outcome());
    switch (next) {
      case SUCCEED -> end(call, () -> call.succeed(response));
      case FAIL -> end(call, () -> call.fail(response));
      case FIND_RESULT -> {
        List<NodeAddress> others = new ArrayList<>(sender.servers().all());
        others.removeIf(other -> !retries || other.equals(server));
        findResult(call, others.iterator(), response);
      }
      case RETRY, BACK_OFF -> {
        call.repeatBecause(server, response);
        repeat(call, true, next == Next.RETRY ? Backoff.SHORT : Backoff.LONG);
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
    long time = Math.min((call.deadline - now) / 2, RequestSender.ATTEMPT_NANOS);
    if (!others.hasNext() || time < MIN_SEARCH_NANOS || !open.contains(call)) {
      end(call, () -> call.fail(lost));
      return;
    }
    sender.ask(others.next(), call.action(), now + time, (response, failure) -> {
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

  private void repeat(ClientCall<?> call, boolean wasReceived, Backoff backoff) {
    if (call.isOver() || (wasReceived && !retries)) {
      end(call, call::giveUp);
    } else {
      timer.after(backoff.millisAfter(call.attempts()), () -> send(call));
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
    if (call instanceof CommandCall<?> && !timer.isClosed()) {
      session.sendWaiting();
    }
  }

  /** Fails the open calls, because the client is closed. */
  void endAll() {
    List.copyOf(open).forEach(call -> end(call, () -> refuseClosed(call)));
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
    public void giveUp(CommandCall<?> call) {
      end(call, call::giveUp);
    }
  }
}
