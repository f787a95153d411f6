// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.threads;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Threads for work that must not block an event loop. A pool that has been used keeps a thread
 * until it is shut down, because a process at its limit of threads could not start one.
 */
public final class Threads {
  private static final int MAX_WAITING_EVENTS = 1000;
  private static final long IDLE_SECONDS = 10;

  private Threads() {}

  /**
   * Creates daemon threads with the context class loader of the thread that has created the
   * factory. A thread starts when it is needed, so it would otherwise inherit that of any caller.
   */
  public static class Factory extends DefaultThreadFactory {
    private final @Nullable ClassLoader contextLoader =
        Thread.currentThread().getContextClassLoader();

    public Factory(String name) {
      super(name, true);
    }

    @Override
    public Thread newThread(Runnable work) {
      Thread thread = super.newThread(work);
      thread.setContextClassLoader(contextLoader);
      return thread;
    }
  }

  /** Returns threads that resolve host names. Each link resolves only one name at a time. */
  public static ThreadPoolExecutor resolver(String name) {
    return new ThreadPoolExecutor(
        1,
        Integer.MAX_VALUE,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new SynchronousQueue<>(),
        new Factory(name + "-resolver"));
  }

  /**
   * Returns two threads for TLS, so that handshakes continue while the disk with the certificates
   * hangs.
   */
  public static ScheduledExecutorService tls(String name) {
    return new ScheduledThreadPoolExecutor(2, new Factory(name + "-tls"));
  }

  /** Returns the thread that calls the listener. It rejects calls if too many wait. */
  public static ExecutorService listener(String name) {
    ThreadPoolExecutor executor = new ThreadPoolExecutor(
        1,
        1,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(MAX_WAITING_EVENTS),
        new Factory(name + "-events"));
    executor.prestartCoreThread();
    return executor;
  }
}
