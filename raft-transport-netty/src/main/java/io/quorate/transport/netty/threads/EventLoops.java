// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SelectStrategyFactory;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.SingleThreadEventExecutor;
import io.quorate.text.SafeLogger;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Event loops for both lines of Netty, which create them in different ways. Each line has a class
 * of its own, so the JVM never looks for the classes of the other line.
 *
 * <p>Netty ends a loop for ever if an {@link Error} escapes from it, as when the heap is full. The
 * server would then run without a network. So these loops continue.
 */
public final class EventLoops {
  public static final boolean IS_NETTY_4_2 = exists("io.netty.channel.IoHandler");

  private static final SafeLogger LOG = SafeLogger.of(EventLoops.class);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  static {
    LockSupport.parkNanos(0); // The JVM needs memory to link the first call.
  }

  private EventLoops() {}

  /** Returns a group with a single loop. */
  static EventLoopGroup single(
      Sockets sockets, ThreadFactory threads, SelectStrategyFactory waiting) {
    return IS_NETTY_4_2
        ? Netty42.single(sockets, threads, waiting)
        : Netty41.single(sockets, threads, waiting);
  }

  /** Returns whether the application has this class. */
  static boolean exists(String className) {
    try {
      Class.forName(className, false, EventLoops.class.getClassLoader());
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    } catch (LinkageError e) {
      return true; // It needs a class that is missing.
    }
  }

  /** Is called inside the try block, because even a call can need memory the first time. */
  private static void pauseAfter(@Nullable Throwable failure) {
    if (failure == null) {
      return;
    }
    try {
      LOG.error(
          "the network thread failed between two tasks, and continues",
          failure instanceof InvocationTargetException call ? call.getTargetException() : failure);
    } catch (Throwable e) {
      // There is no memory for the message.
    }
    Thread.interrupted();
    LockSupport.parkNanos(PAUSE_NANOS);
  }

  private static final class Netty42 {
    /** This line would run tasks that follow each other for a second before it reads a socket. */
    private static final int TASKS_AT_ONCE = 16;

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
  }

  @SuppressWarnings("deprecation") // Netty 4.2 deprecates the only groups that 4.1 has.
  private static final class Netty41 {
    static EventLoopGroup single(
        Sockets sockets, ThreadFactory threads, SelectStrategyFactory waiting) {
      // With a conditional expression, javac 25 would name the common superclass of both groups,
      // which only Netty 4.2 has.
      EventLoopGroup group;
      if (sockets == Sockets.EPOLL) {
        group = new io.netty.channel.epoll.EpollEventLoopGroup(1, threads, waiting);
      } else {
        group = new io.netty.channel.nio.NioEventLoopGroup(
            1, threads, SelectorProvider.provider(), waiting);
      }
      keepRunning(group.next());
      return group;
    }

    /**
     * Lets the first task of the loop run the loop, until the loop is shut down. The loops of this
     * line cannot be subclassed, so only such a task can catch what escapes from them.
     */
    private static void keepRunning(EventLoop loop) {
      Method run;
      try {
        run = SingleThreadEventExecutor.class.getDeclaredMethod("run");
        run.setAccessible(true);
      } catch (NoSuchMethodException | RuntimeException e) {
        LOG.warn("an Error will end the network thread: {}", e.toString());
        return;
      }
      loop.execute(() -> {
        Throwable failure = null;
        while (true) {
          try {
            pauseAfter(failure);
            run.invoke(loop);
            return;
          } catch (Throwable e) {
            failure = e;
          }
        }
      });
    }
  }
}
