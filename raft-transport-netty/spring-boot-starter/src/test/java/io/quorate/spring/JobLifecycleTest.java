// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static io.quorate.spring.SetClock.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.fixtures.Await;
import io.quorate.spring.schedule.RecordedJob;
import io.quorate.structures.Structures;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** A recorded job belongs to its bean, as every other task of Spring does. */
class JobLifecycleTest {
  @RegisterExtension
  final Applications applications = new Applications();

  static class Jobs {
    private final List<String> runs = new CopyOnWriteArrayList<>();

    @Scheduled(cron = "0 0 13 * * *", zone = "UTC")
    @LeaderOnly
    void cron() {
      runs.add("cron");
    }

    @Scheduled(initialDelay = 1, fixedRate = 24, timeUnit = TimeUnit.HOURS)
    @LeaderOnly
    void rate() {
      runs.add("rate");
    }

    @Scheduled(initialDelay = 1, fixedDelay = 24, timeUnit = TimeUnit.HOURS)
    @LeaderOnly
    void delay() {
      runs.add("delay");
    }

    List<String> runs() {
      return runs;
    }
  }

  @EnableScheduling
  static class Scheduler {
    @Bean
    SetClock clock() {
      return new SetClock();
    }

    @Bean
    ThreadPoolTaskScheduler own(SetClock clock) {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setClock(clock);
      return scheduler;
    }

    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      return new ThreadPoolTaskScheduler();
    }

    @Bean
    SchedulingConfigurer configurer(@Qualifier("own") ThreadPoolTaskScheduler own) {
      return tasks -> tasks.setScheduler(own);
    }

    @Bean
    Jobs kept() {
      return new Jobs();
    }
  }

  static class Doomed {
    @Bean
    Jobs cancelled() {
      return new Jobs();
    }

    @Bean
    Jobs destroyed() {
      return new Jobs();
    }
  }

  @Test
  void theJobsOfACancelledOrDestroyedBeanEnd() {
    var application = applications.start(List.of(Scheduler.class, Doomed.class));
    Await.until(() -> application.getBean(Structures.class).map(RecordedJob.MAP).size() == 9);
    Jobs cancelled = application.getBean("cancelled", Jobs.class);
    Jobs destroyed = application.getBean("destroyed", Jobs.class);
    var spring = application.getBean(ScheduledAnnotationBeanPostProcessor.class);
    // Boot 4.0.0 files the tasks of a bean under its proxy, and 4.2 under the bean behind it.
    Object filed = spring.requiresDestruction(cancelled)
        ? cancelled
        : AopProxyUtils.getSingletonTarget(cancelled);
    spring.postProcessBeforeDestruction(filed, "cancelled");
    ((DefaultListableBeanFactory) application.getBeanFactory()).destroySingleton("destroyed");
    assertThat(spring.getScheduledTasks()).hasSize(3);

    application.getBean(SetClock.class).now = NOON.plus(Duration.ofHours(1));
    Await.until(() -> application.getBean("kept", Jobs.class).runs().size() == 3);
    var polls =
        application.getBean("own", ThreadPoolTaskScheduler.class).getScheduledThreadPoolExecutor();
    Await.until(() -> polls.getQueue().size() == 3 && polls.getActiveCount() == 0);
    assertThat(cancelled.runs()).isEmpty();
    assertThat(destroyed.runs()).isEmpty();
  }

  private static List<JsonNode> tasks(ConfigurableApplicationContext application) throws Exception {
    JsonNode all = new ObjectMapper()
        .readTree(Applications.get(application, "/actuator/scheduledtasks").body());
    assertThat(all.get("custom")).isEmpty();
    return Stream.of("cron", "fixedRate", "fixedDelay")
        .map(kind -> {
          assertThat(all.get(kind)).hasSize(1);
          return all.get(kind).get(0);
        })
        .toList();
  }

  @Test
  @Tag("slow")
  void actuatorShowsEachJobOnceWithItsRuns() throws Exception {
    var application = applications.start(
        List.of(Applications.Web.class, Scheduler.class),
        "management.endpoints.web.exposure.include=scheduledtasks");
    Await.until(() -> application.getBean(Structures.class).map(RecordedJob.MAP).size() == 3);
    Instant earliest = Instant.now().plus(Duration.ofMinutes(59));
    for (JsonNode task : tasks(application)) {
      assertThat(task.hasNonNull("lastExecution")).as("%s", task).isFalse();
      assertThat(Instant.parse(task.at("/nextExecution/time").asText()))
          .isBetween(earliest, Instant.now().plus(Duration.ofHours(1)));
    }
    application.getBean(SetClock.class).now = NOON.plus(Duration.ofHours(1));
    Await.until(() -> tasks(application).stream()
        .allMatch(task -> task.at("/lastExecution/status").asText().equals("SUCCESS")));
    for (JsonNode task : tasks(application)) {
      assertThat(Instant.parse(task.at("/nextExecution/time").asText()))
          .isAfter(earliest.plus(Duration.ofHours(23)));
    }
  }
}
