// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.core.RaftCore;
import io.quorate.model.EntryKind;
import io.quorate.runtime.request.CleanupSchedule;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.session.SessionId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The commands of this server's own callers that are not urgent, in the order of their arrival. A
 * command gets an attempt only if each earlier one has ended, is committed, or is ahead of it on
 * the way into the log of the present term.
 *
 * <p>A cursor separates the commands for which that is known from the others. It goes back to the
 * oldest command whenever one needs a retry, or the leader changes.
 *
 * <p>A new leader also waits for the outcomes of its numbered commands before it appends one
 * without a session, because only the former can be rejected.
 *
 * <p>A refusal for order fails no command, even with {@code retries(false)}.
 *
 * <p>These alternatives were rejected:
 *
 * <ul>
 *   <li>a check in {@code apply}, because earlier releases would apply other commands, which would
 *       end the rollback
 *   <li>an extension message with the predecessors, because there would be no order on a transport
 *       without extensions, or until a follower has learned the features of its leader
 *   <li>one message in flight, because a forwarded command would wait up to a round trip longer
 *   <li>a server that keeps early commands of clients, because only the client knows whether the
 *       missing command will come
 * </ul>
 */
final class OrderedCommandQueue<C, R> {
  static final long SHORT_PAUSE = TimeUnit.MILLISECONDS.toNanos(10);

  /** Pause after an overloaded leader. */
  static final long LONG_PAUSE = TimeUnit.MILLISECONDS.toNanos(500);

  /** Time in which a healthy cluster switches the idempotency keys on. */
  private static final long KEYS_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final ArrayDeque<PendingProposal<C, R>> passed = new ArrayDeque<>();
  private final ArrayDeque<PendingProposal<C, R>> held = new ArrayDeque<>();
  private final CleanupSchedule purge = new CleanupSchedule();

  /** Commands that have left their place, because the idempotency keys may stay off for long. */
  private final ArrayDeque<PendingProposal<C, R>> aside = new ArrayDeque<>(1);

  private long keysAwaitedSince = Long.MAX_VALUE;

  /** Earliest deadline of the commands without a key that have waited for the keys. */
  private long deadlineBehindKeys = Long.MAX_VALUE;

  /** The last pause was for an overloaded leader. */
  private boolean isOverloaded;

  /** A command had its number when the cursor passed it. */
  private boolean hasPassedNumbered;

  /** The pause that begins in this batch, or 0. */
  private long pause;

  private long pausedUntil = Long.MIN_VALUE;

  /** The cursor may be able to move, although no further input arrives. */
  private boolean isDue;

  void add(PendingProposal<C, R> command) {
    if (purge.isDue(size(), command)) {
      passed.removeIf(PendingRequest::isOver);
      held.removeIf(PendingRequest::isOver);
      aside.removeIf(PendingRequest::isOver);
      purge.done(size());
    }
    command.isInLine = true;
    command.isQueued = true;
    if (!held.isEmpty()) {
      command.isBehindOverload = isOverloaded;
      if (held.getFirst().lacksKeys() && !command.lacksKeys()) {
        deadlineBehindKeys = Math.min(deadlineBehindKeys, command.deadline);
      }
    }
    held.addLast(command);
  }

  private int size() {
    return passed.size() + held.size() + aside.size();
  }

  /** Offers a command of this line again after a pause, ahead of all later ones. */
  void retry(PendingProposal<C, R> command, long pauseNanos) {
    command.isQueued = true;
    command.isRetried = true;
    pause = Math.max(pause, pauseNanos);
    rewind();
  }

  /** Ends the pause, and looks at all commands anew. */
  void restart() {
    pause = 0;
    pausedUntil = Long.MIN_VALUE;
    isOverloaded = false;
    isDue = true;
    rewind();
  }

  private void rewind() {
    while (!passed.isEmpty()) {
      held.addFirst(passed.removeLast());
    }
    hasPassedNumbered = false;
  }

