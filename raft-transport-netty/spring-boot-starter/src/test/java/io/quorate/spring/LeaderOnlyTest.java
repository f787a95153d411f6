// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixtures.Await;
import io.quorate.spring.schedule.RecordedJob;
import io.quorate.structures.Structures;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.util.ReflectionUtils;

@Tag("slow")
class LeaderOnlyTest {
  @RegisterExtension
  final Applications applications = new Applications();

  static class Cleanup {
    private final List<String> threads = new CopyOnWriteArrayList<>();

    @Scheduled(fixedRateString = "${days}", timeUnit = TimeUnit.DAYS)
    @LeaderOnly
    void run() {
      threads.add(Thread.currentThread().getName());
    }

    List<String> threads() {
      return threads;
    }
  }

  static class Report extends Cleanup {
    @Override
    @Scheduled(cron = "0 0 13 * * *", zone = "UTC", scheduler = "reports")
    void run() {
      super.run();
    }
  }

  @EnableScheduling
  @ImportAutoConfiguration(TaskSchedulingAutoConfiguration.class)
  static class Jobs {
    @Bean
    Cleanup first() {
      return new Cleanup();
    }

    @Bean
    Cleanup second() {
      return new Cleanup();
    }
  }

  static class Reports {
    @Bean
    Report report() {
      return new Report();
    }

    @Bean
    SetClock clock() {
      return new SetClock();
    }

    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      return new ThreadPoolTaskScheduler();
    }

    @Bean
    ThreadPoolTaskScheduler reports(SetClock clock) {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setClock(clock);
      return scheduler;
    }
  }

  private static List<String> runs(ApplicationContext application, String bean) {
    return application.getBean(bean, Cleanup.class).threads();
  }

  @Test
  void aDailyJobRunsOnceAcrossARestart(@TempDir Path directory) {
    String[] properties = {
      "days=1",
      "quorate.id=n1",
      "quorate.cluster=test",
      "quorate.seeds=n1=" + LoopbackPorts.reserveAddress(),
      "quorate.election-timeout=200ms",
      "quorate.data-directory=" + directory
    };
    var before = applications.start(List.of(Jobs.class), properties);
    Await.until(
        () -> !runs(before, "first").isEmpty() && !runs(before, "second").isEmpty());
    assertThat(runs(before, "first")).as("on Boot's scheduler").containsExactly("scheduling-1");
    before.close();

    var after = applications.start(List.of(Jobs.class, Reports.class), properties);
    var records = after.getBean(Structures.class).map(RecordedJob.MAP);
    Await.until(() -> records.size() == 3);
    assertThat(records.keys("", 10)).containsExactly("first.run", "report.run", "second.run");
    after.getBean(SetClock.class).now = SetClock.NOON.plusSeconds(3600);
    Await.until(() -> !runs(after, "report").isEmpty());
    assertThat(runs(after, "report")).containsExactly("reports-1");
    assertThat(runs(after, "first")).isEmpty();

    after.getBean("first", Cleanup.class).run();
    assertThat(runs(after, "first"))
        .as("a call of the application on the leader")
        .hasSize(1);
  }

  static class Importer {
    @PostConstruct
    @LeaderOnly
    void load() {
      throw new AssertionError("the method has run");
    }
  }

  /** A post-processor that needs a bean before the starter's own exists. */
  record Early(Cleanup cleanup) implements BeanPostProcessor, Ordered {
    @Override
    public int getOrder() {
      return 0;
    }
  }

  @Test
  void refusesAMethodThatWouldRunEverywhere() {
    assertThatThrownBy(() -> applications.start(List.of(Importer.class)))
        .hasStackTraceContaining("Spring calls it without the proxy");
    assertThatThrownBy(() -> applications.start(List.of(Cleanup.class, Early.class)))
        .hasStackTraceContaining("too early for a proxy");
  }

  abstract static class Methods implements InitializingBean, AutoCloseable, CommandLineRunner {
    @PreDestroy
    void flush() {}

    void init() {}

    @Override
    public void afterPropertiesSet() {}

    @Override
    public void close() {}

    @Override
    public void run(String... arguments) {}

    @EventListener(ApplicationReadyEvent.class)
    void onReady() {}

    @EventListener
    void onRefresh(ContextRefreshedEvent event) {}

    @EventListener
    void onOrder(String order) {}

    @Scheduled(initialDelay = 5)
    void once() {}

    @Scheduled(initialDelay = 5, fixedDelay = 5)
    void often() {}
  }

  private static void check(String name) {
    RootBeanDefinition definition = new RootBeanDefinition();
    definition.setInitMethodName("init");
    LeaderOnlyChecks.check(
        Methods.class,
        ReflectionUtils.findMethod(Methods.class, name, (Class<?>[]) null),
        definition);
  }

  @ParameterizedTest
  @CsvSource({"flush", "init", "afterPropertiesSet", "close"})
  void refusesEveryCallbackOfABean(String method) {
    assertThatThrownBy(() -> check(method)).hasMessageContaining("without the proxy");
  }

  static class Pool {
    public void close() {}

    public void shutdown() {}
  }

  static class Admin {
    void shutdown() {}
  }

  @Test
  void refusesOnlyTheMethodThatSpringWouldCallAtTheEnd() {
    RootBeanDefinition definition = new RootBeanDefinition();
    BiConsumer<Class<?>, String> check = (type, name) ->
        LeaderOnlyChecks.check(type, ReflectionUtils.findMethod(type, name), definition);
    definition.setDestroyMethodName(RootBeanDefinition.INFER_METHOD);
    assertThatThrownBy(() -> check.accept(Pool.class, "close"))
        .hasMessageContaining("without the proxy");
    check.accept(Pool.class, "shutdown");
    check.accept(Admin.class, "shutdown");

    definition.setDestroyMethodName("");
    check.accept(Methods.class, "close");

    definition.setDestroyMethodName("close");
    definition.setScope(RootBeanDefinition.SCOPE_PROTOTYPE);
    check.accept(Methods.class, "close");
  }

  @ParameterizedTest
  @CsvSource({"onReady, 1", "onRefresh, 1", "run, 1", "once, 1", "onOrder, 0", "often, 0"})
  void warnsOfAMethodForTheStart(String method, int warnings) {
    assertThat(Warnings.during(LeaderOnly.class, () -> check(method)))
        .filteredOn(line -> line.contains("may run nowhere"))
        .hasSize(warnings);
  }
}
