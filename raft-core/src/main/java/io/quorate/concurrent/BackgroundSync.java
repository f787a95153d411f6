// SPDX-License-Identifier: Apache-2.0
package io.quorate.concurrent;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The fsyncs between the steps of one large file. Each runs while the owner writes the next step,
 * so that the disk and the CPU work at the same time. Only one runs at a time, and only one thread
 * at a time may call the methods.
 *
 * <p>The owner must call {@link #await} before its own last fsync. The kernel reports a lost write
 * only once, so the last fsync can succeed although an earlier one has failed.
 */
public final class BackgroundSync implements AutoCloseable {
  /** An fsync, and what must follow it. */
  @FunctionalInterface
  public interface Sync {
    void run() throws IOException;
  }

  private final Executor executor;
  private CompletableFuture<Void> ended = CompletableFuture.completedFuture(null);
  private volatile @Nullable Throwable failure;

  public BackgroundSync(Executor executor) {
    this.executor = executor;
  }

  /** Runs a task on a thread that ends with it, which costs little beside an fsync of megabytes. */
  public static void onNewThread(Runnable task) {
    try {
      Thread thread = new Thread(task, "quorate-snapshot-sync");
      thread.setDaemon(true);
      thread.start();
    } catch (OutOfMemoryError _) {
      // A process at its limit of threads still needs snapshots to compact its log.
      task.run();
    }
  }

  /** Waits like {@link #await}, and then begins the next fsync. */
  public void begin(Sync sync) throws IOException {
    await();
    CompletableFuture<Void> next = new CompletableFuture<>();
    executor.execute(() -> {
      try {
        sync.run();
      } catch (Throwable e) {
        failure = e;
      } finally {
        next.complete(null);
      }
    });
    ended = next;
    throwFailure();
  }

  /**
   * Waits for the running fsync, also on an interrupted thread.
   *
   * @throws IOException if any fsync so far has failed
   */
  public void await() throws IOException {
    close();
    throwFailure();
  }

  private void throwFailure() throws IOException {
    Throwable failed = failure;
    if (failed != null) {
      throw failed instanceof IOException e ? e : new IOException(failed);
    }
  }

  /** Waits for the running fsync, and ignores its outcome. */
  @Override
  public void close() {
    Waits.awaitUninterruptibly(ended, Long.MAX_VALUE);
  }
}
