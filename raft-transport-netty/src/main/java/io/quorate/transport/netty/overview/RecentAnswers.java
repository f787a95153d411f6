// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.overview;

import io.quorate.client.ClientRequest;
import io.quorate.client.ClientResponse;
import io.quorate.concurrent.Waits;
import io.quorate.model.GroupId;
import io.quorate.spi.Unreachable;
import io.quorate.transport.netty.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a slow server from holding up repeated rounds. A question is under way at most once, and
 * may outlive its round. While its answer is late, a round gets the previous one. When it is
 * overdue, the server counts as silent. Used by one thread, on which it also calls the handlers.
 */
final class RecentAnswers implements OverviewRound.Servers {
  /** Time for which a round waits for fresh answers. */
  static final long TIMEOUT_MILLIS = 400;

  /** Age from which an open question is overdue. */
  static final long SILENT_MILLIS = 1_400;

  /** Age from which an answer is worthless, as after a pause of this process. */
  private static final long OUTDATED_MILLIS = 5_000;

  private record Question(NodeAddress server, GroupId group, ClientRequest.Action action) {}

  private record Answer(@Nullable ClientResponse response, Unreachable why, long time) {}

  private record Waiter(
      Exchange exchange, long until, BiConsumer<@Nullable ClientResponse, Unreachable> handler) {}

  private static final class Exchange {
    @Nullable
    Answer answer;

    boolean isOpen;
    long askedAt;
  }

  private final OverviewRound.Servers servers;
  private final LongSupplier millis;
  private final Map<Question, Exchange> exchanges = new HashMap<>();
  private final BlockingQueue<Runnable> arrivals = new LinkedBlockingQueue<>();
  private final List<Waiter> waiters = new ArrayList<>();
  private long begunAt;

  /** Takes servers that any thread may ask, and a monotonic clock. */
  RecentAnswers(OverviewRound.Servers servers, LongSupplier millis) {
    this.servers = servers;
    this.millis = millis;
  }

  void beginRound() {
    takeArrivals();
    waiters.clear();
    begunAt = millis.getAsLong();
    exchanges
        .values()
        .removeIf(old ->
            !old.isOpen && old.answer != null && begunAt - old.answer.time > OUTDATED_MILLIS);
  }

  @Override
  public void ask(
      NodeAddress server,
      GroupId group,
      ClientRequest.Action action,
      BiConsumer<@Nullable ClientResponse, Unreachable> handler) {
    Exchange exchange =
        exchanges.computeIfAbsent(new Question(server, group, action), _ -> new Exchange());
    if (!exchange.isOpen) {
      exchange.isOpen = true;
      exchange.askedAt = millis.getAsLong();
      servers.ask(server, group, action, (response, why) -> {
        Answer answer = new Answer(response, why, millis.getAsLong());
        arrivals.add(() -> {
          exchange.isOpen = false;
          exchange.answer = answer;
        });
      });
    }
    long until = exchange.askedAt + SILENT_MILLIS;
    if (exchange.answer != null && exchange.answer.response == null) {
      until = begunAt;
    } else if (exchange.answer != null || action instanceof ClientRequest.ListGroupsOf) {
      until = Math.min(until, begunAt + TIMEOUT_MILLIS);
    }
    waiters.add(new Waiter(exchange, until, handler));
  }

  @Override
  public void beforeResult() {
    // This is not the event loop, and an interrupt must end the command.
  }

  /** Calls the handlers until they have completed a round. */
  <T> T await(CompletableFuture<T> round) throws InterruptedException {
    while (!round.isDone()) {
      if (!answerDue()) {
        long until = waiters.stream().mapToLong(Waiter::until).min().orElseThrow();
        Runnable arrival = arrivals.poll(until - millis.getAsLong(), TimeUnit.MILLISECONDS);
        if (arrival != null) {
          arrival.run();
        }
      }
    }
    return Waits.join(round);
  }

  /** Calls the handlers that need not wait any longer. Returns whether there were any. */
  boolean answerDue() {
    long now = millis.getAsLong();
    takeArrivals();
    Predicate<Waiter> isDue = waiter -> !waiter.exchange.isOpen || now >= waiter.until;
    List<Waiter> due = waiters.stream().filter(isDue).toList();
    waiters.removeIf(isDue);
    for (Waiter waiter : due) {
      Answer answer = waiter.exchange.answer;
      boolean isOverdue = waiter.exchange.isOpen && now - waiter.exchange.askedAt >= SILENT_MILLIS;
      if (answer == null || (isOverdue && answer.response != null)) {
        waiter.handler.accept(null, Unreachable.of("no answer in time"));
      } else {
        waiter.handler.accept(answer.response, answer.why);
      }
    }
    return !due.isEmpty();
  }

  private void takeArrivals() {
    while (!arrivals.isEmpty()) {
      arrivals.remove().run();
    }
  }
}
