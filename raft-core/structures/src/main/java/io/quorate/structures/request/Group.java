// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.Applied;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The Raft group with the state, as a node of this process or a remote client reaches it. */
public interface Group {
  CompletableFuture<Applied<Result>> propose(Command command);

  /** Reads linearizably. */
  CompletableFuture<Result> read(Question question);

  /** Waits for a change, or until the timeout. Cancelling the future ends the wait. */
  CompletableFuture<Optional<Result>> watch(Question.Watch watch, Duration timeout);

  /** Watches for a caller that repeats the watch, so an outage may fail it before its timeout. */
  default CompletableFuture<Optional<Result>> standingWatch(
      Question.Watch watch, Duration timeout) {
    return watch(watch, timeout);
  }

  /** Begins a standing watch that takes none of a client's places for listeners and waiters. */
  default CompletableFuture<Optional<Result>> reservedWatch(
      Question.Watch watch, Duration timeout) {
    return standingWatch(watch, timeout);
  }

  /** Returns a future of the library that never completes, and that knows the library's threads. */
  CompletableFuture<?> neverCompleted();

  /** Returns how many listeners one process may have. */
  int maxListeners();

  void close();
}
