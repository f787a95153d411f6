// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.schedule;

import static io.quorate.spring.SetClock.NOON;
import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.quorate.OutcomeUnknownException;
import io.quorate.spring.LeaderOnly;
import io.quorate.spring.SetClock;
import io.quorate.spring.Warnings;
import io.quorate.structures.Versioned;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.FixedDelayTask;
import org.springframework.scheduling.config.FixedRateTask;
import org.springframework.scheduling.config.Task;

class RecordedJobTest {
  private static final Task HOURLY_RATE = new FixedRateTask(() -> {}, ofHours(1), ZERO);
  private static final Task HOURLY_CRON = new CronTask(() -> {}, "0 30 * * * *");

  private final SetClock clock = new SetClock();
  private final Register register = new Register();

  /** The starts, in minutes after noon. */
  private final List<Long> starts = new ArrayList<>();

  private Duration length = ZERO;

  private static final class Register implements RecordedJob.Store {
    Versioned<String> record = new Versioned<>(null, 0);
    BooleanSupplier losesRequest = () -> false;
    BooleanSupplier losesAnswer = () -> false;
    Runnable beforeWrite = () -> {};

    @Override
    public Versioned<String> read() {
      return record;
    }

    @Override
    public boolean write(Versioned<String> expected, String text) {
      Runnable other = beforeWrite;
      beforeWrite = () -> {};
      other.run();
      if (losesRequest.getAsBoolean()) {
        throw new OutcomeUnknownException("lost request");
      }
      boolean matches = record.equals(expected);
      if (matches) {
        record = new Versioned<>(text, record.version() + 1);
      }
      if (losesAnswer.getAsBoolean()) {
        throw new OutcomeUnknownException("lost answer");
      }
      return matches;
    }
  }

  @BeforeEach
  void silenceTheWarningsOfLostMessages() {
    ((Logger) LoggerFactory.getLogger(LeaderOnly.class)).setLevel(Level.OFF);
  }

  private RecordedJob server(Task task, BooleanSupplier leads) {
    return new RecordedJob("job", Schedule.of(task).orElseThrow(), register, leads, clock);
  }

  private RecordedJob leader(Task task) {
    return server(task, () -> true);
  }

  private void run() {
    starts.add(Duration.between(NOON, clock.now).toMinutes());
    clock.now = clock.now.plus(length);
  }

  private void skipTo(long minute) {
    clock.now = NOON.plus(ofMinutes(minute));
  }

  private void pollUntil(long minute, RecordedJob job) {
    for (;
        clock.now.isBefore(NOON.plus(ofMinutes(minute)));
        clock.now = clock.now.plusSeconds(60)) {
      job.poll(this::run);
    }
  }

  @Test
  void deploymentsNeitherRepeatNorPutOffARun() {
    for (int minute = 25; minute <= 200; minute += 25) {
      pollUntil(minute, leader(HOURLY_RATE));
    }
    assertThat(starts).containsExactly(0L, 60L, 120L, 180L);
  }

  @Test
  void anOverdueRateIsMadeUpOnce() {
    pollUntil(1, leader(HOURLY_RATE));
    pollUntil(500, server(HOURLY_RATE, () -> false));
    pollUntil(570, leader(HOURLY_RATE));
    assertThat(starts).containsExactly(0L, 500L, 560L);
  }

  @Test
  void aDelayCountsFromTheEndOnEveryServer() {
    Task task = new FixedDelayTask(() -> {}, ofHours(1), ZERO);
    length = ofMinutes(10);
    pollUntil(20, leader(task));
    pollUntil(150, leader(task));
    assertThat(starts).containsExactly(0L, 70L, 140L);
  }

  @Test
  void aLongInitialDelayOutlastsDeployments() {
    Task task = new FixedRateTask(() -> {}, ofDays(1), ofHours(1));
    pollUntil(30, leader(task));
    pollUntil(58, leader(task));
    pollUntil(90, leader(task));
    assertThat(starts).as("five minutes after the last start of a process").containsExactly(63L);
  }

  @ParameterizedTest
  @CsvSource({"34, '[34, 90]'", "36, [90]"})
  void aCronRunIsMadeUpWithinFiveMinutes(long back, String expected) {
    pollUntil(1, leader(HOURLY_CRON));
    skipTo(back);
    pollUntil(100, leader(HOURLY_CRON));
    assertThat(starts).hasToString(expected);
  }

