// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SelectStrategyFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.quorate.text.SafeLogger;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Event loops that outlast an {@link Error}, and read their sockets after a few tasks.
 *
 * <p>Netty ends a loop for ever if an {@link Error} escapes from it, as when the heap is full. The
 * server would then run without a network. So these loops continue.
 */
final class EventLoops {
  private static final SafeLogger LOG = SafeLogger.of(EventLoops.class);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Netty would run tasks that follow each other for a second before it reads a socket. */
  private static final int TASKS_AT_ONCE = 16;

  static {
    LockSupport.parkNanos(0); // The JVM needs memory to link the first call.
  }

  private EventLoops() {}

  /** Returns a group with a single loop. */
  static EventLoopGroup single(
      Sockets sockets, ThreadFactory threads, SelectStrategyFactory waiting) {
    IoHandlerFactory handlers = sockets == Sockets.EPOLL
        ? EpollIoHandler.newFactory(0, waiting)
        : NioIoHandler.newFactory(SelectorProvider.provider(), waiting);
    return new MultiThreadIoEventLoopGroup(1, threads, handlers) {
      @Override
      protected IoEventLoop newChild(
          Executor executor, IoHandlerFactory factory, Object... ignored) {
        return new SingleThreadIoEventLoop(this, executor, factory) {
          private int tasksLeft;

          @Override
          protected void run() {
            Throwable failure = null;
            while (true) {
              try {
                pauseAfter(failure);
                super.run();
                return;
              } catch (Throwable e) {
                failure = e;
              }
            }
          }

          @Override
          protected boolean runAllTasks(long timeoutNanos) {
            // One further task sends the messages of the waiting ones. With more, a stream of new
            // commands would keep the acknowledgements of the earlier ones waiting.
            tasksLeft = Math.min(TASKS_AT_ONCE, Math.max(1, pendingTasks()) + 1);
            return super.runAllTasks(timeoutNanos);
          }

          @Override
          protected @Nullable Runnable pollTask() {
            return tasksLeft-- > 0 ? super.pollTask() : null;
          }
        };
      }
    };
  }

  /** Is called inside the try block, because even a call can need memory the first time. */
  private static void pauseAfter(@Nullable Throwable failure) {
    if (failure == null) {
      return;
    }
    try {
      LOG.error("the network thread failed between two tasks, and continues", failure);
    } catch (Throwable _) {
      // There is no memory for the message.
    }
    Thread.interrupted();
    LockSupport.parkNanos(PAUSE_NANOS);
  }
}
