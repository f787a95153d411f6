// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.digest;

import io.quorate.DurableStateMachine;
import io.quorate.StateMachine;
import io.quorate.TimedStateMachine;
import io.quorate.core.api.Input;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.StateDigest;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.hook.FrozenDigest;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StateSize;
import io.quorate.text.Failures;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Asks the state machine for digests of its state, on the thread of the applier. All servers must
 * do that at the same indexes. So this object does it before the first entry of each second, by the
 * time in the entries. It also does it after the last entry, once none has followed for a second.
 *
 * <p>A large state has a longer period, which begins with one of those seconds. So servers that
 * differ about its size still meet. If the state machine can freeze its state, the
 * {@link DigestWorker} computes these digests.
 *
 * <p>A replay or a catch-up can pass a second with each entry, and nobody compares those digests.
 * So old entries get digests only at the pace of this server's own time. They get some, so that a
 * server whose clock is ahead, or that stays behind, is still compared.
 *
 * <p>The distance to the commit index cannot replace the age, because a follower that catches up
 * applies each batch as it arrives.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class DigestScheduler {
  private static final SafeLogger LOG = SafeLogger.limited(DigestScheduler.class);
  private static final LogLimit FAILURES = new LogLimit();
  private static final long INTERVAL_MILLIS = 1000;
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS);

  /** Size of a state's JSON from which a digest in each second would take too much time. */
  private static final long LARGE_BYTES = 4_000_000;

  private static final long LARGE_INTERVAL_MILLIS = 30_000;

  /** Age from which on an entry is old, by the wall clock of this server. */
  private static final long OLD_MILLIS = 10_000;

  /** Least pause before the digest of an old entry, in durations of the last digest. */
  private static final int PAUSE_IN_DIGESTS = 10;

  private final StateMachine<?, ?> stateMachine;
  private final NodeContext node;
  private final Supplier<EntryId> lastApplied;
  private final DigestWriter writer;
  private final ReplayCheck replay;
  private final DigestWorker worker;

  /** Time in the entries from which on the next digest is due. */
  private long dueAt;

  /** Time before which old entries get no digest, on the clock of the workers. */
  private long pausedUntil = Long.MIN_VALUE;

  /** Index of the last applied entry. */
  private long applied;

  /** Index of the last applied entry at the last call of {@link #onTime}. */
  private long seen;

  /** Index of the newest digest. */
  private long digested;

  /** Time at which no entry will have followed for long enough, on the clock of the workers. */
  private long quietAt = Long.MAX_VALUE;

  /** The core has received a digest. */
  private boolean hasDigests;

  private boolean hasCaughtUp;

  /**
   * Creates the object for a node that has just started.
   *
   * @param lastApplied returns the last entry that the state contains
   */
  public DigestScheduler(
      StateMachine<?, ?> stateMachine,
      NodeContext node,
      Supplier<EntryId> lastApplied,
      DigestParts parts) {
    this.applied = lastApplied.get().index();
    this.stateMachine = stateMachine;
    this.node = node;
    this.lastApplied = lastApplied;
    this.writer = parts.writer();
    this.replay = parts.replay();
    this.worker = parts.worker();
    skipIfAhead();
  }

  /**
   * Returns whether a state that was stored may contain the timers of the next entry. A database
   * commits them before a command that fails. The digest is comparable again after that entry.
   */
  static boolean mayBeAhead(StateMachine<?, ?> stateMachine) {
    return stateMachine instanceof TimedStateMachine && stateMachine instanceof DurableStateMachine;
  }

  private void skipIfAhead() {
    if (mayBeAhead(stateMachine)) {
      digested = Math.max(digested, applied);
    }
  }

  /**
   * Drops the digest before an old entry during a pause. Call this first for each entry, so that
   * {@link #isDueBefore} and {@link #beforeEntry} agree whatever time passes between them.
   */
  public void skipIfOld(LogEntry entry) {
    if (isDueBefore(entry)
        && node.workers().nanoTime() < pausedUntil
        && node.workers().clockMillis() - entry.time() >= OLD_MILLIS) {
      dueAt = dueAfter(entry);
    }
  }

  private long intervalMillis() {
    return StateSize.of(stateMachine).jsonBytes() < LARGE_BYTES
        ? INTERVAL_MILLIS
        : LARGE_INTERVAL_MILLIS;
  }

  /**
   * A period ends with a first second, because stored digests and other servers have that phase.
   */
  private long dueAfter(LogEntry entry) {
    long interval = intervalMillis();
    return entry.time() - Math.floorMod(entry.time() - INTERVAL_MILLIS, interval) + interval;
  }

  public boolean isDueBefore(LogEntry entry) {
    return entry.time() >= dueAt;
  }

  /** Takes a digest if it is due before this entry. */
  public void beforeEntry(LogEntry entry) {
    if (isDueBefore(entry)) {
      dueAt = dueAfter(entry);
      long begin = node.workers().nanoTime();
      takeAside(entry.index() - 1);
      long end = node.workers().nanoTime();
      pausedUntil = end + Math.max(INTERVAL_NANOS / 2, PAUSE_IN_DIGESTS * (end - begin));
    }
  }

  /** Notes that the state contains all entries up to this one. */
  public void onApplied(long last) {
    applied = last;
  }

  /** Notes that the state contains a command that counts as failed. */
  public void onStateWrong() {
    worker.cancel();
  }

  /** Notes that a snapshot has replaced the state. */
  public void onRestored() {
    applied = lastApplied.get().index();
    skipIfAhead();
    worker.cancel();
    replay.onRestored();
    writer.onRestored();
  }

  /**
   * Takes a digest if no entry has followed for long enough. Returns the time of the next check.
   */
  public long onTime(long now) {
    if (applied != seen || (now - quietAt >= 0 && worker.isBusy())) {
      seen = applied;
      quietAt = now + TimeUnit.MILLISECONDS.toNanos(intervalMillis());
    } else if (now - quietAt >= 0) {
      quietAt = Long.MAX_VALUE;
      takeAside(applied);
    }
    return quietAt;
  }

  /**
   * Takes a digest of the state with which this server has caught up, and returns whether the state
   * machine has digests. Only the first call takes one, because other servers seldom have the same
   * index, and many of these digests would push out the comparable ones.
   */
  public boolean onCaughtUp() {
    if (!hasCaughtUp) {
      hasCaughtUp = true;
      take(applied);
    }
    return hasDigests;
  }

  /** Takes a last digest, so that the next start can check every entry. */
  public void onClosing() {
    take(applied);
  }

  /** Returns whether the last digest before a stop can be much older than a second. */
  public boolean isPaced() {
    return StateSize.of(stateMachine).jsonBytes() > 0;
  }

  /** Lets the worker take a digest if the state machine can, unless the last one is under way. */
  private void takeAside(long index) {
    if (index <= digested || worker.isBusy()) {
      return;
    }
    FrozenDigest frozen = StateMachineHooks.digestLater(stateMachine);
    if (frozen == null) {
      take(index);
    } else {
      digested = index;
      worker.begin(lastApplied.get(), frozen);
    }
  }

  /** Takes the result of the worker, unless it has been given up. */
  public void onComputed(DigestWorker.Computed digest) {
    if (worker.takes(digest)) {
      report(digest.entry(), digest.entry().index(), digest.value());
    }
  }

  /** Takes a digest on this thread, in place of one that is under way. */
  private void take(long index) {
    if (worker.cancel() || index > digested) {
      digested = index;
      report(lastApplied.get(), index, orNone(stateMachine::digest));
    }
  }

  private void report(EntryId entry, long index, long value) {
    if (value == StateMachine.NO_DIGEST) {
      return;
    }
    replay.reportIfDone();
    writer.onDigest(entry, value);
    if (DigestVersion.isShared(
        node.config().digestVersion(), node.self(), node.core().status().configuration())) {
      hasDigests = true;
      node.core().tell(new Input.Digested(new StateDigest(index, value)));
    }
  }

  /** Returns the digest of the state, or {@code NO_DIGEST} if the state machine fails. */
  static long orNone(LongSupplier digest) {
    try {
      return digest.getAsLong();
    } catch (Throwable e) {
      FAILURES.log(
          end -> Failures.log(LOG, "the state machine failed to compute its digest" + end, e));
      return StateMachine.NO_DIGEST;
    }
  }
}
