// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.schedule;

import io.quorate.model.Internal;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * The thread that calls {@link RecordedJob#noteWaiting}, which a busy scheduler cannot do. It is a
 * post-processor so that Spring destroys it last: a server also leads while its shutdown waits for
 * a long job.
 */
@Internal
public final class CronMonitor implements BeanPostProcessor, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CronMonitor.class);
  private static final long PERIOD_MILLIS = 500;

  /** It has no thread before its first task. */
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(task -> {
        Thread thread = new Thread(task, "quorate-cron-watch");
        thread.setDaemon(true);
        return thread;
      });

  /** Runs this look regularly, until the application has closed. */
  public void add(Runnable look) {
    var _ = timer.scheduleWithFixedDelay(
        () -> run(look), PERIOD_MILLIS, PERIOD_MILLIS, TimeUnit.MILLISECONDS);
  }

  private static void run(Runnable look) {
    try {
      look.run();
    } catch (RuntimeException e) {
      // A run that is left out because of this gets a warning of its own.
      LOG.debug("The structures cannot note that a cron run waits", e);
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
