// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * The threads and the clock of a server. Production uses real threads and the real clock, tests use
 * one thread and virtual time. The runtime itself reads no clock, and starts a thread only for a
 * {@link LargeStack}.
 */
public interface Workers {
  /** Time after which a worker should give its thread to another one that waits. */
  long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** Returns the time in nanoseconds since some origin. It is at least 0 and never goes back. */
  long nanoTime();

  /**
   * Returns a time within the next 5 ms, for tasks that can wait. All groups get the same times, so
   * a thread wakes once for all of them.
   */
  default long nextTick() {
    long tick = TimeUnit.MILLISECONDS.toNanos(5);
    return (nanoTime() / tick + 1) * tick;
  }

  /** Returns the wall clock of this server in milliseconds since 1970. It may be wrong or jump. */
  long clockMillis();

  /**
   * Creates a worker. Until it is started, it only queues tasks. So all queues can exist before the
   * parts that post tasks to them.
   *
   * @param name the kind of worker. In {@link ThreadWorkers}, it selects the pool of threads and
   *     their stack size. The pool sizes in {@code RaftServer} and the faults of the simulation
   *     also refer to these names.
   */
  <T> Worker<T> worker(String name);

  /**
   * Creates a worker whose handler never blocks and calls no code of the application. Any thread of
   * the library or the transport may run it.
   */
  default <T> Worker<T> quickWorker(String name) {
    return worker(name);
  }

  /**
   * Runs an action that posts tasks, and carries them as far as this thread safely can. Unless it
   * has other work, the thread runs the quick workers among the receivers itself. Other threads
   * wake only afterwards, so each finds all its tasks.
   *
   * <p>Only threads of the library and the transport may call this method, and only if they hold no
   * lock. The action must not block.
   */
  default void carry(Runnable posts) {
    posts.run();
  }

  /** Returns whether the first worker of a name starts a thread, which the system can refuse. */
  default boolean startsThreads() {
    return false;
  }

  /** Lets the quick workers run on the thread of the transport, which sends their messages. */
  default void borrow(Executor transportThread) {}

  /**
   * Waits until the future has completed or this time has passed. An implementation without threads
   * does not wait.
   */
  void await(CompletableFuture<?> future, long nanos);

  /**
   * Runs a task outside of all workers. The runtime uses this if a user's callback blocks the
   * worker that should do the work.
   */
  void runAside(Runnable task);

  /** A queue of tasks with one consumer. */
  interface Worker<T> {
    /**
     * Adds a task to the end of the queue. Never blocks. Safe for use by any thread.
     *
     * @return false if the worker has been closed and does not take the task
     */
    boolean post(T task);

    /**
     * Adds a task that can wait. The worker handles it together with later tasks, or at this time
     * at the latest. Otherwise like {@link #post}.
     */
    default boolean postLazily(T task, long latest) {
      return post(task);
    }

    /**
     * Returns whether the handler should give its thread back, because it has run for
     * {@link #TURN_NANOS} and another worker waits. It then keeps the rest of its work, and returns
     * the present time as its deadline. Only the handler may ask, and the answer stays true until
     * it returns.
     */
    default boolean isTurnOver() {
      return false;
    }

    /**
     * Returns the total time for which this worker has waited for a thread while the turns of
     * others ended. It stands still while all threads hang. Safe for use by any thread.
     */
    default long waitedNanos() {
      return 0;
    }

    /**
     * Starts to handle tasks. Called once.
     *
     * @param onFailure replaces the handler after the handler has thrown
     */
    void start(Handler<T> handler, FailureHandler<T> onFailure);

    /**
     * Closes the queue and waits until the worker has handled the queued tasks. Waits no longer
     * than the limit, and not at all if the worker itself calls this method.
     *
     * @return whether the worker has ended
     */
    boolean close(Duration limit);

    /**
     * Runs an action after the worker has ended. If it has not ended yet, the worker runs the
     * action at its end. Called after {@link #close}.
     */
    void whenEnded(Runnable action);
  }

  /** Handles the tasks of one worker. One thread calls it at a time. */
  @FunctionalInterface
  interface Handler<T> {
    /**
     * Handles all queued tasks. The list is empty if the worker calls only because a deadline has
     * passed.
     *
     * @return the deadline for the next call, even without a task, or Long.MAX_VALUE for none
     * @throws Exception if the server cannot continue
     */
    long handle(List<T> tasks) throws Exception;
  }

  /** Handles the tasks of a worker whose {@link Handler} has thrown. */
  @FunctionalInterface
  interface FailureHandler<T> {
    /**
     * Handles the batch in which the handler failed, and later every further batch. If this method
     * throws, for example because memory is exhausted, the worker calls it again a little later.
     */
    void onFailure(Throwable failure, List<T> tasks);
  }
}
