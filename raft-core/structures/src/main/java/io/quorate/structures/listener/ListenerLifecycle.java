// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import io.quorate.NodeStoppedException;
import io.quorate.structures.LimitExceededException;
import io.quorate.structures.Subscription;
import io.quorate.structures.request.Failures;
import io.quorate.structures.session.Session;
import io.quorate.text.SafeLogger;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The life of one listener, which ends only when it is closed. A listener asks for news when its
 * last call has returned, so a slow one causes no backlog.
 */
public abstract class ListenerLifecycle implements Subscription, Session.Activity {
  private static final SafeLogger LOG = SafeLogger.of(ListenerLifecycle.class);

  /** No token or version is negative. */
  static final long NOTHING_KNOWN = -1;

  final Session session;
  private final Object subject;
  private final CompletableFuture<Void> ready;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  ListenerLifecycle(Session session, Object subject) {
    this.session = session;
    this.subject = subject;
    this.ready = session.newWait();
  }

  /** Asks for the first or the next news. */
  abstract void proceed();

  /** Calls the user's code for an answer, on a thread for listeners. */
  abstract void take(SharedReads.Answer answer);

  abstract void onClosed();

  /** Returns whether the answers so far have covered the whole subject. */
  abstract boolean hasToldAll();

  @Override
  public final CompletableFuture<Void> whenReady() {
    session.scheduler().expectWait(ready); // A future does not learn of a wait through allOf.
    return ready.copy();
  }

  public final Subscription start() {
    if (!session.listenerPlaces().tryAcquire()) {
      throw new LimitExceededException("the limit of " + session.group().maxListeners()
          + " listeners of these Structures is reached");
    }
    if (!session.register(this)) {
      close();
      throw Failures.closed();
    }
    proceed();
    return this;
  }

  @Override
  public final void close() {
    if (!isClosed.getAndSet(true)) {
      session.listenerPlaces().release();
      session.unregister(this);
      session.reads().withdraw(this);
      onClosed();
      if (!ready.isDone()) {
        ready.completeExceptionally(new IllegalStateException("the listener is closed"));
      }
    }
  }

  @Override
  public final CompletableFuture<?> stop() {
    close();
    return CompletableFuture.completedFuture(null);
  }

  public final boolean isClosed() {
    return isClosed.get();
  }

  final Runnable callFor(SharedReads.Answer answer) {
    return () -> {
      try {
        take(answer);
        if (hasToldAll() && !isClosed()) {
          ready.complete(null);
        }
        proceed();
      } catch (RuntimeException | OutOfMemoryError e) {
        onFailure(e);
      }
    };
  }

  final void onFailure(Throwable failure) {
    if (!isClosed()) {
      session.retryListener(subject, failure, this::proceed);
    }
    if (!ready.isDone() && Failures.unwrap(failure) instanceof NodeStoppedException stopped) {
      session.scheduler().callbacks().execute(() -> ready.completeExceptionally(stopped));
    }
  }

  public final <T> void call(Consumer<T> listener, T news) {
    try {
      if (!isClosed()) {
        listener.accept(news);
      }
    } catch (Throwable e) {
      LOG.warn("The listener of {} has failed, and stays registered", subject, e);
    }
  }
}
