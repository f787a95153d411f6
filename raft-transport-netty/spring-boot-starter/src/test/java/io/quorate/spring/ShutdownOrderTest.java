// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Entry;
import io.quorate.fixtures.Await;
import io.quorate.spring.Applications.Add;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.Applications.Command;
import io.quorate.spring.Applications.Sum;
import io.quorate.structures.Structures;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.AsyncTaskExecutor;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

@Tag("slow")
class ShutdownOrderTest {
  @RegisterExtension
  final Applications applications = new Applications();

  /** Spring creates this executor before the beans of the starter. */
  static class AwaitsTasks {
    @Bean
    ThreadPoolTaskExecutor executor() {
      ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
      executor.setWaitForTasksToCompleteOnShutdown(true);
      executor.setAwaitTerminationSeconds((int) Await.LIMIT.toSeconds());
      return executor;
    }
  }

  static class Independent extends Adder implements AutoCloseable {
    volatile boolean isClosed;

    @Override
    public void close() {
      isClosed = true;
    }
  }

  static class WithExecutor extends Independent {
    private final Executor executor;

    WithExecutor(Executor executor) {
      this.executor = executor;
    }

    @Override
    public Sum apply(Entry<Command> entry) {
      executor.execute(() -> {});
      return super.apply(entry);
    }
  }

  static class ThreadForEachTask {
    @Bean
    SimpleAsyncTaskExecutor executor() {
      SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
      executor.setTaskTerminationTimeout(Await.LIMIT.toMillis());
      return executor;
    }
  }

  static Stream<List<Class<?>>> beans() {
    return Stream.of(
        List.of(AwaitsTasks.class, Independent.class),
        List.of(AwaitsTasks.class, WithExecutor.class),
        List.of(ThreadForEachTask.class, WithExecutor.class));
  }

  static boolean waitsForTasks(Thread closer) {
    return Stream.of(closer.getStackTrace())
        .anyMatch(frame -> frame.getMethodName().matches("awaitIdle|awaitTerminationIfNecessary"));
  }

  @ParameterizedTest
  @MethodSource("beans")
  void aTaskThatSpringLetsFinishHasItsLocksAndItsNode(List<Class<?>> beans) throws Exception {
    var application = applications.start(beans);
    var executor = application.getBean(AsyncTaskExecutor.class);
    Thread closer = Thread.currentThread();
    var node = Applications.node(application);
    Independent state = application.getBean(Independent.class);
    var lock = application.getBean(Structures.class).lock("invoices");
    Future<Sum> task = executor.submit(() -> {
      Await.until(() -> waitsForTasks(closer));
      lock.lock();
      try {
        assertThat(state.isClosed).isFalse();
        return node.propose(new Add(1)).join().result();
      } finally {
        lock.unlock();
      }
    });
    application.close();
    assertThat(task.get()).isEqualTo(new Sum(1));
    assertThat(node.status().stopReason()).isNotNull();
    assertThat(state.isClosed).isTrue();
  }

  @ParameterizedTest
  @MethodSource("beans")
  @SuppressWarnings("LockNotBeforeTry") // The close releases the lock.
  @Tag("thorough")
  void aStandbyStopsWaitingWhileAHolderGoesOn(List<Class<?>> beans) throws Exception {
    var application = applications.start(beans);
    var executor = application.getBean(AsyncTaskExecutor.class);
    Structures structures = application.getBean(Structures.class);
    var taken = structures.lock("importer");
    taken.lock(); // This thread stands for the active instance.
    Future<?> standby = executor.submit(taken::lock);
    var own = structures.lock("invoices");
    var holder = new FutureTask<>(() -> {
      own.lock();
      Await.until(standby::isDone);
      long count = structures.counter("sent").withFence(own.getFence()).incrementAndGet();
      own.unlock();
      return count;
    });
    new Thread(holder).start();
    // This task keeps the executor waiting, and can take a lock only until the structures close.
    Future<Boolean> next = executor.submit(() -> {
      Await.until(standby::isDone);
      var free = structures.lock("free");
      free.lock();
      free.unlock();
      return true;
    });
    Await.until(() -> taken.getQueueLength() == 1 && own.isLocked());
    application.close();
    assertThatThrownBy(standby::get).hasMessageContaining("the Structures are closed");
    assertThat(next.get()).isTrue();
    assertThat(holder.get()).isOne();
  }
}