  @Test
  void aNewCronJobMakesUpNothingFromBeforeItsTime() {
    skipTo(31);
    pollUntil(100, leader(HOURLY_CRON));
    assertThat(starts).containsExactly(90L);
  }

  @Test
  void aCronRunOfALeaderThatRecordsNothingIsNotRepeated() {
    pollUntil(100, server(HOURLY_CRON, () -> clock.now.isAfter(NOON.plus(ofMinutes(31)))));
    assertThat(starts).containsExactly(90L);
  }

  @Test
  void aCronRunWaitsForABusyScheduler() {
    RecordedJob job = leader(HOURLY_CRON);
    pollUntil(29, job);
    skipTo(50);
    pollUntil(60, job);
    assertThat(starts).containsExactly(50L);
  }

  /** Lets a server look at its job as its watch does, while its scheduler is busy. */
  private void waitUntil(long minute, RecordedJob job) {
    for (; clock.now.isBefore(NOON.plus(ofMinutes(minute))); clock.now = clock.now.plusSeconds(1)) {
      job.noteWaiting();
    }
  }

  @ParameterizedTest
  @CsvSource({"50, '[50, 90]'", "54, '[54, 90]'", "56, [90]"})
  void theNextLeaderOwesACronRunThatWaitedUnlessNobodyLedForFiveMinutes(
      long back, String expected) {
    waitUntil(50, leader(HOURLY_CRON));
    skipTo(back);
    pollUntil(100, leader(HOURLY_CRON));
    assertThat(starts).hasToString(expected);
  }

  @Test
  void aCronRunWaitsThroughSeveralBusyLeadersForOneThatHasLedBefore() {
    RecordedJob first = server(
        HOURLY_CRON, () -> clock.now.equals(NOON) || clock.now.isAfter(NOON.plus(ofMinutes(69))));
    pollUntil(2, first);
    waitUntil(40, leader(HOURLY_CRON));
    skipTo(44);
    waitUntil(70, leader(HOURLY_CRON));
    pollUntil(100, first);
    assertThat(starts).containsExactly(70L, 90L);
  }

  @Test
  void aBusyServerThatLeadsAgainAfterALongGapOwesNothing() {
    RecordedJob job = server(
        HOURLY_CRON,
        () -> clock.now.isBefore(NOON.plus(ofMinutes(40)))
            || clock.now.isAfter(NOON.plus(ofMinutes(46))));
    pollUntil(29, job);
    waitUntil(50, job);
    pollUntil(100, job);
    assertThat(starts).containsExactly(90L);
  }

  @Test
  void aCronRunWaitsForTheStructures() {
    RecordedJob job = leader(HOURLY_CRON);
    pollUntil(29, job);
    register.losesRequest = () -> clock.now.isBefore(NOON.plus(ofMinutes(45)));
    pollUntil(60, job);
    assertThat(starts).containsExactly(45L);
  }

  @Test
  void aLateStartWithoutAnAnswerRunsAlsoAfterTheLeadership() {
    waitUntil(50, leader(HOURLY_CRON));
    BooleanSupplier isFifty = () -> clock.now.equals(NOON.plus(ofMinutes(50)));
    register.losesAnswer = isFifty;
    pollUntil(100, server(HOURLY_CRON, isFifty));
    assertThat(starts).containsExactly(51L);
  }

