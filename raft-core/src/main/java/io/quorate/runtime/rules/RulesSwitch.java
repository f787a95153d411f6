// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.rules;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.proposal.AutomaticEntries;
import io.quorate.session.LogRules;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a leader begin the current rules of its group before its first command; see
 * {@link LogRules}. If a group that began on preview 9 or earlier cannot have them yet, its
 * commands go on under the old rules, and the leader tries again.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class RulesSwitch {
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final long MIN_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long MAX_BACKOFF_NANOS = TimeUnit.MINUTES.toNanos(10);

  /** A pause is at least this many times as long as the attempt, during which commands wait. */
  private static final int PAUSE_FACTOR = 20;

  private static final int MAX_PART_BYTES = 256 << 10;

  private final RaftCore core;
  private final NodeContext node;
  private final ApplyParts<?, ?> apply;
  private final Bytes secret;

  /** The last term in which this server has led under the old rules. */
  private long term;

  /** Time of the next step in that term, or Long.MAX_VALUE once the entries are in the log. */
  private long dueAt;

  private long backoff;
  private long attemptAt;
  private @Nullable UpgradeFinish attempt;
  private volatile @Nullable String refusal;

  /**
   * Creates the switch of a node.
   *
   * @param secret for the case that this server begins the rules; no bytes if its state machine has
   *     no rules
   */
  public RulesSwitch(RaftCore core, NodeContext node, ApplyParts<?, ?> apply, Bytes secret) {
    this.core = core;
    this.node = node;
    this.apply = apply;
    this.secret = secret;
  }

  /** Returns whether this server's state is under the old rules. For any thread. */
  public boolean hasOldRules() {
    return !secret.isEmpty() && !apply.hasCurrentRules();
  }

  /** Returns why this server has last failed to finish the upgrade, or null. For any thread. */
  public @Nullable String refusal() {
    return hasOldRules() ? refusal : null;
  }

  /** Appends the entries that are due. Call this in each batch, before the core gets commands. */
  public void beforeCommands(long now, Consumer<Input> toCore) {
    if (!leadsUnderOldRules()) {
      attempt = null;
      return;
    } else if (term != core.term()) {
      term = core.term();
      attempt = null;
      refusal = null;
      backoff = 0;
      dueAt = now;
    }
    if (attempt == null && now >= dueAt) {
      attempt = new UpgradeFinish(core, apply, /* isFirst= */ backoff == 0);
      attemptAt = now;
    }
    if (attempt == null) {
      return;
    }
    try {
      Bytes state = hasNoCommands() ? Bytes.EMPTY : attempt.advance(now);
      // If the core refuses the entries, as during a transfer, it would refuse commands too.
      boolean isDone = state != null && append(state, toCore);
      attempt = isDone ? null : attempt;
      dueAt = isDone ? Long.MAX_VALUE : now + POLL_NANOS;
    } catch (UpgradeFinish.Refused e) {
      attempt = null;
      refusal = e.getMessage();
      long pause = Math.max(2 * backoff, backoff == 0 ? 0 : PAUSE_FACTOR * (now - attemptAt));
      backoff = Math.clamp(pause, MIN_BACKOFF_NANOS, MAX_BACKOFF_NANOS);
      dueAt = now + backoff;
    }
  }

  private boolean leadsUnderOldRules() {
    return hasOldRules() && core.isLeader();
  }

  /** Returns whether the log has only configurations and the first entries of terms. */
  private boolean hasNoCommands() {
    for (long index = 1; index <= core.lastIndex(); index++) {
      SnapshotMetadata at = core.snapshotAt(index);
      if (at == null
          || core.termAt(index - 1) < 0
          || (at.configurationIndex() != index && core.termAt(index) == core.termAt(index - 1))) {
        return false;
      }
    }
    return true;
  }

  /** Appends all parts at once, and returns whether the core has taken them. */
  private boolean append(Bytes state, Consumer<Input> toCore) {
    long last = core.lastIndex();
    int maxEntryBytes = (int) Math.min(MAX_PART_BYTES, node.config().maxBatchBytes());
    toCore.accept(new Input.Proposals(LogRules.entries(secret, state, maxEntryBytes).stream()
        .<Proposal>map(payload -> new AutomaticEntries.Unasked(EntryKind.EXTENSION, payload))
        .toList()));
    return core.lastIndex() > last;
  }

  /** Returns whether this leader must append neither commands nor automatic entries now. */
  public boolean holdsCommands() {
    return leadsUnderOldRules() && (attempt != null || term != core.term());
  }

  /** Returns the time at which {@link #beforeCommands} has work, or Long.MAX_VALUE. */
  public long deadline(long now) {
    if (!leadsUnderOldRules()) {
      return Long.MAX_VALUE;
    }
    return term == core.term() ? dueAt : now;
  }
}
