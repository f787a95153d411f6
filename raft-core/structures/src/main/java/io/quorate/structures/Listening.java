// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.text.PrintableLogger;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A chain of watches that tells a listener the present answer, and then each later one. The next
 * watch begins when the listener has returned, so a slow listener causes no backlog.
 */
final class Listening implements Subscription, Session.Activity {
  private static final PrintableLogger LOG = PrintableLogger.of(Listening.class);
  private static final Duration WATCH_TIME = Duration.ofSeconds(30);

  /** No token or version is negative. */
  private static final long NOTHING_KNOWN = -1;

  private final Session session;
  private final Question question;
  private final Consumer<Result> listener;

  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile @Nullable CompletableFuture<?> watch;

  private Listening(Session session, Question question, Consumer<Result> listener) {
    this.session = session;
    this.question = question;
    this.listener = listener;
  }

  static Subscription start(Session session, Question question, Consumer<Result> listener) {
    if (!session.listenerPlaces().tryAcquire()) {
      throw new LimitExceededException("the limit of " + session.group().maxListeners()
          + " listeners of these Structures is reached");
    }
    Listening listening = new Listening(session, question, listener);
    if (!session.register(listening)) {
      listening.close();
      throw Failures.closed();
    }
    listening.awaitChange(NOTHING_KNOWN);
    return listening;
  }

  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    session.listenerPlaces().release();
    session.unregister(this);
    CompletableFuture<?> open = watch;
    if (open != null) {
      open.cancel(false);
    }
  }

  @Override
  public CompletableFuture<?> stop() {
    close();
    return CompletableFuture.completedFuture(null);
  }

  private void awaitChange(long known) {
    if (isClosed.get()) {
      return;
    }
    CompletableFuture<Optional<Result>> change =
        session.listeners().watch(new Question.Watch(question, known), WATCH_TIME);
    watch = change;
    if (isClosed.get()) {
      change.cancel(false);
    }
    CompletableFuture<?> unused = change.whenComplete((answer, failure) -> {
      if (failure != null) {
        failed(known, failure);
      } else if (answer.isEmpty()) {
        awaitChange(known);
      } else {
        session.scheduler().callbacks().execute(() -> tell(answer.get()));
      }
    });
  }

  private void failed(long known, Throwable failure) {
    if (isClosed.get()) {
      return;
    }
    if (Failures.isTransient(failure)) {
      session.warn("A listener cannot watch " + question, failure);
      session.retryLater(() -> awaitChange(known));
    } else {
      LOG.warn(
          "The listener of {} has ended: {}", question, Failures.unwrap(failure).toString());
      close();
    }
  }

  private void tell(Result answer) {
    try {
      if (!isClosed.get()) {
        listener.accept(answer);
      }
    } catch (Throwable e) {
      LOG.warn("The listener of {} has failed, and stays registered", question, e);
    } finally {
      awaitChange(answer.number());
    }
  }
}
