// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftException;
import io.quorate.RaftServer;
import io.quorate.fixtures.Await;
import io.quorate.structures.Structures;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockAssert;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import net.javacrumbs.shedlock.support.KeepAliveLockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.Bean;

/** The bean for ShedLock. {@link ShedLockKitTest} has the contract of the provider. */
@Tag("slow")
class ShedLockBeanTest {
  private static final String ON = "quorate.shedlock.enabled=true";
  private static final Duration HOUR = Duration.ofHours(1);

  @RegisterExtension
  final Fleet fleet = new Fleet();

  @EnableSchedulerLock(defaultLockAtMostFor = "1h")
  static class Reports {
    @SchedulerLock(name = "report")
    public void send(Runnable work) {
      LockAssert.assertLocked();
      work.run();
    }

    @SchedulerLock(name = "report", lockAtLeastFor = "30m")
    public void sendOnce(Runnable work) {
      work.run();
    }
  }

  @Test
  void annotatedMethodsOfAServerAndAClientExcludeEachOther() throws IOException {
    Reports onServer = fleet.server(List.of(Reports.class), ON).getBean(Reports.class);
    var client = fleet.client(List.of(Reports.class), ON);
    Reports onClient = client.getBean(Reports.class);
    List<String> runs = new CopyOnWriteArrayList<>();
    onServer.send(() -> {
      runs.add("server");
      // ShedLock lets the holder's own thread pass.
      CompletableFuture.runAsync(
              () -> onClient.send(() -> runs.add("overlap")), task -> new Thread(task).start())
          .join();
    });
    onClient.sendOnce(() -> runs.add("client"));
    client.close();
    onServer.send(() -> runs.add("too early"));
    assertThat(runs).containsExactly("server", "client");
  }

  @Test
  void onlyTheHolderExtendsOrReleasesALock() throws IOException {
    var server = fleet.server(List.of(), ON);
    LockProvider provider = server.getBean(LockProvider.class);
    var named = server.getBean(Structures.class).leasedLock("job");
    SimpleLock expired = lock(provider, Duration.ZERO).orElseThrow();
    SimpleLock alsoExpired =
        Await.value(() -> lock(provider, Duration.ZERO), Optional::isPresent).orElseThrow();
    SimpleLock held =
        Await.value(() -> lock(provider, HOUR), Optional::isPresent).orElseThrow();
    expired.unlock();
    assertThat(alsoExpired.extend(HOUR, Duration.ZERO)).isEmpty();
    SimpleLock longer = held.extend(HOUR.multipliedBy(3), Duration.ZERO).orElseThrow();
    assertThat(named.getHolder().orElseThrow().leaseLeft()).isGreaterThan(HOUR);
    longer.unlock();
    assertThat(named.getHolder()).isEmpty();
  }

  @Test
  void anExtensionFailsIfTheTimeHasPassedOrAnOperatorHasFreedTheLock() throws IOException {
    var server = fleet.server(List.of(), ON);
    LockProvider provider = server.getBean(LockProvider.class);
    SimpleLock overdue = provider
        .lock(new LockConfiguration(ClockProvider.now(), "old", HOUR, Duration.ZERO))
        .orElseThrow();
    ClockProvider.setClock(Clock.offset(Clock.systemUTC(), HOUR.multipliedBy(2)));
    try {
      assertThat(overdue.extend(HOUR, Duration.ZERO)).isEmpty();
    } finally {
      ClockProvider.setClock(Clock.systemUTC());
    }

    SimpleLock freed = lock(provider, HOUR).orElseThrow();
    var named = server.getBean(Structures.class).leasedLock("job");
    assertThat(named.release(named.getHolder().orElseThrow().fence())).isTrue();
    assertThat(freed.extend(HOUR, Duration.ZERO)).isEmpty();
  }

  @Test
  void theShortestTimeCountsFromALateGrant() throws IOException {
    LockProvider provider = fleet.server(List.of(), ON).getBean(LockProvider.class);
    var asked =
        new LockConfiguration(ClockProvider.now().minus(HOUR), "job", HOUR, HOUR.dividedBy(2));
    provider.lock(asked).orElseThrow().unlock();
    assertThat(provider.lock(asked)).isEmpty();
  }

  @Test
  @Tag("thorough")
  @EnabledIfSystemProperty(named = "quorate.thorough", matches = "true")
  void anOutageFailsOnlyTheCallsWhoseMethodHasNotRun() throws IOException {
    var server = fleet.server(List.of());
    Await.until(() -> server.getBean(RaftServer.class).health().ready());
    Reports reports = fleet
        .client(List.of(Reports.class), ON, "quorate.request-timeout=3s")
        .getBean(Reports.class);
    reports.send(server::close);
    assertThat(server.isActive()).isFalse();
    List<String> runs = new CopyOnWriteArrayList<>();
    assertThatThrownBy(() -> reports.send(() -> runs.add("unguarded")))
        .isInstanceOf(RaftException.class);
    fleet.server(List.of());
    assertThat(runs).isEmpty();
  }

  private static Optional<SimpleLock> lock(LockProvider provider, Duration atMost) {
    return provider.lock(new LockConfiguration(ClockProvider.now(), "job", atMost, Duration.ZERO));
  }

  static class Wrapper {
    @Bean
    LockProvider own(ExtensibleLockProvider quorate) {
      return new KeepAliveLockProvider(quorate, Executors.newSingleThreadScheduledExecutor());
    }
  }

  @Test
  void theProviderExistsOnRequestAndYieldsToThatOfTheApplication() {
    assertThat(fleet.client(List.of()).getBeansOfType(LockProvider.class)).isEmpty();
    var client = fleet.client(List.of(Wrapper.class), ON);
    assertThat(client.getBean(LockProvider.class)).isSameAs(client.getBean("own"));
  }

  @Test
  void theProviderNeedsTheStructures() {
    assertThatThrownBy(() -> fleet.server(
            List.of(), ON, "quorate.structures.clients=false", "quorate.structures.enabled=false"))
        .hasStackTraceContaining(
            "quorate.shedlock.enabled=true contradicts quorate.structures.enabled=false");
  }

  @ParameterizedTest
  @CsvSource({"5.16.0, 0", "6.10.0, 1", "7.2.0, 1", "7.2.1, 0", "7.10.0, 0"})
  void aReleaseThatCannotChooseAProviderGetsAWarning(String version, int warnings) {
    var client = fleet.client(List.of(Wrapper.class), ON);
    var beans = client.getBeanFactory();
    beans.setBeanClassLoader(new ClassLoader(beans.getBeanClassLoader()) {
      @Override
      public InputStream getResourceAsStream(String name) {
        assertThat(getResource(name)).as("the real file").isNotNull();
        return new ByteArrayInputStream(("version=" + version).getBytes(UTF_8));
      }
    });
    Runnable create = () -> new ShedLockConfiguration()
        .quorateLockProvider(
            Optional.of(client.getBean(Structures.class)),
            client.getBean(StarterSettings.class),
            beans);

    assertThat(Warnings.during(ShedLockConfiguration.class, create))
        .hasSize(warnings)
        .allMatch(line -> line.contains("@LockProviderToUse") && line.contains("own"));
  }
}
