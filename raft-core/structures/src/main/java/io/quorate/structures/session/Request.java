// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.session;

import io.quorate.structures.request.Failures;
import io.quorate.structures.state.Result;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** A command or a read that is not sent yet, for a blocking method and its asynchronous twin. */
public record Request<T>(
    Session session, Supplier<CompletableFuture<Result>> sender, Function<Result, T> meaning) {

  /**
   * Sends the request. Even a refusal uses {@code Scope.newFuture}, so that a wait for a derived
   * stage runs no other task.
   */
  public CompletableFuture<T> async() {
    return session.isClosed() ? session.refuseClosed() : sender.get().thenApply(meaning);
  }

  /** Waits for the result, and decodes it on this thread, where a slow codec delays nobody else. */
  public T await() {
    session.requireMayBlock();
    return meaning.apply(Failures.join(sender.get()));
  }
}
