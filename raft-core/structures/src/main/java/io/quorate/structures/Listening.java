// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.List;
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
  private static final SafeLogger LOG = SafeLogger.of(Listening.class);
  private static final Duration WATCH_TIME = Duration.ofSeconds(30);

  /** No token or version is negative. */
  static final long NOTHING_KNOWN = -1;

  /** What a listener follows. One thread at a time uses it. */
  interface Topic {
    /** Returns the watch for the next news. */
    Question.Watch next();

    /** Notes the answer to that watch, and returns the calls of the listener. */
    List<Runnable> take(Result answer);
  }

  /** The answer to one question. */
  private static final class Answer implements Topic {
    private final Consumer<Result> listener;
    private Question.Watch next;

    Answer(Question question, Consumer<Result> listener) {
      this.listener = listener;
      this.next = new Question.Watch(question, NOTHING_KNOWN);
    }

    @Override
    public Question.Watch next() {
      return next;
    }

    @Override
    public List<Runnable> take(Result answer) {
      next = new Question.Watch(next.question(), answer.number());
      return List.of(() -> listener.accept(answer));
    }
  }

  private final Session session;
  private final Topic topic;

  private final AtomicBoolean isClosed = new AtomicBoolean();
  private volatile @Nullable CompletableFuture<?> watch;

  private Listening(Session session, Topic topic) {
    this.session = session;
    this.topic = topic;
  }

  static Subscription start(Session session, Question question, Consumer<Result> listener) {
    return start(session, new Answer(question, listener));
  }

  static Subscription start(Session session, Topic topic) {
    if (!session.listenerPlaces().tryAcquire()) {
      throw new LimitExceededException("the limit of " + session.group().maxListeners()
          + " listeners of these Structures is reached");
    }
    Listening listening = new Listening(session, topic);
    if (!session.register(listening)) {
      listening.close();
      throw Failures.closed();
    }
    listening.awaitChange();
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

  private void awaitChange() {
    if (isClosed.get()) {
      return;
    }
    CompletableFuture<Optional<Result>> change =
        session.listeners().watch(topic.next(), WATCH_TIME);
    watch = change;
    if (isClosed.get()) {
      change.cancel(false);
    }
    CompletableFuture<?> unused = change.whenComplete((answer, failure) -> {
      if (failure != null) {
        failed(failure);
      } else if (answer.isEmpty()) {
        awaitChange();
      } else {
        session.scheduler().callbacks().execute(() -> tell(answer.get()));
      }
    });
  }

  private void failed(Throwable failure) {
    if (isClosed.get()) {
      return;
    }
    Question question = topic.next().question();
    if (Failures.isTransient(failure) || Failures.isFromOldServer(failure)) {
      session.warn("A listener cannot watch " + question, failure);
      session.retryLater(this::awaitChange);
    } else {
      LOG.warn(
          "The listener of {} has ended: {}", question, Failures.unwrap(failure).toString());
      close();
    }
  }

  private void tell(Result answer) {
    Question question = topic.next().question();
    try {
      for (Runnable call : topic.take(answer)) {
        call(call, question);
      }
    } finally {
      awaitChange();
    }
  }

  private void call(Runnable listener, Question question) {
    try {
      if (!isClosed.get()) {
        listener.run();
      }
    } catch (Throwable e) {
      LOG.warn("The listener of {} has failed, and stays registered", question, e);
    }
  }
}
