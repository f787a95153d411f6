// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.proposal;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a leader append the entries that nobody proposes: an empty one when a timer is due, and the
 * one that sets the limits of the idempotency keys. Nobody waits for their outcome. The leader only
 * looks again whether the applied state still needs one.
 */
public final class AutomaticEntries {
  /** An entry that has no caller. */
  public record Unasked(EntryKind kind, Bytes command) implements Proposal {}

  /** What the applied state needs. */
  public interface Needs {
    long appliedIndex();

    /** Returns the time for which the state needs an entry, or Long.MAX_VALUE. */
    long deadline();

    /** Returns this server's limits of the keys if the state has others or none, or else null. */
    @Nullable
    Bytes missingLimits();
  }

  private static final Unasked EMPTY = new Unasked(EntryKind.NO_OP, Bytes.EMPTY);

  /** Shortest time between two empty entries, so that many timers share one. */
  private static final long TIMER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Pause after the core has refused the limits, as during a transfer. */
  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Longest sleep, after which the leader reads its wall clock again. */
  private static final long MAX_WAIT_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private final RaftCore core;
  private final Needs needs;
  private long timerNotBefore;
  private long limitsNotBefore;

  /** Last term in which this server has appended its limits. */
  private long limitsTerm;

  public AutomaticEntries(RaftCore core, Needs needs) {
    this.core = core;
    this.needs = needs;
  }

  /** Proposes the entries that are due. */
  public void beforeFlush(long now, Consumer<Input> toCore) {
    if (limitsAt() <= now) {
      limitsNotBefore = now + RETRY_NANOS;
      beforeCommands(toCore);
    }
    if (timerAt(now) <= now) {
      timerNotBefore = now + TIMER_NANOS;
      toCore.accept(new Input.Proposals(List.of(EMPTY)));
    }
  }

  /**
   * Proposes the limits of the keys if they are missing, so that they precede each command of this
   * leader. If the core refuses them, it also refuses the commands that follow at once.
   */
  public void beforeCommands(Consumer<Input> toCore) {
    Bytes limits = limitsToAppend();
    if (limits != null) {
      long last = core.lastIndex();
      toCore.accept(new Input.Proposals(List.of(new Unasked(EntryKind.EXTENSION, limits))));
      limitsTerm = core.lastIndex() > last ? core.term() : limitsTerm;
    }
  }

  /** Returns the time at which {@link #beforeFlush} has work, or Long.MAX_VALUE. */
  public long deadline(long now) {
    return Math.min(limitsAt(), timerAt(now));
  }

  private long limitsAt() {
    return limitsToAppend() != null ? limitsNotBefore : Long.MAX_VALUE;
  }

  private @Nullable Bytes limitsToAppend() {
    return core.isLeader() && core.term() != limitsTerm ? needs.missingLimits() : null;
  }

  private long timerAt(long now) {
    long deadline = needs.deadline();
    if (deadline == Long.MAX_VALUE || !core.isLeader()) {
      return Long.MAX_VALUE;
    }
    if (core.entryTime() >= deadline && needs.appliedIndex() < core.lastIndex()) {
      return Long.MAX_VALUE; // An entry on its way will do, and its end wakes the loop.
    }
    long millis = Math.min(Math.max(0, deadline - core.clusterTime(now)), MAX_WAIT_MILLIS);
    return Math.max(now + TimeUnit.MILLISECONDS.toNanos(millis), timerNotBefore);
  }
}
