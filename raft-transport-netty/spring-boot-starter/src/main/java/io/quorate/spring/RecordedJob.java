// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring;

import io.quorate.structures.ReplicatedMap;
import io.quorate.structures.Versioned;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A job whose schedule belongs to the cluster. Each server polls, and the leader starts a due run
 * only after a compare-and-set has recorded the start. So two servers that both believe that they
 * lead cannot both start it, and a new leader knows whether a run is overdue.
 */
final class RecordedJob {
  /** The map of the structures that has a {@link LastRun} for each job. */
  static final String MAP = "quorate.scheduled";

  private static final Logger LOG = LoggerFactory.getLogger(LeaderOnly.class);
  private static final Duration POLL = Duration.ofMillis(500);

  /** A failing request blocks a thread of the scheduler, which other tasks need too. */
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** A record that is further ahead comes from a wrong clock, and would put the job off. */
  private static final Duration MAX_SKEW = Duration.ofHours(1);

  /** The place of the record of one job. */
  interface Store {
    Versioned<String> read();

    /** Returns whether the record was still the expected one. */
    boolean write(Versioned<String> expected, String text);

    static Store in(ReplicatedMap<String> map, String key) {
      return new Store() {
        @Override
        public Versioned<String> read() {
          return map.getVersioned(key);
        }

        @Override
        public boolean write(Versioned<String> expected, String text) {
          return map.compareAndSet(key, expected, text);
        }
      };
    }
  }

  private final String name;
  private final Schedule schedule;
  private final Store store;
  private final BooleanSupplier leads;
  private final Clock clock;
  private final Instant born;

  /** Admits one poll at a time, and so guards the other fields. */
  private final AtomicBoolean isBusy = new AtomicBoolean();

  /** The id of this server's next run. */
  private String id = UUID.randomUUID().toString();

  /** The last run as far as this server knows. A later one can only put the next run off. */
  private @Nullable LastRun known;

  /** Whether the cluster may have recorded a start for which no run has followed. */
  private boolean isUnsure;

  /** Time of the last poll, if this server led then. */
  private @Nullable Instant ledAt;

  private Instant retryAt = Instant.MIN;
  private volatile @Nullable Instant due;

  RecordedJob(String name, Schedule schedule, Store store, BooleanSupplier leads, Clock clock) {
    this.name = name;
    this.schedule = schedule;
    this.store = store;
    this.leads = leads;
    this.clock = clock;
    this.born = clock.instant();
  }

  /** Returns the time of the next poll. */
  Instant nextPoll() {
    Instant now = clock.instant();
    Instant next = due;
    return next != null && next.isAfter(now) && next.isBefore(now.plus(POLL))
        ? next
        : now.plus(POLL);
  }

  /** Runs the job on this thread if its start is due here. It throws what the job throws. */
  void poll(Runnable job) {
    if (!isBusy.compareAndSet(false, true)) {
      return; // A scheduler with a thread for each task polls during a run.
    }
    try {
      LastRun run = tryToStart();
      if (run != null) {
        try {
          job.run();
        } finally {
          recordEnd(run);
        }
      }
    } finally {
      isBusy.set(false);
    }
  }

  private @Nullable LastRun tryToStart() {
    Instant now = clock.instant();
    Instant horizon = now.minus(Schedule.GRACE);
    if (ledAt != null && ledAt.isBefore(horizon)) {
      horizon = ledAt; // Other tasks have kept the scheduler busy. Spring would run the job late.
    }
    ledAt = leads.getAsBoolean() ? now : null;
    // A server that has lost the leadership during its write still owes the run.
    boolean mayStart = ledAt != null || isUnsure;
    boolean isPausing = now.isBefore(retryAt) && !now.plus(RETRY).isBefore(retryAt);
    if (!mayStart || isPausing || (known != null && !isAhead(known) && !isDue(known, horizon))) {
      return null;
    }
    try {
      return recordStart(horizon);
    } catch (RuntimeException e) {
      retryAt = clock.instant().plus(RETRY);
      LOG.warn("{} waits, because the structures cannot record its start: {}", name, e.toString());
      return null;
    }
  }

  private @Nullable LastRun recordStart(Instant horizon) {
    Versioned<String> stored = store.read();
    Optional<LastRun> found = LastRun.parse(stored.value());
    boolean isOwn = found.isPresent() && found.get().id().equals(id);
    Instant now = clock.instant();
    // An earlier leader that records nothing may have run a cron job since this process began.
    Instant since = schedule instanceof Schedule.Cron ? now : born;
    LastRun last = isOwn && known != null ? known : found.orElse(LastRun.none(since));
    boolean isAhead = isAhead(last);
    if (isAhead) {
      LOG.warn("{} is recorded for {}, so a clock is wrong. It counts from now.", name, last.end());
      last = new LastRun(now, now, last.id());
    }
    if (!isDue(last, horizon)) {
      // Without a record, the next leader could not tell a missed run from one before the job's
      // time.
      boolean isStored = (found.isPresent() && !isAhead) || store.write(stored, last.text());
      known = isStored ? last : null;
      isUnsure = false;
      return null;
    }
    known = last;
    if (ledAt == null && !isOwn) {
      return null; // The write may still arrive, unless the leader overtakes it.
    }
    LastRun run = new LastRun(now, now, id);
    isUnsure = true;
    if (!store.write(stored, run.text())) {
      return null;
    }
    isUnsure = false;
    id = UUID.randomUUID().toString();
    known = run;
    return run;
  }

  private boolean isAhead(LastRun last) {
    return last.end().isAfter(clock.instant().plus(MAX_SKEW));
  }

  private boolean isDue(LastRun last, Instant horizon) {
    Instant next = schedule.next(last, born, horizon, clock);
    due = next;
    return next != null && !next.isAfter(clock.instant());
  }

  private void recordEnd(LastRun run) {
    if (!schedule.countsFromEnd()) {
      return;
    }
    Instant now = clock.instant();
    LastRun ended =
        new LastRun(run.start(), now.isAfter(run.start()) ? now : run.start(), run.id());
    known = ended;
    try {
      Versioned<String> stored = store.read();
      if (run.text().equals(stored.value())) {
        boolean unused = store.write(stored, ended.text());
      }
    } catch (RuntimeException e) {
      LOG.warn("The end of {} is not recorded, so its start counts: {}", name, e.toString());
    }
  }
}
