// SPDX-License-Identifier: Apache-2.0
package io.quorate.spring.schedule;

import static java.util.Objects.requireNonNullElse;

import io.quorate.model.Internal;
import io.quorate.spring.LeaderOnly;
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
 *
 * <p>A cron run is left out if nobody has led for {@link Schedule#GRACE}. It can also be late
 * because it waits for a busy scheduler, which the next leader cannot see. So a leader notes such a
 * run in the record again and again, and the next leader owes the run if the last note is recent.
 */
@Internal
public final class RecordedJob {
  /** The map of the structures that has a {@link LastRun} for each job. */
  public static final String MAP = "quorate.scheduled";

  private static final Logger LOG = LoggerFactory.getLogger(LeaderOnly.class);
  private static final Duration POLL = Duration.ofMillis(500);

  /** A failing request blocks a thread of the scheduler, which other tasks need too. */
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** Time after which a late cron run is noted, and after which the note is renewed. */
  private static final Duration NOTE = Duration.ofSeconds(10);

  /** A record that is further ahead comes from a wrong clock, and would put the job off. */
  private static final Duration MAX_SKEW = Duration.ofHours(1);

  /** The place of the record of one job. */
  public interface Store {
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
  private final MissedRunLog missedRuns;

  /** Admits one poll at a time, and so guards the fields that only polls write. */
  private final AtomicBoolean isBusy = new AtomicBoolean();

  /** The id of this server's next run. */
  private String id = UUID.randomUUID().toString();

  /** The last run as far as this server knows. A later one can only put the next run off. */
  private volatile @Nullable LastRun known;

  /** Whether the cluster may have recorded a start for which no run has followed. */
  private boolean isUnsure;

  /** Time at which this server was first seen to lead, if it still does. Guarded by this. */
  private @Nullable Instant leadsSince;

  /** The leadership in which {@link #known} was read. Other leaders may have added a note. */
  private volatile @Nullable Instant knownSince;

  private volatile boolean isRunning;

  /** Time at which {@link #noteWaiting} has last read the record. Only that method uses it. */
  private Instant lookedAt = Instant.EPOCH;

  private Instant retryAt = Instant.MIN;
  private volatile @Nullable Instant due;

  public RecordedJob(
      String name, Schedule schedule, Store store, BooleanSupplier leads, Clock clock) {
    this.name = name;
    this.schedule = schedule;
    this.store = store;
    this.leads = leads;
    this.clock = clock;
    this.born = clock.instant();
    this.missedRuns = new MissedRunLog(name, schedule, clock);
  }

  /** Returns the time of the next poll. */
  public Instant nextPoll() {
    Instant now = clock.instant();
    Instant next = due;
    return next != null && next.isAfter(now) && next.isBefore(now.plus(POLL))
        ? next
        : now.plus(POLL);
  }

  /** Returns the time until the next run. A server that has never led can only estimate it. */
  public Duration untilNextRun() {
    LastRun last = known;
    Instant next = schedule.upcoming(last == null ? LastRun.none(born) : last, born, clock);
    return next == null ? Duration.ZERO : Duration.between(clock.instant(), next);
  }

  /** Runs the job on this thread if its start is due here. It throws what the job throws. */
  public void poll(Runnable job) {
    if (!isBusy.compareAndSet(false, true)) {
      return; // A scheduler with a thread for each task polls during a run.
    }
    try {
      LastRun run = tryToStart();
      if (run != null) {
        isRunning = true;
        try {
          job.run();
        } finally {
          recordEnd(run);
        }
      }
    } finally {
      isRunning = false;
      isBusy.set(false);
    }
  }

  /**
   * Notes in the record that a cron run waits, if this server leads. One thread must call it
   * regularly, also while the scheduler is busy or has stopped. It throws what the store throws.
   */
  public void noteWaiting() {
    Instant since = observeLeadership();
    Instant now = clock.instant();
    LastRun last = known;
    if (since == null
        || isRunning
        || Duration.between(lookedAt, now).abs().compareTo(NOTE) < 0
        || (last != null && since.equals(knownSince) && lateRun(last, since) == null)) {
      return;
    }
    lookedAt = now;
    Versioned<String> stored = store.read();
    LastRun found = LastRun.parse(stored.value()).orElse(null);
    Instant late = found == null ? null : lateRun(found, since);
    if (found == null) {
      var _ = store.write(stored, LastRun.none(now).text());
    } else if (late != null) {
      var _ = store.write(stored, found.with(new LastRun.Waiting(late, now)).text());
    }
  }

  private @Nullable Instant lateRun(LastRun last, Instant since) {
    Instant next = schedule.next(last, born, horizon(last, since), clock);
    return next == null || next.plus(NOTE).isAfter(clock.instant()) ? null : next;
  }

  /** Returns the time since which this server leads, or null if it does not. */
  private synchronized @Nullable Instant observeLeadership() {
    Instant now = clock.instant();
    if (!leads.getAsBoolean()) {
      leadsSince = null;
    } else if (leadsSince == null || leadsSince.isAfter(now)) {
      leadsSince = now;
    }
    return leadsSince;
  }

  /** Returns the time until which cron runs are missed for good, for a leader since this time. */
  private static Instant horizon(LastRun last, Instant since) {
    Instant horizon = since.minus(Schedule.GRACE);
    LastRun.Waiting waiting = last.waiting();
    return waiting != null
            && !waiting.due().isAfter(horizon)
            && !waiting.notedAt().plus(NOTE).isBefore(horizon)
        ? waiting.due().minusSeconds(1)
        : horizon;
  }

  private @Nullable LastRun tryToStart() {
    Instant since = observeLeadership();
    Instant now = clock.instant();
    boolean isPausing = now.isBefore(retryAt) && !now.plus(RETRY).isBefore(retryAt);
    // A server that has lost the leadership during its write still owes the run.
    if (isPausing || !(isUnsure || (since != null && mayBeDue(since)))) {
      return null;
    }
    try {
      return recordStart(since);
    } catch (RuntimeException e) {
      retryAt = clock.instant().plus(RETRY);
      LOG.warn("{} waits, because the structures cannot record its start: {}", name, e.toString());
      return null;
    }
  }

  private boolean mayBeDue(Instant since) {
    LastRun last = known;
    return last == null
        || !since.equals(knownSince)
        || isAhead(last)
        || dueRun(last, horizon(last, since)) != null;
  }

  private @Nullable LastRun recordStart(@Nullable Instant since) {
    Versioned<String> stored = store.read();
    Optional<LastRun> found = LastRun.parse(stored.value());
    boolean isOwn = found.isPresent() && found.get().id().equals(id);
    Instant now = clock.instant();
    // An earlier leader that records nothing may have run a cron job since this process began.
    Instant begin = schedule instanceof Schedule.Cron ? now : born;
    LastRun before = known;
    LastRun last = isOwn && before != null ? before : found.orElse(LastRun.none(begin));
    boolean isAhead = isAhead(last);
    if (isAhead) {
      LOG.warn("{} is recorded for {}, so a clock is wrong. It counts from now.", name, last.end());
      last = new LastRun(now, now, last.id());
    }
    Instant horizon = horizon(last, since == null ? now : since);
    missedRuns.missed(last.end(), horizon);
    Instant time = dueRun(last, horizon);
    if (time == null) {
      // Without a record, the next leader could not tell a missed run from one before the job's
      // time.
      boolean isStored = (found.isPresent() && !isAhead) || store.write(stored, last.text());
      known = isStored ? last : null;
      knownSince = since;
      isUnsure = false;
      return null;
    }
    // The start replaces the note in the record, and its outcome may stay unknown.
    known = since == null ? last : last.with(new LastRun.Waiting(time, now));
    knownSince = since;
    if (since == null && !isOwn) {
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

  /** Returns the time of the next run, if that has come. */
  private @Nullable Instant dueRun(LastRun last, Instant horizon) {
    Instant next = schedule.next(last, born, horizon, clock);
    due = next;
    return next == null || next.isAfter(clock.instant()) ? null : next;
  }

  private void recordEnd(LastRun run) {
    if (!schedule.countsFromEnd()) {
      return;
    }
    Instant now = clock.instant();
    LastRun ended =
        new LastRun(run.start(), now.isAfter(run.start()) ? now : run.start(), run.id());
    known = ended;
    missedRuns.overtaken(requireNonNullElse(due, run.start()), ended.end());
    try {
      Versioned<String> stored = store.read();
      // Another leader may have added a note meanwhile.
      if (LastRun.parse(stored.value()).map(found -> found.with(null)).equals(Optional.of(run))) {
        var _ = store.write(stored, ended.text());
      }
    } catch (RuntimeException e) {
      LOG.warn("The end of {} is not recorded, so its start counts: {}", name, e.toString());
    }
  }
}
