// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.channel.EventLoop;
import io.quorate.concurrent.MemoryRetry;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Passes items from any thread to an event loop, in order. While the loop is busy, items collect.
 * Then the loop wakes up once, takes them together, and flushes once.
 *
 * <p>The number of items is not limited here. The threads that add them must limit it.
 *
 * @param <T> type of the items
 */
public final class EventLoopQueue<T> {
  /** Largest number of items that the loop takes before it serves its sockets again. */
  private static final int MAX_AT_ONCE = 1024;

  private final Consumer<T> taker;
  private final Runnable afterBurst;
  private final Consumer<T> leftover;
  private final Queue<T> waiting = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean scheduled = new AtomicBoolean();

  /** Waits for memory if it must, because other threads rely on the flag. */
  private final Runnable wakeLoop;

  /**
   * Creates an empty object.
   *
   * @param taker handles each item on the loop
   * @param afterBurst runs on the loop after several items were taken together
   * @param leftover handles items that the loop cannot take because it was shut down. Runs in the
   *     thread that adds them.
   */
  public EventLoopQueue(
      EventLoop loop, Consumer<T> taker, Runnable afterBurst, Consumer<T> leftover) {
    Runnable takeAll = this::takeAll;
    this.wakeLoop = MemoryRetry.runnable(() -> loop.execute(takeAll));
    this.taker = taker;
    this.afterBurst = afterBurst;
    this.leftover = leftover;
  }

  public void add(T item) {
    waiting.add(item);
    schedule();
  }

  private void schedule() {
    if (scheduled.compareAndSet(false, true)) {
      try {
        wakeLoop.run();
      } catch (RejectedExecutionException _) {
        // Reset the flag before the queue is emptied. Items that were added before the reset are
        // handled here. After the reset, each thread handles its own item.
        scheduled.set(false);
        drain(leftover, Integer.MAX_VALUE);
      }
    }
  }

  private void takeAll() {
    scheduled.set(false);
    try {
      drain(taker, MAX_AT_ONCE);
    } finally {
      // Also after a failure, because the other items must not wait until the next one is added.
      try {
        afterBurst.run();
      } finally {
        if (!waiting.isEmpty()) {
          schedule();
        }
      }
    }
  }

  private void drain(Consumer<T> target, int max) {
    for (int i = 0; i < max; i++) {
      T item = waiting.poll();
      if (item == null) {
        return;
      }
      target.accept(item);
    }
  }
}
