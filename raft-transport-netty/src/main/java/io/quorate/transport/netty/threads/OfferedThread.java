// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.channel.EventLoop;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The event loop as the transport offers it to its receiver. The receiver's tasks usually send
 * messages, so a flush waits for a task that is already queued. The messages of both then share one
 * system call and one TLS record, and wake the other server once.
 *
 * <p>A flush never waits for a timer, and is not postponed twice in a row. The loop may read its
 * sockets before it comes to the task.
 */
public final class OfferedThread implements Executor {
  private final EventLoop loop;
  private final Runnable requestFlush;

  /** Number of queued tasks. It may be too low for a moment, but is never too high. */
  private final AtomicInteger queued = new AtomicInteger();

  /** Confined to the event loop. */
  private boolean isFlushOwed;

  /**
   * Creates an executor without tasks.
   *
   * @param requestFlush queues a flush behind the messages of the task for which one has waited
   */
  public OfferedThread(EventLoop loop, Runnable requestFlush) {
    this.loop = loop;
    this.requestFlush = requestFlush;
  }

  @Override
  public void execute(Runnable task) {
    loop.execute(() -> run(task));
    queued.incrementAndGet(); // Only now, because no flush may wait for a refused task.
  }

  private void run(Runnable task) {
    queued.decrementAndGet();
    try {
      task.run();
    } finally {
      if (isFlushOwed) {
        requestFlush.run();
      }
    }
  }

  /** Returns whether the caller may skip its flush, because a queued task will request another. */
  public boolean postponesFlush() {
    isFlushOwed = !isFlushOwed && queued.get() > 0;
    return isFlushOwed;
  }
}
