// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import io.quorate.NodeStoppedException;
import io.quorate.structures.ConnectionState;
import io.quorate.structures.Subscription;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Scheduler;
import io.quorate.structures.request.Scope;
import io.quorate.structures.request.Ticker;
import io.quorate.structures.state.Question;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongBinaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of the {@link ConnectionState}, and the linearizable read that they share. An open
 * socket would prove nothing, because its server may be cut off. Nor would a renewal, because it
 * passes an overload that refuses reads. Without a listener, there is no timer and no read. Safe
 * for use by any thread.
 *
 * <p>A read confirms the time at which it was <i>sent</i>. The next one follows at the last tick
 * within a period, or earlier to join the renewals of the leases. The process is disconnected after
 * two periods.
 */
public final class ConnectionMonitor {
  private static final SafeLogger LOG = SafeLogger.of(ConnectionMonitor.class);

  /** A question that the servers of every release answer. */
  private static final Question PROBE = new Question.CounterValue("-");

  // Bounds of the period, which is a quarter of the lease.
  private static final long MIN_PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long MAX_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);
  private static final int TICKS_IN_PERIOD = 5;

  private final ListenerContext context;
  private final Scope scope;
  private final Scheduler scheduler;
  private final long periodNanos;
  private final LongBinaryOperator inStep;
  private final Set<Listener> listeners = new LinkedHashSet<>();

  /** The present state, or null until the first read has had its time. */
  private @Nullable ConnectionState state;

  private long confirmedAt;
  private long nextTickAt;
  private boolean isTicking;
  private volatile boolean hasNodeStopped;

  /** The last read. Only the timer uses this field. */
  private CompletableFuture<?> read = CompletableFuture.completedFuture(null);

  /**
   * Creates a monitor without listeners.
   *
   * @param inStep takes the time of a read and the period, and returns the time from which that
   *     period counts
   */
  public ConnectionMonitor(ListenerContext context, Duration lease, LongBinaryOperator inStep) {
    this.inStep = inStep;
    this.context = context;
    this.scope = context.scope();
    this.scheduler = scope.scheduler();
    this.periodNanos = Math.max(MIN_PERIOD_NANOS, Math.min(lease.toNanos() / 4, MAX_PERIOD_NANOS));
  }

  public Subscription add(Consumer<ConnectionState> consumer) {
    return new Listener(consumer).start();
  }

  private synchronized void join(Listener listener) {
    if (listener.isClosed()) {
      return;
    }
    listeners.add(listener);
    if (!isTicking) {
      state = null;
      confirmedAt = scheduler.nanos() - periodNanos;
      scheduler.repeat(this::tick, 0, this::nextTickNanos);
      isTicking = true;
    }
    listener.wake();
  }

  /**
   * Returns the delay of the next tick, and sets {@link #isTicking} and {@link #nextTickAt}.
   * {@link Ticker#repeat} calls it before each {@link #tick}, which reads {@code nextTickAt}.
   */
  private synchronized long nextTickNanos() {
    // A stopped node never returns, and the timer's thread must be able to end.
    isTicking = !listeners.isEmpty() && !(hasNodeStopped && state == ConnectionState.DISCONNECTED);
    long now = scheduler.nanos();
    nextTickAt = scheduler.tickBy(readBy(), periodNanos / TICKS_IN_PERIOD);
    long untilReport = confirmedAt + 2 * periodNanos - now;
    long delay = Math.min(nextTickAt - now, untilReport > 0 ? untilReport : Long.MAX_VALUE);
    return isTicking ? delay : Ticker.STOP;
  }

  private long readBy() {
    return inStep.applyAsLong(confirmedAt, periodNanos) + periodNanos;
  }

  private void tick() {
    boolean isReadDue;
    synchronized (this) {
      long age = scheduler.nanos() - confirmedAt;
      if (age >= 2 * periodNanos) {
        publish(ConnectionState.DISCONNECTED);
      }
      isReadDue = nextTickAt - readBy() > 0;
    }
    if (isReadDue && read.isDone()) {
      long sentAt = scheduler.nanos();
      read = Failures.attempt(() -> scope.group().read(PROBE))
          .whenComplete((result, failure) -> onAnswer(sentAt, failure));
    }
  }

  private void onAnswer(long sentAt, @Nullable Throwable failure) {
    if (failure == null) {
      confirm(sentAt);
    } else if (Failures.unwrap(failure) instanceof NodeStoppedException) {
      hasNodeStopped = true;
    } else if (!scope.isClosing()) {
      scope.warn("The cluster does not confirm the connection", failure);
    }
  }

  private synchronized void confirm(long sentAt) {
    confirmedAt = sentAt - confirmedAt > 0 ? sentAt : confirmedAt;
    // An older answer would leave the next read too little time, and the state would flap.
    if (isTicking && scheduler.nanos() - sentAt < periodNanos) {
      publish(ConnectionState.CONNECTED);
    }
  }

  private void publish(ConnectionState present) {
    state = present;
    listeners.forEach(Listener::wake);
  }

  /** One listener. The lock of the {@code ConnectionMonitor} guards its fields. */
  private final class Listener extends RegisteredListener {
    private final Consumer<ConnectionState> consumer;
    private final Runnable task = this::tell;
    private @Nullable ConnectionState told;

    /** The first state that has differed from {@link #told}, even if it is over, or null. */
    private @Nullable ConnectionState untold;

    private boolean isRunning;

    Listener(Consumer<ConnectionState> consumer) {
      super(ConnectionMonitor.this.context);
      this.consumer = consumer;
    }

    void wake() {
      if (untold == null && state != told) {
        untold = state;
      }
      if (untold != null && !isRunning) {
        isRunning = true;
        // The other listeners may all wait for the cluster, so this one gets its own thread.
        scheduler.leaseCallbacks().execute(task);
      }
    }

    private void tell() {
      try {
        ConnectionState news = takeNews();
        if (news != null) {
          call(news);
          ready.complete(null);
        }
      } finally {
        synchronized (ConnectionMonitor.this) {
          isRunning = false;
          if (!isClosed()) {
            wake();
          }
        }
      }
    }

    private @Nullable ConnectionState takeNews() {
      synchronized (ConnectionMonitor.this) {
        told = untold;
        untold = state == told ? null : state;
        return isClosed() ? null : told;
      }
    }

    private void call(ConnectionState news) {
      try {
        consumer.accept(news);
      } catch (Throwable e) {
        LOG.warn("A listener of the connection has failed, and stays registered", e);
      }
    }

    @Override
    public CompletableFuture<Void> whenReady() {
      return ready.copy();
    }

    @Override
    void proceed() {
      join(this);
    }

    @Override
    void leave() {
      synchronized (ConnectionMonitor.this) {
        listeners.remove(this);
      }
    }
  }
}
