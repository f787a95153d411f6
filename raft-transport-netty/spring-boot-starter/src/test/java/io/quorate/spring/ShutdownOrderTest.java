// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixtures.Await;
import io.quorate.spring.Applications.Add;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.Applications.Sum;
import io.quorate.structures.Structures;
import java.util.List;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

@Tag("slow")
class ShutdownOrderTest {
  @RegisterExtension
  final Applications applications = new Applications();

  /** Spring creates this executor before the beans of the starter. */
  static class Patient {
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
    WithExecutor(ThreadPoolTaskExecutor executor) {}
  }

  @ParameterizedTest
  @ValueSource(classes = {Independent.class, WithExecutor.class})
  void aTaskThatSpringLetsFinishHasItsLocksAndItsNode(Class<?> machine) throws Exception {
    var application = applications.start(List.of(Patient.class, machine));
    var executor = application.getBean(ThreadPoolTaskExecutor.class);
    var node = Applications.node(application);
    Independent state = application.getBean(Independent.class);
    var lock = application.getBean(Structures.class).lock("invoices");
    Future<Sum> task = executor.submit(() -> {
      Await.until(() -> executor.getThreadPoolExecutor().isShutdown());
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
}