  /** Returns the next command that the core may get now, or null. */
  @Nullable
  PendingProposal<C, R> next(RaftCore core, @Nullable SessionId session, long now) {
    isDue = false;
    beginPause(now);
    while (!passed.isEmpty() && passed.getFirst().isOver()) {
      passed.removeFirst();
    }
    hasPassedNumbered &= !passed.isEmpty();
    while (!aside.isEmpty() && (aside.getLast().isOver() || !aside.getLast().lacksKeys())) {
      held.addFirst(aside.removeLast());
    }
    while (!held.isEmpty()) {
      PendingProposal<C, R> command = held.getFirst();
      if (command.isOver()) {
        held.removeFirst();
        continue;
      }
      // The applier may switch the keys on at any moment, also since the look at those aside.
      if (command.lacksKeys() && isWanted(command)) {
        if (!areKeysOverdue(core, now)) {
          return null;
        }
        aside.addLast(held.removeFirst());
        continue;
      } else if (!aside.isEmpty() && !aside.getLast().lacksKeys()) {
        held.addFirst(aside.removeLast());
        continue;
      }
      if (!mayPass(command, core, session, now)) {
        return null;
      }
      passed.addLast(held.removeFirst());
      hasPassedNumbered |= command.isOf(session);
      if (isWanted(command)) {
        command.isQueued = false;
        return command;
      }
    }
    pausedUntil = Long.MIN_VALUE;
    isOverloaded = false;
    return null;
  }

  /** Counts from when the state reaches the present term, because a replay may bring the keys. */
  private boolean areKeysOverdue(RaftCore core, long now) {
    if (keysAwaitedSince == Long.MAX_VALUE
        && core.leader() != null
        && core.termAt(core.lastApplied()) == core.term()) {
      keysAwaitedSince = now;
    }
    return now >= keysAwaitedSince
        && now - keysAwaitedSince >= Math.min(KEYS_NANOS, deadlineBehindKeys - now);
  }

  private boolean mayPass(
      PendingProposal<C, R> command, RaftCore core, @Nullable SessionId session, long now) {
    return switch (command.state()) {
      // A leader gives no numbers. If the session of earlier commands had ended, they would be
      // rejected and retried, while this one is applied.
      case WAITING ->
        !command.isQueued
            || ((now >= pausedUntil || !command.isRetried)
                && !(hasPassedNumbered && core.isLeader() && !command.isOf(session)));
      case OFFERED -> true;
      case APPENDED, TAKEN -> command.takenIn() == core.term();
      case COMMITTED -> command.kind() == EntryKind.COMMAND || command.isOf(session);
    };
  }

  private static boolean isWanted(PendingProposal<?, ?> command) {
    return command.isQueued && command.state() == PendingProposal.State.WAITING;
  }

  private void beginPause(long now) {
    if (pause > 0 && now >= pausedUntil) {
      pausedUntil = now + pause;
      isOverloaded = pause == LONG_PAUSE;
    }
    pause = 0;
  }

  boolean isHolding() {
    return !held.isEmpty();
  }

  /** Returns the commands that wait for an attempt. The caller must fail or retry each. */
  List<PendingProposal<C, R>> takeQueued() {
    List<PendingProposal<C, R>> queued =
        held.stream().filter(command -> isWanted(command) && !command.isOver()).toList();
    queued.forEach(command -> command.isQueued = false);
    return queued;
  }

  /** Returns the time at which {@link #next} may have a command, or Long.MAX_VALUE. */
  long deadline(long now) {
    beginPause(now);
    if (held.isEmpty() && aside.isEmpty()) {
      return Long.MAX_VALUE;
    } else if (now < pausedUntil) {
      return Math.min(pausedUntil, now + SHORT_PAUSE);
    }
    // Other threads end commands, and do not always wake the loop.
    return isDue ? now : now + SHORT_PAUSE;
  }
}
