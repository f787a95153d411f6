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
  record Unasked(EntryKind kind, Bytes command) implements Proposal {}

  /** What the applied state needs. */
  public interface Needs {
    long appliedIndex();

    /** Returns the time for which the state needs an entry, or Long.MAX_VALUE. */
    long deadline();

    /** Returns the extension entry that the state lacks, or null. */
    @Nullable
    Bytes missingExtension();

    /** Returns whether all members can take that entry. */
    boolean isExtensionSafe();
  }

  private static final Unasked EMPTY = new Unasked(EntryKind.NO_OP, Bytes.EMPTY);

  /** Shortest time between two empty entries, so that many timers share one. */
  private static final long TIMER_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  private static final long EXTENSION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** Longest sleep, after which the leader reads its wall clock again. */
  private static final long MAX_WAIT_MILLIS = TimeUnit.MINUTES.toMillis(1);

  private final RaftCore core;
  private final Needs needs;
  private long timerNotBefore;
  private long extensionNotBefore;

  /**
   * The term of the last look at the extension, and the entry that must be applied before the next.
   */
  private long term;

  private long awaited;

  public AutomaticEntries(RaftCore core, Needs needs) {
    this.core = core;
    this.needs = needs;
  }

  /** Proposes the entries that are due. */
  public void beforeFlush(long now, Consumer<Input> toCore) {
    if (extensionAt() <= now) {
      extensionNotBefore = now + EXTENSION_NANOS;
      proposeExtension(toCore);
    }
    if (timerAt(now) <= now) {
      timerNotBefore = now + TIMER_NANOS;
      toCore.accept(new Input.Proposals(List.of(EMPTY)));
    }
  }

  /** Returns the time at which {@link #beforeFlush} has work, or Long.MAX_VALUE. */
  public long deadline(long now) {
    return Math.min(extensionAt(), timerAt(now));
  }

  private long extensionAt() {
    return needs.missingExtension() != null && core.isLeader()
        ? extensionNotBefore
        : Long.MAX_VALUE;
  }

  private void proposeExtension(Consumer<Input> toCore) {
    if (!core.leads(term)) {
      // An entry of an earlier leader may be on its way.
      term = core.status().term();
      awaited = core.lastIndex();
    }
    if (needs.appliedIndex() >= awaited && needs.isExtensionSafe()) {
      Bytes extension = needs.missingExtension();
      if (extension != null) {
        toCore.accept(new Input.Proposals(List.of(new Unasked(EntryKind.EXTENSION, extension))));
        awaited = core.lastIndex();
      }
    }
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
