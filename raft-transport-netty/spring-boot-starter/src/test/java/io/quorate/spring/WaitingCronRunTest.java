// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.SetClock.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.spring.schedule.RecordedJob;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** A cron run behind a long job, on a scheduler with one thread. */
@Tag("slow")
class WaitingCronRunTest {
  private static final SetClock CLOCK = new SetClock();
  private static final CompletableFuture<Void> EXPORT_BEGINS = new CompletableFuture<>();
  private static final CompletableFuture<Void> EXPORT_ENDS = new CompletableFuture<>();
  private static final AtomicInteger INVOICES = new AtomicInteger();

  @RegisterExtension
  final Applications applications = new Applications();

  static class Batch {
    @Scheduled(cron = "0 1 12 * * *", zone = "UTC")
    @LeaderOnly
    void export() {
      EXPORT_BEGINS.complete(null);
      EXPORT_ENDS.join();
    }

    @Scheduled(cron = "0 2 12 * * *", zone = "UTC")
    @LeaderOnly
    void invoices() {
      INVOICES.incrementAndGet();
    }
  }

  @EnableScheduling
  static class Scheduler {
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setClock(CLOCK);
      scheduler.setWaitForTasksToCompleteOnShutdown(true);
      scheduler.setAwaitTerminationSeconds((int) Await.LIMIT.toSeconds());
      return scheduler;
    }

    /** Spring destroys this bean, and so cancels its jobs, before it waits for the scheduler. */
    @Bean
    Batch batch(Structures structures) {
      return new Batch();
    }
  }

  private static Instant skipTo(long minute) {
    CLOCK.now = NOON.plus(Duration.ofMinutes(minute));
    return CLOCK.now;
  }

  @Test
  void theNextProcessRunsItAfterAShutdownThatWaitedForTheLongJob(@TempDir Path data)
      throws Exception {
    String[] properties = {
      "quorate.id=n1",
      "quorate.cluster=test",
      "quorate.seeds=n1=" + LoopbackPorts.reserveAddress(),
      "quorate.election-timeout=200ms",
      "quorate.data-directory=" + data
    };
    var before = applications.start(List.of(Scheduler.class), properties);
    var records = before.getBean(Structures.class).map(RecordedJob.MAP);
    Await.until(() -> records.size() == 2);
    Thread closer = new Thread(before::close);
    try {
      skipTo(1);
      Await.until(EXPORT_BEGINS::isDone);
      closer.start();
      Await.until(() -> ShutdownOrderTest.waitsForTasks(closer));
      Instant late = skipTo(20);
      Await.until(() -> records.get("batch.invoices").endsWith(late.toString()));
    } finally {
      EXPORT_ENDS.complete(null);
    }
    closer.join();
    assertThat(INVOICES).hasValue(0);

    skipTo(22);
    applications.start(List.of(Scheduler.class), properties);
    Await.until(() -> INVOICES.get() == 1);
  }
}
