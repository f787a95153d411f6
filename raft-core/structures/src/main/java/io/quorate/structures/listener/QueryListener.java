// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.listener;

import io.quorate.structures.request.Poller;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A chain of watches that tells a listener the present answer to a question, and each later one.
 */
public final class QueryListener extends ListenerLifecycle {
  /** Such an answer takes less memory than its watch did. */
  private static final int SMALL_BYTES = 512;

  private final Question question;
  private final Consumer<Result> listener;
  private volatile long known = NOTHING_KNOWN;
  private volatile @Nullable CompletableFuture<?> watch;

  public QueryListener(ListenerContext context, Question question, Consumer<Result> listener) {
    super(context, question);
    this.question = question;
    this.listener = listener;
  }

  @Override
  void proceed() {
    if (isClosed()) {
      return;
    }
    CompletableFuture<Optional<Result>> change =
        context.watches().watch(new Question.Watch(question, known), Poller.LONG_WAIT);
    watch = change;
    if (isClosed()) {
      change.cancel(false);
    }
    CompletableFuture<?> _ = change
        .thenAccept(answer -> {
          watch = null;
          if (answer.isEmpty()) {
            proceed();
          } else {
            onChange(SharedReads.Answer.to(question, answer.get()));
          }
        })
        .whenComplete((done, failure) -> {
          if (failure != null) {
            onFailure(failure);
          }
        });
  }

  private void onChange(SharedReads.Answer answer) {
    if (answer.bytes() <= SMALL_BYTES) {
      scope.scheduler().callbacks().execute(callFor(answer));
    } else if (context.reads().hasRoom()) {
      context.reads().deliver(answer, List.of(callFor(answer)));
    } else {
      context.reads().ask(question, this);
    }
  }

  @Override
  void take(SharedReads.Answer answer) {
    known = answer.result().number();
    call(listener, answer.result());
  }

  @Override
  void onClosed() {
    CompletableFuture<?> open = watch;
    if (open != null) {
      open.cancel(false);
    }
  }

  @Override
  boolean hasToldAll() {
    return true;
  }
}
