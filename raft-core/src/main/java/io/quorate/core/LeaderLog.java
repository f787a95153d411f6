// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.Refusal;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.CommitRule;
import io.quorate.core.quorum.Quorum;
import io.quorate.model.Bytes;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import java.util.List;

/** The work of a leader on its own log: it takes office, appends entries and commits them. */
record LeaderLog(NodeState state, LeadershipTransfer transfer, FullDisks fullDisks) {
  /** Makes this server the leader of its term, because it has won the election. */
  void takeOffice() {
    Leader leader = new Leader(state);
    followMembers(leader);
    state.become(leader);
    state.restartWait.onElected();
    state.applyStall.onElected(state.now);
    state.clocks.onElected(state.configuration(), state.now);
    // Entries of earlier terms commit only together with one of this term (§3.6.2), and before that
    // the leader can neither answer reads nor change the membership. So it appends one at once.
    if (state.log.lastIndex() == 0
        && state.configuration().version() < state.options.baseVersion()) {
      // After a bootstrap, the first commands would otherwise come before the raise.
      ClusterConfiguration first = state.configuration().withVersion(state.options.baseVersion());
      append(EntryKind.CONFIGURATION, first.toBytes());
    } else if (mustRepeatFirstConfiguration()) {
      append(EntryKind.CONFIGURATION, state.configuration().toBytes());
    } else {
      append(EntryKind.NO_OP, Bytes.EMPTY);
    }
  }

  /**
   * Returns whether the log must begin with the first configuration, which belongs to index 0.
   *
   * <p>A server that is added later learns the first version only from the log, and needs it before
   * the first command. A seed may have joined without the configuration. If it then had the longest
   * log, it would refuse all candidates and never be one.
   */
  private boolean mustRepeatFirstConfiguration() {
    ClusterConfiguration first = state.configuration();
    return state.log.configurationIndex() == 0
        && (first.version() > 1 || first.cluster().isKnown());
  }

  /** Tracks the progress of every member of the current configuration, and keeps what is known. */
  private void followMembers(Leader leader) {
    ClusterConfiguration configuration = state.configuration();
    leader.followers.forEach(follower -> follower.setLeaving(!configuration.isMember(follower.id)));
    for (NodeId member : configuration.members()) {
      if (!member.equals(state.self) && leader.follower(member) == null) {
        long next = state.log.lastIndex() + 1;
        leader.add(member, next, state);
      }
    }
  }

  /** Appends the proposals if this server leads. A follower has them forwarded to its leader. */
  void onProposals(List<Proposal> proposals) {
    NodeId knownLeader = state.role.leader();
    if (state.role instanceof Leader leader) {
      appendProposals(leader, proposals);
    } else if (knownLeader != null) {
      state.outbox.add(new Effect.Forward(proposals, knownLeader));
    } else {
      Refusal reason = state.role instanceof Role.Stopped ? Refusal.STOPPED : Refusal.NOT_LEADER;
      state.outbox.add(new Effect.ProposalsRefused(proposals, reason));
    }
  }

  private void appendProposals(Leader leader, List<Proposal> proposals) {
    if (transfer.isUnderWay() || state.options.witness()) {
      state.outbox.add(new Effect.ProposalsRefused(proposals, Refusal.TRANSFERRING));
      return;
    }
    if (!state.configuration().isMember(state.self)) {
      // This leader has appended its own removal, and would not learn the outcome of later entries.
      state.outbox.add(new Effect.ProposalsRefused(proposals, Refusal.TRANSFERRING));
      return;
    }
    if (!fullDisks.allowCommands(leader)) {
      state.outbox.add(new Effect.ProposalsRefused(proposals, Refusal.DISK_FULL));
      return;
    }
    EntryId first = new EntryId(state.log.lastIndex() + 1, state.currentTerm);
    long time = state.clocks.next(state.configuration(), state.now);
    for (Proposal proposal : proposals) {
      append(time, proposal.kind(), proposal.command());
      NodeId sender = proposal.sender();
      Progress waiting = sender == null ? null : leader.follower(sender);
      // An opening cannot fail. If it waited for a backlog, the sender's commands would pile up
      // behind it.
      boolean passes =
          proposal.kind() == EntryKind.OPEN_SESSION && state.lastApplied < state.commitIndex;
      if (waiting != null && !passes) {
        waiting.forwarded.add(state.log.lastIndex(), state.lastApplied);
      }
    }
    leader.thriftTrial.onAppended(state.log.lastIndex(), state.now);
    state.outbox.add(new Effect.ProposalsAppended(proposals, first));
  }

  /**
   * Returns whether this leader may append entries. It may not after it has asked its successor to
   * start an election. Another voter could receive the new entry first, and then refuse its vote to
   * the successor, which lacks the entry.
   */
  boolean mayAppend() {
    return !transfer.isTargetAsked();
  }

  /** Appends an entry of the current term. */
  void append(EntryKind kind, Bytes payload) {
    append(state.clocks.next(state.configuration(), state.now), kind, payload);
  }

  private void append(long time, EntryKind kind, Bytes payload) {
    state.append(new LogEntry(state.log.lastIndex() + 1, state.currentTerm, time, kind, payload));
  }

  /** Appends a configuration, which takes effect at once (§4.1). */
  void append(Leader leader, ClusterConfiguration configuration) {
    // The first configuration that a leader appends gives a new cluster its number.
    ClusterConfiguration numbered = configuration.cluster().isKnown()
        ? configuration
        : configuration.withCluster(state.newCluster);
    append(EntryKind.CONFIGURATION, numbered.toBytes());
    followMembers(leader);
  }

  /** Commits the entries that a quorum has on disk. */
  void advanceCommit(Leader leader) {
    long onQuorum =
        Quorum.committedIndex(state.configuration(), voter -> matchIndex(leader, voter));
    state.commitTo(
        CommitRule.advance(onQuorum, state.commitIndex, state.currentTerm, state.log::termAt));
    leader.thriftTrial.onCommitted(state.commitIndex, state.now);
  }

  private long matchIndex(Leader leader, NodeId voter) {
    if (voter.equals(state.self)) {
      // The leader's own disk is one member of the quorum, and may be the slowest one (§10.2.1).
      return state.persistence.durableIndex();
    }
    Progress follower = leader.reliable(voter);
    return follower == null ? 0 : follower.matchIndex();
  }
}
