// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.schedule;

import io.quorate.spring.LeaderOnly;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of the times of a cron job that pass without a run. A server names each time once, and
 * all times of one gap in one line. Not safe for use by several threads.
 */
final class MissedRunLog {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderOnly.class);
  private static final int MAX_TIMES = 10;

  private final String name;
  private final Schedule schedule;
  private final Clock clock;
  private Instant loggedUntil = Instant.MIN;

  MissedRunLog(String name, Schedule schedule, Clock clock) {
    this.name = name;
    this.schedule = schedule;
    this.clock = clock;
  }

  /** Logs the runs that are too late to be made up. */
  void missed(Instant after, Instant until) {
    String times = newTimes(after, until);
    if (!times.isEmpty()) {
      LOG.warn(
          "{} leaves out {}: no start is recorded, and for five minutes no leader has noted that"
              + " the run waits.",
          name,
          times);
    }
  }

  /** Logs the times that have passed while the run of an earlier time waited or ran. */
  void overtaken(Instant due, Instant end) {
    String times = newTimes(due, end);
    if (!times.isEmpty()) {
      LOG.info("{} leaves out {}, because the run of {} ended at {}.", name, times, due, end);
    }
  }

  private String newTimes(Instant after, Instant until) {
    if (!(schedule instanceof Schedule.Cron cron)) {
      return "";
    }
    if (loggedUntil.isAfter(clock.instant())) {
      loggedUntil = Instant.MIN; // The clock was set back.
    }
    List<Instant> times = new ArrayList<>();
    Instant time = cron.after(after.isAfter(loggedUntil) ? after : loggedUntil, clock);
    while (time != null && !time.isAfter(until) && times.size() <= MAX_TIMES) {
      times.add(time);
      time = cron.after(time, clock);
    }
    if (times.isEmpty()) {
      return "";
    }
    loggedUntil = until;
    return times.size() > MAX_TIMES
        ? "all runs from " + times.get(0) + " until " + until
        : (times.size() == 1 ? "the run of " + times.get(0) : "the runs of " + times);
  }
}
