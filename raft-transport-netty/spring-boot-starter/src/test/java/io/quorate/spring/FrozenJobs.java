// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.fixtures.Frozen;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The application with which each release has recorded its jobs. Never change the jobs. */
@EnableScheduling
class FrozenJobs {
  /**
   * A data directory with the records of the jobs at {@link #STORED_AT}. A handle holds the
   * {@link #LOCK}, and the counter of that name has its token.
   */
  static final Frozen ARCHIVE = new Frozen(FrozenShop.MODULE, "jobs.zip");

  static final Instant STORED_AT = Instant.parse("2026-01-01T00:00:00.123456Z");
  static final String RECORDS = "quorate.scheduled";
  static final List<String> KEYS =
      List.of("reports.daily", "reports.hourly", "reports.nightly", "reports.nightly#2");
  static final String LOCK = "export";

  static class Reports {
    private final List<String> runs = new CopyOnWriteArrayList<>();

    public List<String> runs() {
      return runs;
    }

    @LeaderOnly
    @Scheduled(cron = "0 0 2 * * *", zone = "UTC")
    @Scheduled(cron = "0 0 23 * * *", zone = "UTC")
    public void nightly() {
      runs.add("nightly");
    }

    @LeaderOnly
    @Scheduled(fixedRateString = "P1D")
    public void daily() {
      runs.add("daily");
    }

    @LeaderOnly
    @Scheduled(fixedDelayString = "PT1H")
    public void hourly() {
      runs.add("hourly");
    }
  }

  @Bean
  Reports reports() {
    return new Reports();
  }

  @Bean
  ThreadPoolTaskScheduler taskScheduler(@Value("${now}") String now) {
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    scheduler.setClock(Clock.fixed(Instant.parse(now), ZoneOffset.UTC));
    return scheduler;
  }

  /** Starts the only server of a cluster. The clock of its scheduler stands at this time. */
  static ConfigurableApplicationContext start(Applications applications, Path data, Instant now) {
    return applications.start(
        List.of(FrozenJobs.class),
        "now=" + now,
        "quorate.id=n1",
        "quorate.cluster=jobs",
        "quorate.seeds=n1=" + LoopbackPorts.reserveAddress(),
        "quorate.data-directory=" + data.toString().replace('\\', '/'),
        "quorate.election-timeout=100ms",
        "quorate.request-timeout=50s");
  }
}