  @Test
  void onlyAWaitingRunCostsWritesOfTheWatch() {
    RecordedJob job = leader(HOURLY_CRON);
    pollUntil(1, job);
    waitUntil(30, job);
    job.poll(() -> waitUntil(100, job));
    waitUntil(150, job);
    assertThat(register.record.version())
        .as("the first record, a start and an end")
        .isEqualTo(3);
    waitUntil(152, job);
    assertThat(register.record.version()).isEqualTo(3 + 11);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      40   | the run of 2030-01-01T12:30:00Z:
      100  | the runs of [2030-01-01T12:30:00Z, 2030-01-01T13:30:00Z]:
      6000 | all runs from 2030-01-01T12:30:00Z until 2030-01-05T15:55:00Z:
      """)
  void missedCronRunsAreLoggedOnceInOneLine(long back, String text) {
    pollUntil(1, leader(HOURLY_CRON));
    skipTo(back);
    assertThat(Warnings.during(LeaderOnly.class, () -> pollUntil(back + 200, leader(HOURLY_CRON))))
        .singleElement()
        .asString()
        .startsWith("job leaves out " + text);
  }

  @Test
  void cronTimesBehindAWaitingRunAreLogged() {
    RecordedJob job = leader(HOURLY_CRON);
    waitUntil(100, job);
    assertThat(Warnings.during(LeaderOnly.class, Level.INFO, () -> pollUntil(200, job)))
        .singleElement()
        .asString()
        .startsWith("job leaves out the run of 2030-01-01T13:30:00Z, because");
    assertThat(starts).containsExactly(100L, 150L);
  }

  @Test
  void aCronTimeDuringARunIsLeftOut() {
    length = ofMinutes(61);
    pollUntil(151, leader(HOURLY_CRON));
    assertThat(starts).containsExactly(30L, 150L);
  }

  @Test
  void aFailedRunIsNotRepeated() {
    RecordedJob job = leader(HOURLY_RATE);
    assertThatThrownBy(() -> job.poll(() -> {
          throw new IllegalStateException("bug");
        }))
        .hasMessage("bug");
    pollUntil(30, job);
    pollUntil(61, leader(HOURLY_RATE));
    assertThat(starts).containsExactly(60L);
  }

  @Test
  void ofTwoLeadersOnlyOneStarts() {
    register.beforeWrite = () -> leader(HOURLY_RATE).poll(this::run);
    pollUntil(30, leader(HOURLY_RATE));
    assertThat(starts).containsExactly(0L);
  }

  @Test
  void aStartThatWasRecordedWithoutAnAnswerRunsAlsoAfterTheLeadership() {
    RecordedJob job = server(HOURLY_RATE, () -> clock.now.equals(NOON));
    register.losesAnswer = () -> clock.now.equals(NOON);
    pollUntil(200, job);
    assertThat(starts).containsExactly(1L);
  }

  @Test
  void aClockThatWasFarAheadCostsOnePeriod() {
    RecordedJob job = leader(HOURLY_RATE);
    skipTo(1_000_000);
    job.poll(this::run);
    skipTo(0);
    pollUntil(61, job);
    assertThat(starts).containsExactly(1_000_000L, 60L);
  }

  @Test
  void startsKeepTheirDistanceAmongRandomLeadersAndLostMessages() {
    for (int seed = 0; seed < 20; seed++) {
      Random random = new Random(seed);
      starts.clear();
      skipTo(0);
      register.record = new Versioned<>(null, 0);
      register.losesRequest = () -> random.nextInt(4) == 0;
      register.losesAnswer = () -> random.nextInt(4) == 0;
      List<RecordedJob> servers = new ArrayList<>();
      for (int n = 0; n < 3; n++) {
        servers.add(server(HOURLY_RATE, random::nextBoolean));
      }
      for (int minute = 0; minute < 1000; minute++) {
        skipTo(minute);
        servers.forEach(server -> server.poll(this::run));
      }
      assertThat(starts).as("seed %d", seed).hasSizeGreaterThan(13);
      for (int i = 1; i < starts.size(); i++) {
        assertThat(starts.get(i) - starts.get(i - 1)).as("seed %d", seed).isBetween(60L, 80L);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"0 * * * * *, true", "@daily, true", "'0,59 0 3 * * *', false", "0 0 0 30 2 *, false"
  })
  void onlyPeriodsOfAMinuteOrMoreAreRecorded(String cron, boolean isRecorded) {
    assertThat(Schedule.of(new CronTask(() -> {}, cron)).isPresent()).isEqualTo(isRecorded);
    Duration period = Duration.ofSeconds(isRecorded ? 60 : 59);
    assertThat(Schedule.of(new FixedRateTask(() -> {}, period, ZERO)).isPresent())
        .isEqualTo(isRecorded);
  }

  @Test
  void theRecordKeepsItsFormat() {
    LastRun run = new LastRun(NOON, Instant.parse("2030-01-01T12:00:01.5Z"), "a");
    assertThat(run.text()).isEqualTo("2030-01-01T12:00:00Z 2030-01-01T12:00:01.500Z a");
    assertThat(LastRun.parse(run.text() + " more")).contains(run);
    assertThat(LastRun.parse("not a record")).isEmpty();

    // Preview 4 reads the first three words, and ignores the others.
    LastRun noted = run.with(new LastRun.Waiting(NOON.plusSeconds(60), NOON.plusSeconds(70)));
    assertThat(noted.text())
        .isEqualTo(run.text() + " waits 2030-01-01T12:01:00Z 2030-01-01T12:01:10Z");
    assertThat(LastRun.parse(noted.text() + " more")).contains(noted);
    assertThat(LastRun.parse(run.text() + " waits for something")).contains(run);
  }
}
