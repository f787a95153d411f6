// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.rules;

import io.quorate.core.RaftCore;
import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.core.api.Proposal;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryKind;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.feature.MemberPings;
import io.quorate.runtime.proposal.AutomaticEntries;
import io.quorate.session.LogRules;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Lets a leader begin the current rules of its group; see {@link LogRules}. It does so by itself
 * before the first command of a new group, unless a member runs preview 9 or may return to it. Any
 * other group gets them when an operator finishes its upgrade.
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

  /** Time for which a leader waits for members that have not told their release. */
  private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final long ASK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final int MAX_PART_BYTES = 256 << 10;

  private final RaftCore core;
  private final NodeContext node;
  private final ApplyParts<?, ?> apply;
  private final MemberPings pings;
  private final Start start;

  /** Last index of the log when the node started. */
  private final long foundIndex;

  /** The last term in which this server has led, and since when. */
  private long term;

  private long ledSince;

  /** This leader has not decided yet with which rules its new group begins. */
  private boolean isFounding;

  /** This leader has appended the beginning of the current rules. */
  private boolean hasAppended;

  /** The requests to finish the upgrade, and the term in which they have arrived. */
  private final List<ChangeRequest> requests = new ArrayList<>();

  private long requestTerm;
  private long requestedAt;
  private @Nullable UpgradeFinish finish;

  private long askAt = Long.MIN_VALUE;
  private volatile boolean isUnfinished;

  public RulesSwitch(
      RaftCore core, NodeContext node, ApplyParts<?, ?> apply, MemberPings pings, Start start) {
    this.core = core;
    this.node = node;
    this.apply = apply;
    this.pings = pings;
    this.start = start;
    this.foundIndex = core.lastIndex();
  }

  private boolean hasOldRules() {
    return !start.secret.isEmpty() && !apply.hasCurrentRules();
  }

  /** Asks the first members for their releases early, so that the first command need not wait. */
  public void onConfiguration(ClusterConfiguration configuration) {
    if (start.isLogNew && core.lastIndex() == 0) {
      pings.post(new MemberPings.Ask(unknownAmong(configuration.members())));
    }
  }

  private List<NodeId> unknownAmong(List<NodeId> members) {
    return members.stream()
        .filter(member -> !member.equals(node.self()) && !pings.isKnown(member))
        .toList();
  }

  /** Takes a request to finish the upgrade. If this leader's term ends first, it gets no answer. */
  public void finish(ChangeRequest request) {
    dropOldRequests();
    if (requests.isEmpty()) {
      requestTerm = core.term();
      requestedAt = node.workers().nanoTime();
    }
    requests.add(request);
    askAt = requestedAt;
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
      ledSince = now;
      hasAppended = false;
      isFounding = start.isLogNew && hasNoCommands();
    }
    if (isFounding) {
      found(now, toCore);
    } else if (!requests.isEmpty()) {
      askAt = now + ASK_NANOS;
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
    ClusterConfiguration configuration = core.configurationAt(core.lastIndex());
    if (start.isWitness) {
      return refusal("a witness leads, which has no state. Try again later");
    } else if (!hasOldRules()) {
      return new ChangeOutcome.Done(configuration);
    } else if (hasAppended) {
      return null;
    }
    List<NodeId> unknown = unknownAmong(configuration.members());
    if (finish == null && !unknown.isEmpty() && now - requestedAt < ANSWER_NANOS) {
      pings.post(new MemberPings.Ask(unknown));
      return null;
    } else if (configuration.members().stream().anyMatch(this::mayRunPreview9)) {
      return refusal(whyNotFinish(configuration.members()));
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

  /** Returns whether a member has not told a later release than preview 9. For any thread. */
  public boolean mayRunPreview9(NodeId member) {
    return !member.equals(node.self()) && pings.mayBePreview9(member);
  }

  public boolean knowsReleaseOf(NodeId member) {
    return pings.isKnown(member);
  }

  /** Returns why those of these members that may run preview 9 are in the way. */
  public String whyNotFinish(List<NodeId> members) {
    return members.stream().filter(this::mayRunPreview9).toList()
        + " may still run preview 9: start each member with this release, or remove it";
  }

  /** Returns whether the upgrade of a group with these members can be finished. For any thread. */
  public boolean awaitsFinish(List<NodeId> members) {
    return isUnfinished && hasOldRules() && members.stream().noneMatch(this::mayRunPreview9);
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

  private void found(long now, Consumer<Input> toCore) {
    List<NodeId> members = core.configurationAt(core.lastIndex()).members();
    List<NodeId> unknown = unknownAmong(members);
    if (members.stream().anyMatch(pings::mayRollBack)) {
      isFounding = false;
    } else if (unknown.isEmpty() || now - ledSince >= ANSWER_NANOS) {
      // The core refuses the entry during a transfer, for example.
      isFounding = !append(Bytes.EMPTY, toCore);
      askAt = now + ASK_NANOS;
    } else if (now >= askAt) {
      pings.post(new MemberPings.Ask(unknown));
      askAt = now + ASK_NANOS;
    }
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

  /** Tells the server whether the upgrade is unfinished, and returns the time of the next call. */
  public long tick(long now) {
    boolean isNow = knowsOldRules();
    if (isNow != isUnfinished) {
      isUnfinished = isNow;
      pings.post(new MemberPings.Unfinished(node.group(), isNow));
    }
    if (isFounding || !requests.isEmpty()) {
      return askAt;
    }
    return holdsCommands() ? now : Long.MAX_VALUE;
  }

  /**
   * Returns whether the group has the rules of preview 9, and this server is not just replaying old
   * entries. A follower with a new log cannot tell that.
   */
  private boolean knowsOldRules() {
    // The applier changes the rules before it tells the index.
    long applied = Math.max(core.lastApplied(), apply.appliedIndex());
    if (!hasOldRules()) {
      return false;
    }
    if (core.isLeader() && core.termAt(applied) == core.term()) {
      return !isFounding && term == core.term() && (!hasAppended || !start.isLogNew);
    }
    return !start.isLogNew && applied >= Math.min(foundIndex, core.lastIndex());
  }
}
