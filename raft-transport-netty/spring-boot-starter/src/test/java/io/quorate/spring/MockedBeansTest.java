// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.model.RaftRole;
import io.quorate.spring.Applications.Adder;
import io.quorate.spring.schedule.RecordedJob;
import io.quorate.structures.Structures;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.bean.override.convention.TestBean;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** The replacements of beans that an application's tests use. */
@Tag("slow")
class MockedBeansTest {
  @RegisterExtension
  final Applications applications = new Applications();

  static class Cleanup {
    private final AtomicInteger runs = new AtomicInteger();

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    void run() {
      runs.incrementAndGet();
    }

    int runs() {
      return runs.get();
    }
  }

  @EnableScheduling
  static class Jobs {
    @Bean
    Cleanup mocked() {
      return new Cleanup();
    }

    @Bean
    Cleanup spied() {
      return new Cleanup();
    }

    @Bean
    Cleanup replaced() {
      return new Cleanup();
    }
  }

  static class Isolated implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.OFF);
      var sources = context.getEnvironment().getPropertySources();
      sources.forEach(source -> sources.remove(source.getName()));
      ConfigurationPropertySources.attach(context.getEnvironment());
    }
  }

  @ContextConfiguration(
      classes = {Jobs.class, Applications.Plain.class},
      initializers = Isolated.class)
  static class TestOfAShop {
    @MockitoBean
    Cleanup mocked;

    @MockitoSpyBean
    Cleanup spied;

    @TestBean
    Cleanup replaced;

    @Autowired
    ApplicationContext context;

    static Cleanup replaced() {
      return new Cleanup();
    }
  }

  @Test
  void aTestReplacesBeansThatHaveJobs() throws Exception {
    TestContextManager manager = new TestContextManager(TestOfAShop.class);
    TestOfAShop test = new TestOfAShop();
    manager.prepareTestInstance(test);
    try {
      test.context.getBean("mocked", Cleanup.class).run();
      verify(test.mocked).run();
      Await.until(() -> test.spied.runs() == 1);
      assertThat(test.replaced.runs()).isZero();
      assertThat(test.context.getBean(Structures.class).map(RecordedJob.MAP).keys("", 10))
          .containsExactly("spied.run");
    } finally {
      manager.getTestContext().markApplicationContextDirty(null);
    }
  }

  static class MockedStructures {
    @Bean
    Structures structures() {
      return mock(Structures.class);
    }
  }

  @EnableScheduling
  static class OnALeader {
    @Bean
    Cleanup cleanup(RaftNode<?, ?> node) {
      Await.until(() -> node.status().role() == RaftRole.LEADER);
      return new Cleanup();
    }
  }

  @Test
  void aJobRunsWithoutARecordIfTheStructuresAreAMock() {
    var application =
        applications.start(List.of(Adder.class, MockedStructures.class, OnALeader.class));
    Await.until(() -> application.getBean(Cleanup.class).runs() == 1);
  }
}
