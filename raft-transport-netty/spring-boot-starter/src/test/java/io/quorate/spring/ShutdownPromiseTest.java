// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.structures.FencedLock;
import io.quorate.structures.Structures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** A graceful shutdown lets accepted tasks finish, and does not wait for a standby. */
@Tag("slow")
class ShutdownPromiseTest {
  private static final String PROPERTY = "quorate.structures.shutdown-ends-waits";

  @RegisterExtension
  final Applications applications = new Applications();

  /** Lets its tasks finish, after a step of the closing thread. */
  @SuppressWarnings("serial")
  static class Workers extends ThreadPoolTaskExecutor {
    Runnable atShutdown = () -> {};

    @Override
    public void shutdown() {
      atShutdown.run();
      super.shutdown();
    }
  }

  private ConfigurableApplicationContext application;
  private Workers executor;
  private Structures structures;
  private FencedLock lock;

  private void start(String... properties) {
    application = applications.start(List.of(Workers.class), properties);
    executor = application.getBean(Workers.class);
    executor.setWaitForTasksToCompleteOnShutdown(true);
    executor.setAwaitTerminationMillis(Await.LIMIT.toMillis());
    executor.setCorePoolSize(2);
    structures = application.getBean(Structures.class);
    lock = structures.lock("ledger");
  }

  /** The process does not count a delayed release as its own, so it stands for another instance. */
  private void holdElsewhere(Duration time) {
    var handle = structures.leasedLock("ledger").withLease(time).tryAcquire().orElseThrow();
    handle.releaseAfter(time);
  }

  private boolean book() throws InterruptedException {
    boolean isHeld = lock.tryLock(1, TimeUnit.HOURS);
    if (isHeld) {
      lock.unlock();
    }
    return isHeld;
  }

  @Test
  @SuppressWarnings("LockNotBeforeTry") // The close releases the lock.
  void tasksWithATimeoutOutlastAStandby() throws Exception {
    start();
    lock.lock(); // The closing thread stands for another instance.
    Future<Boolean> waiting = executor.submit(this::book);
    Await.until(() -> lock.getQueueLength() == 1);
    Future<?> standby = executor.submit(lock::lock);
    executor.atShutdown = () -> {
      Await.until(standby::isDone);
      lock.unlock();
    };
    Future<Boolean> queued = executor.submit(this::book);
    application.close();
    assertThat(List.of(waiting.get(), queued.get())).containsOnly(true);
    assertThatThrownBy(standby::get).hasMessageContaining(PROPERTY);
  }

  @Test
  void thePropertyEndsAStandbyThatPolls() {
    start(PROPERTY + "=all");
    holdElsewhere(Duration.ofHours(1));
    Future<Boolean> standby = executor.submit(() -> {
      boolean isActive = false;
      while (!isActive) {
        isActive = lock.tryLock(1, TimeUnit.SECONDS);
      }
      return true;
    });
    application.close();
    assertThatThrownBy(standby::get).hasMessageContaining(PROPERTY);
  }

  @Test
  void thePropertyLetsATaskWithoutATimeoutFinish() throws Exception {
    start(PROPERTY + "=none");
    holdElsewhere(Duration.ofSeconds(3));
    Future<Long> task = executor.submit(() -> {
      long token = lock.lockAndGetFence();
      lock.unlock();
      return token;
    });
    application.close();
    assertThat(task.get()).isPositive();
  }

  @Test
  void anotherValueStopsTheStart() {
    assertThatThrownBy(() -> start(PROPERTY + "=2s"))
        .hasStackTraceContaining("untimed, all or none");
  }
}
