// SPDX-License-Identifier: Apache-2.0
package io.quorate.client;

import java.util.concurrent.TimeUnit;

/**
 * Decides which commands of an overloaded client fail unsent. In a queue that grows, each command
 * gets its turn just before its deadline. Then all outcomes would be unknown, and the servers would
 * work only for callers that have given up.
 *
 * <p>No command fails on a forecast alone. The shedding begins only when a command that had to
 * queue has timed out, and spares the commands with longer timeouts. So a burst that fits into its
 * timeouts never starts it. Besides, a command that would come too late only waits, while earlier
 * ones keep the server busy. It still goes if their results come sooner than expected.
 *
 * <p>Each shed command prolongs the shedding, so it needs an end of its own: a new command that
 * succeeds quickly without queueing.
 *
 * <p>The forecast takes the faster of two results whose attempts did not overlap, because an
 * election or a pause delays only one of them.
 *
 * <p>A command that has not queued is shed only if the latency grows with the queue, because a
 * distant server is not overloaded. Shedding by the latency alone would fail commands that can
 * succeed, after an election or in a burst that just fits. Shedding only queued commands, by the
 * recent latency, would see a backlog too late, and use less than the promised share of the
 * capacity.
 */
final class LoadShedding {
  /** A command had to queue if it spent this part of its timeout before its last attempt. */
  private static final int QUEUED_PART = 10;

  /**
   * Largest factor by which the forecast exceeds a latency, because more commands are in flight.
   */
  private static final int MAX_GROWTH = 4;

  /** Latency that shows a backlog rather than a distance. */
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Number of commands in flight from which their latency tells the rate of the server. */
  private static final int MANY = 16;

  private static final int FEW = 4;

  /** Age of the last result from which no new command is shed, because the overload may be over. */
  private static final long RECENT_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  /** The latency of a result, and the number of commands in flight when its attempt began. */
  private static final class Sample {
    long nanos;
    int place = 1;

    long forecast(int newPlace) {
      return Math.min(MAX_GROWTH * nanos, nanos * newPlace / place);
    }
  }

  private final Sample last = new Sample();
  private final Sample before = new Sample();

  // Attempts are counted. A round ends with the first result of an attempt from within it.
  private long attempts;
  private long roundBegin;

  private int inFlight;
  private long resultAt;

  /** Longest timeout of the commands that may be shed, or 0. */
  private long missedTimeout;

  private long missedAt;

  /** Latency of the last result that had only few commands of this client ahead. */
  private long unqueuedNanos;

  private static long timeoutOf(ClientSession.Call call) {
    return call.deadline() - call.command().madeAt;
  }

  void onSent(RetriedCommand command, long now) {
    onReturned(command);
    command.sentAt = now;
    command.attempt = ++attempts;
    command.place = ++inFlight;
  }

  /** Notes that a command is not in flight. */
  void onReturned(RetriedCommand command) {
    inFlight -= command.place > 0 ? 1 : 0;
    command.place = 0;
  }

  void onResult(RetriedCommand command, long now) {
    if (command.place == 0) {
      return;
    }
    if (command.attempt > roundBegin) {
      roundBegin = attempts;
      trustLast();
    }
    last.nanos = now - command.sentAt;
    last.place = command.place;
    unqueuedNanos = command.place <= FEW ? last.nanos : unqueuedNanos;
    resultAt = now;
    if (!command.isUrgent
        && command.madeAt - missedAt > 0
        && command.sentAt - command.madeAt < missedTimeout / QUEUED_PART
        && last.nanos < missedTimeout / 2) {
      missedTimeout = 0;
    }
    onReturned(command);
  }

  /** Returns the time that the faster of the last two results took, or 0 before the second. */
  private long latency() {
    return Math.min(last.nanos, before.nanos);
  }

  /** Notes that the last latency was no exception, for example because the server is overloaded. */
  void trustLast() {
    before.nanos = last.nanos;
    before.place = last.place;
  }

  /** Notes that a command of the chain has reached its deadline. */
  void onTimeout(ClientSession.Call call, long now) {
    RetriedCommand command = call.command();
    long timeout = timeoutOf(call);
    if (command.attempt == 0 || hasQueued(call, command.sentAt)) {
      onMissed(timeout, now);
    }
  }

  private void onMissed(long timeout, long now) {
    if (now - missedAt > missedTimeout || isAtMost(missedTimeout, timeout)) {
      missedTimeout = timeout;
      missedAt = now;
    }
  }

  /** Equal timeouts differ by the time that their commands need to reach the session. */
  private static boolean isAtMost(long timeout, long other) {
    return timeout - other <= other / 16;
  }

  /**
   * Returns how many commands the server can apply before this one's deadline. There is a limit
   * only if the command has had to queue, and many commands of this client were slow together.
   */
  long resultsBefore(ClientSession.Call call, long now) {
    if (latency() < SLOW_NANOS || last.place < MANY || !hasQueued(call, now)) {
      return Long.MAX_VALUE;
    }
    return (call.deadline() - now) / nanosPerResult();
  }

  /**
   * Returns whether a command should wait, because those in flight will outlast its deadline. That
   * delays no later command if the backlog consists of this client's own ones.
   */
  boolean postpones(ClientSession.Call call, long now) {
    return inFlight >= MANY
        && hasQueued(call, now)
        && isOwnBacklog()
        && call.deadline() - now < inFlight * nanosPerResult();
  }

  /** Returns whether a short queue was quick, and its pace explains the latency of the long one. */
  private boolean isOwnBacklog() {
    return Math.max(last.nanos, before.nanos) >= SLOW_NANOS
        && growsWithQueue()
        && nanosPerResult() <= unqueuedNanos;
  }

  /** Returns whether many commands were slower than few, which is not so for a mere distance. */
  private boolean growsWithQueue() {
    return unqueuedNanos < Math.max(last.nanos, before.nanos) / 2;
  }

  private long nanosPerResult() {
    return Math.max(1, Math.min(last.forecast(1), before.forecast(1)));
  }

  private static boolean hasQueued(ClientSession.Call call, long until) {
    long madeAt = call.command().madeAt;
    return until - madeAt >= (call.deadline() - madeAt) / QUEUED_PART;
  }

  boolean isActive() {
    return missedTimeout > 0;
  }

  /**
   * Returns whether a command that is about to be sent must fail instead. Call it only to decide
   * that, because a true result also prolongs the shedding.
   */
  boolean sheds(ClientSession.Call call, long now) {
    if (now - missedAt > missedTimeout) {
      missedTimeout = 0;
    }
    RetriedCommand command = call.command();
    long timeout = timeoutOf(call);
    if (command.isUrgent || command.retries.isUnknown() || !isAtMost(timeout, missedTimeout)) {
      return false;
    }
    long forecast = Math.min(last.forecast(inFlight + 1), before.forecast(inFlight + 1));
    if (hasQueued(call, now)) {
      // The latency may be due to other callers. New commands find out whether it has fallen.
      forecast = Math.max(forecast, latency());
    } else if (inFlight == 0 || now - resultAt >= RECENT_NANOS || !growsWithQueue()) {
      return false;
    }
    if (isOwnBacklog()) {
      // Postponed commands have let the queue run short, so its latency says too little.
      forecast = Math.max(forecast, inFlight * nanosPerResult());
    }
    long margin = Math.min(MAX_GROWTH * forecast, timeout / 4);
    if (call.deadline() - now >= forecast + margin) {
      return false;
    }
    onMissed(timeout, now);
    return true;
  }
}
