// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.worker;

import io.quorate.concurrent.Waits;
import io.quorate.text.LogQueue;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Workers on daemon threads, with the monotonic clock of the system. All workers with the same name
 * share their threads, so the number of threads does not grow with the number of groups.
 *
 * <p>All threads have the context class loader of the thread that has created this object. A thread
 * starts when it is needed, so it would otherwise inherit the loader of any caller.
 */
public final class ThreadWorkers implements Workers {
  static {
    // The thread of a user's own transport runs loops too.
    LogQueue.coverBorrowedThreads(WakeupBatch::isCurrent);
  }

  private final String prefix;
  private final Map<String, PoolSize> sizes;
  private final Map<String, WorkerPool> threads = new ConcurrentHashMap<>();
  private final TransportExecutor transportExecutor = new TransportExecutor();
  private final long origin = System.nanoTime();
  private final @Nullable ClassLoader contextLoader =
      Thread.currentThread().getContextClassLoader();

  /** Creates workers with one thread for each name. The names of threads start with the prefix. */
  public ThreadWorkers(String prefix) {
    this(prefix, Map.of());
  }

  /**
   * Creates workers for many groups.
   *
   * @param sizes number of threads by the name of the workers, if there are several
   */
  public ThreadWorkers(String prefix, Map<String, PoolSize> sizes) {
    this.prefix = prefix;
    this.sizes = sizes;
  }

  @Override
  public long nanoTime() {
    return System.nanoTime() - origin;
  }

  @Override
  public long clockMillis() {
    return System.currentTimeMillis();
  }

  @Override
  public <T> Worker<T> worker(String name) {
    return new QueuedWorker<>(pool(name), null);
  }

  @Override
  public <T> Worker<T> quickWorker(String name) {
    return new QueuedWorker<>(pool(name), transportExecutor);
  }

  @Override
  public boolean startsThreads() {
    return true;
  }

  private WorkerPool pool(String name) {
    return threads.computeIfAbsent(
        name,
        key -> new WorkerPool(prefix + "-" + key, sizeOf(key), this::nanoTime, contextLoader));
  }

  private PoolSize sizeOf(String name) {
    PoolSize size = sizes.getOrDefault(name, PoolSize.fixed(1));
    return name.equals("apply") || name.equals("digest")
        ? size.withStack(StackSize.OF_STATE_MACHINES)
        : size;
  }

  @Override
  public void carry(Runnable posts) {
    WakeupBatch.run(!WorkerThread.hasFurtherWork(), posts);
  }

  @Override
  public void borrow(Executor transportThread) {
    transportExecutor.lend(transportThread);
  }

  @Override
  public void await(CompletableFuture<?> future, long nanos) {
    try {
      Waits.await(future, nanos);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void runAside(Runnable task) {
    Thread thread = new Thread(task, prefix + "-aside");
    thread.setDaemon(true);
    thread.setContextClassLoader(contextLoader);
    thread.start();
  }
}
