// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import io.quorate.NodeStoppedException;
import io.quorate.structures.request.Failures;
import io.quorate.text.SafeLogger;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The life of one listener of the replicated state, which ends only when it is closed. A listener
 * asks for news when its last call has returned, so a slow one causes no backlog.
 */
public abstract class ListenerLifecycle extends RegisteredListener {
  private static final SafeLogger LOG = SafeLogger.of(ListenerLifecycle.class);

  /** No token or version is negative. */
  static final long NOTHING_KNOWN = -1;

  private final Object subject;

  ListenerLifecycle(ListenerContext context, Object subject) {
    super(context);
    this.subject = subject;
  }

  /** Calls the user's code for an answer, on a thread for listeners. */
  abstract void take(SharedReads.Answer answer);

  abstract void onClosed();

  /** Returns whether the answers so far have covered the whole subject. */
  abstract boolean hasToldAll();

  @Override
  public final CompletableFuture<Void> whenReady() {
    scope.scheduler().expectWait(ready); // A future does not learn of a wait through allOf.
    return ready.copy();
  }

  @Override
  final void leave() {
    context.reads().withdraw(this);
    onClosed();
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
      scope.retryListener(subject, failure, this::proceed);
    }
    if (!ready.isDone() && Failures.unwrap(failure) instanceof NodeStoppedException stopped) {
      scope.scheduler().callbacks().execute(() -> ready.completeExceptionally(stopped));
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
