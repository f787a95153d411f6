// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.rules;

import io.quorate.core.RaftCore;
import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.model.Bytes;
import io.quorate.model.EntryKind;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.proposal.AutomaticEntries;
import io.quorate.session.LogRules;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a leader begin the current rules of its group; see {@link LogRules}. It does so by itself
 * before the first command of a new group. A group that began on preview 9 or earlier gets them
 * when an operator finishes its upgrade.
 *
 * <p>Design: {@code docs/design/commands.md}.
 */
public final class RulesSwitch {
  /**
   * What a node knows at its start.
   *
   * @param secret for the case that this server begins the rules; no bytes if its state machine has
   *     no rules
   * @param isLogNew whether the log has the fact {@code NewLog}
   */
  public record Start(Bytes secret, boolean isLogNew, boolean isWitness) {}

  private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final int MAX_PART_BYTES = 256 << 10;

  private final RaftCore core;
  private final NodeContext node;
  private final ApplyParts<?, ?> apply;
  private final Start start;

  /** The last term in which this server has led. */
  private long term;

  /** This leader has yet to begin the current rules of its new group. */
  private boolean isFounding;

  /** This leader has appended the beginning of the current rules. */
  private boolean hasAppended;

  /** The requests to finish the upgrade, and the term in which they have arrived. */
  private final List<ChangeRequest> requests = new ArrayList<>();

  private long requestTerm;
  private @Nullable UpgradeFinish finish;

  private long retryAt = Long.MIN_VALUE;
  private volatile boolean isUnfinished;

  public RulesSwitch(RaftCore core, NodeContext node, ApplyParts<?, ?> apply, Start start) {
    this.core = core;
    this.node = node;
    this.apply = apply;
    this.start = start;
  }

  private boolean hasOldRules() {
    return !start.secret.isEmpty() && !apply.hasCurrentRules();
  }

  /** Takes a request to finish the upgrade. If this leader's term ends first, it gets no answer. */
  public void finish(ChangeRequest request) {
    dropOldRequests();
    requestTerm = core.term();
    requests.add(request);
    retryAt = node.workers().nanoTime();
  }

  private void dropOldRequests() {
    if (!requests.isEmpty() && !core.leads(requestTerm)) {
      requests.clear();
      finish = null;
    }
  }

  /**
   * Appends the entries that are due. Call this in each batch, before the core gets commands.
   *
   * @param ends gets the outcomes of the requests
   */
  public void beforeCommands(long now, Consumer<Input> toCore, Consumer<Effect.ChangeEnded> ends) {
    dropOldRequests();
    if (!hasOldRules() || !core.isLeader()) {
      isFounding = false;
    } else if (term != core.term()) {
      term = core.term();
      hasAppended = false;
      isFounding = start.isLogNew && hasNoCommands();
    }
    if (isFounding) {
      // The core refuses the entry during a transfer, for example.
      isFounding = !append(Bytes.EMPTY, toCore);
      retryAt = now + RETRY_NANOS;
    } else if (!requests.isEmpty()) {
      retryAt = now + RETRY_NANOS;
      ChangeOutcome outcome = advanceFinish(now, toCore);
      if (outcome != null) {
        requests.forEach(request -> ends.accept(new Effect.ChangeEnded(request, outcome)));
        requests.clear();
        finish = null;
      }
    }
  }

  /** Returns the outcome of the requests, or null if they must wait. */
  private @Nullable ChangeOutcome advanceFinish(long now, Consumer<Input> toCore) {
    if (start.isWitness) {
      return refusal("a witness leads, which has no state. Try again later");
    } else if (!hasOldRules()) {
      return new ChangeOutcome.Done(core.configurationAt(core.lastIndex()));
    } else if (hasAppended) {
      return null;
    }
    if (finish == null) {
      finish =
          new UpgradeFinish(core, apply, now, node.config().requestTimeout().toNanos());
    }
    try {
      Bytes state = finish.advance(now);
      if (state == null) {
        return null;
      }
      finish = null;
      return append(state, toCore)
          ? null
          : refusal("the leader hands over, or disks are full. Try again later");
    } catch (UpgradeFinish.Refused e) {
      return refusal(String.valueOf(e.getMessage()));
    }
  }

  private static ChangeOutcome refusal(String reason) {
    return new ChangeOutcome.Refused(reason);
  }

  /** Returns whether this server leads a group whose upgrade is not finished. For any thread. */
  public boolean awaitsFinish() {
    return isUnfinished && hasOldRules();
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
    toCore.accept(new Input.Proposals(LogRules.entries(start.secret, state, maxEntryBytes).stream()
        .<Proposal>map(payload -> new AutomaticEntries.Unasked(EntryKind.EXTENSION, payload))
        .toList()));
    hasAppended = core.lastIndex() > last;
    return hasAppended;
  }

  /** Returns whether this leader must append neither commands nor automatic entries now. */
  public boolean holdsCommands() {
    return isFounding
        || finish != null
        || (core.isLeader() && term != core.term() && hasOldRules());
  }

  /** Notes whether the upgrade is unfinished, and returns the time of the next call. */
  public long tick(long now) {
    isUnfinished = leadsUnderOldRules();
    if (isFounding || !requests.isEmpty()) {
      return retryAt;
    }
    return holdsCommands() ? now : Long.MAX_VALUE;
  }

  /** Returns whether this leader's group has the old rules, and not just the entries it replays. */
  private boolean leadsUnderOldRules() {
    // The applier changes the rules before it tells the index.
    long applied = Math.max(core.lastApplied(), apply.appliedIndex());
    return hasOldRules()
        && core.leads(term)
        && core.termAt(applied) == term
        && !isFounding
        && (!hasAppended || !start.isLogNew);
  }
}
