// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The thread that reads for the {@link LogCleaner}. It exists only while there is work. */
final class CleanerThread implements Executor {
  private static final long IDLE_SECONDS = 5;

  private final ThreadPoolExecutor pool = new ThreadPoolExecutor(
      0, 1, IDLE_SECONDS, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), work -> {
        Thread thread = new Thread(work, "quorate-log-cleaner");
        thread.setDaemon(true);
        return thread;
      });

  /** Runs a {@link PieceRead}. The caller reads if no thread can start, so that the log goes on. */
  @Override
  public void execute(Runnable read) {
    try {
      pool.execute(read);
    } catch (RejectedExecutionException | OutOfMemoryError _) {
      pool.remove(read);
      read.run();
    }
  }

  /** Ends the thread, or waits for this time. */
  void stop(Duration timeout) throws InterruptedException {
    pool.shutdown();
    pool.awaitTermination(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }
}
