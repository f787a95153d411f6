// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import io.quorate.structures.LimitExceededException;
import io.quorate.structures.Subscription;
import io.quorate.structures.request.Failures;
import io.quorate.structures.request.Scope;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** A listener of any kind, which has one of the places of its session until either is closed. */
public abstract class RegisteredListener implements Subscription, Scope.Activity {
  final ListenerContext context;
  final Scope scope;
  final CompletableFuture<Void> ready;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  RegisteredListener(ListenerContext context) {
    this.context = context;
    this.scope = context.scope();
    this.ready = scope.newWait();
  }

  /** Asks for the first or the next news. */
  abstract void proceed();

  /** Stops the news. Called once, possibly before {@link #proceed}. */
  abstract void leave();

  public final Subscription start() {
    if (!context.places().tryAcquire()) {
      throw new LimitExceededException("the limit of " + scope.group().maxListeners()
          + " listeners of these Structures is reached");
    }
    if (!scope.register(this)) {
      close();
      throw Failures.closed();
    }
    proceed();
    return this;
  }

  @Override
  public final void close() {
    if (!isClosed.getAndSet(true)) {
      context.places().release();
      scope.unregister(this);
      leave();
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
}
