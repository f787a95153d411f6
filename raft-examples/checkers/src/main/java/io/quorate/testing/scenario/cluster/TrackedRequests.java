// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.Effect;
import io.quorate.core.api.Proposal;
import io.quorate.core.api.ReadRequest;
import io.quorate.core.api.Refusal;
import io.quorate.model.EntryId;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The requests to one node that wait for their outcome. A proposal ends in one of these ways:
 *
 * <ul>
 *   <li>committed, when this node applies its entry. In a session, the session table decides;
 *   <li>rejected, when the node refuses it or applies another entry at its index;
 *   <li>unknown, when the core reports so or when the node crashes.
 * </ul>
 */
final class TrackedRequests {
  private final List<TrackedProposal> proposed = new ArrayList<>();
  private final List<TrackedProposal> appended = new ArrayList<>();
  private final List<TrackedRead> reads = new ArrayList<>();
  private final List<TrackedChange> changes = new ArrayList<>();
  private final List<TrackedTransfer> transfers = new ArrayList<>();
  private @Nullable String refusal;

  void add(List<TrackedProposal> proposals) {
    proposed.addAll(proposals);
  }

  void add(TrackedRead read) {
    reads.add(read);
  }

  void add(TrackedChange change) {
    changes.add(change);
  }

  void add(TrackedTransfer transfer) {
    transfers.add(transfer);
  }

  void clearRefusal() {
    refusal = null;
  }

  /**
   * Returns why the node refused the latest request, or null if it did not. A node that is down
   * refuses every request.
   */
  @Nullable
  String refusal(Node node) {
    if (!node.isUp()) {
      end(proposed, proposal -> true, TrackedProposal.Outcome.REJECTED);
      changes.forEach(change -> change.end(TrackedChange.Outcome.REJECTED));
      onCrash();
      return node + " is down";
    }
    return refusal;
  }

  /** Updates the requests that an effect of the core answers. */
  void answer(Node node, Effect effect) {
    switch (effect) {
      case Effect.ProposalsAppended accepted -> onAppended(accepted);
      case Effect.Forward forward -> {
        // A scenario runs only the core, so the client must ask the leader itself.
        reject(forward.proposals(), message(node, Refusal.NOT_LEADER, forward.leader()));
      }
      case Effect.ProposalsRefused refused ->
        reject(refused.proposals(), message(node, refused.reason(), null));
      case Effect.ProposalsUnknown unknown ->
        end(
            appended,
            proposal -> proposal.id().index() > unknown.afterIndex(),
            TrackedProposal.Outcome.UNKNOWN);
      case Effect.ReadsReady ready -> onReady(node, ready);
      case Effect.ReadsFailed failed -> onFailed(node, failed);
      case Effect.ChangeEnded ended -> onEnded(node, ended);
      case Effect.TransferEnded ended -> onEnded(node, ended);
      case Effect.ForceEnded ended
      when ended.failure() != null -> refusal = node + " refuses: " + ended.failure();
      default -> {}
    }
  }

  private void onAppended(Effect.ProposalsAppended effect) {
    long index = effect.first().index();
    for (Proposal proposal : effect.proposals()) {
      TrackedProposal tracked = (TrackedProposal) proposal;
      tracked.appendedAt(new EntryId(index++, effect.first().term()));
      proposed.remove(tracked);
      appended.add(tracked);
    }
  }

  private void reject(List<Proposal> proposals, String reason) {
    for (Proposal proposal : proposals) {
      TrackedProposal tracked = (TrackedProposal) proposal;
      proposed.remove(tracked);
      tracked.end(TrackedProposal.Outcome.REJECTED);
    }
    refusal = reason;
  }

  private void onReady(Node node, Effect.ReadsReady effect) {
    for (ReadRequest read : effect.reads()) {
      ((TrackedRead) read).confirm(effect.index(), effect.validUntil());
    }
    endReads(node.appliedIndex(), node.clock());
  }

  private void onFailed(Node node, Effect.ReadsFailed effect) {
    for (ReadRequest read : effect.reads()) {
      reads.remove(read);
      ((TrackedRead) read).end(TrackedRead.Outcome.FAILED);
    }
    refusal = message(node, effect.reason(), effect.leader());
  }

  private void onEnded(Node node, Effect.ChangeEnded effect) {
    TrackedChange change = (TrackedChange) effect.request();
    changes.remove(change);
    ChangeOutcome outcome = effect.outcome();
    if (outcome instanceof ChangeOutcome.Unknown) {
      change.onLeaderGone();
    } else if (outcome instanceof ChangeOutcome.Done) {
      change.end(TrackedChange.Outcome.DONE);
    } else {
      change.end(TrackedChange.Outcome.REJECTED);
      refusal = outcome instanceof ChangeOutcome.Refused refused
          ? node + " refuses: " + refused.reason()
          : message(node, Refusal.NOT_LEADER, node.leader());
    }
  }

  private void onEnded(Node node, Effect.TransferEnded effect) {
    TrackedTransfer transfer = (TrackedTransfer) effect.request();
    transfers.remove(transfer);
    if (effect.failure() == null) {
      transfer.end(TrackedTransfer.Outcome.DONE);
    } else {
      transfer.end(TrackedTransfer.Outcome.FAILED);
      refusal = node + " refuses: " + effect.failure();
    }
  }

  /**
   * Ends the proposals at the index of an applied entry, and the reads that waited for it.
   *
   * @param outcome the outcome for the proposal that this entry contains
   */
  void onApplied(LogEntry entry, TrackedProposal.Outcome outcome, long now) {
    end(appended, proposal -> proposal.id().equals(entry.id()), outcome);
    end(
        appended,
        proposal -> proposal.id().index() == entry.index(),
        TrackedProposal.Outcome.REJECTED);
    endReads(entry.index(), now);
  }

  /**
   * Ends the requests up to the index of a restored snapshot. The snapshot does not tell which
   * entries it replaces, so the outcome of the proposals is unknown.
   */
  void onRestored(long index, long now) {
    end(appended, proposal -> proposal.id().index() <= index, TrackedProposal.Outcome.UNKNOWN);
    endReads(index, now);
  }

  /**
   * Returns the reads whose lease expired before they completed. The node must request them again.
   */
  List<ReadRequest> expiredReads(long now) {
    List<ReadRequest> expired = new ArrayList<>();
    for (TrackedRead read : reads) {
      if (read.expires(now)) {
        expired.add(read);
      }
    }
    return expired;
  }

  /** Ends all requests, because the node can no longer answer them. */
  void onCrash() {
    end(appended, proposal -> true, TrackedProposal.Outcome.UNKNOWN);
    end(proposed, proposal -> true, TrackedProposal.Outcome.UNKNOWN);
    reads.forEach(read -> read.end(TrackedRead.Outcome.FAILED));
    reads.clear();
    changes.forEach(TrackedChange::onLeaderGone);
    changes.clear();
    transfers.forEach(transfer -> transfer.end(TrackedTransfer.Outcome.FAILED));
    transfers.clear();
  }

  private static void end(
      List<TrackedProposal> proposals,
      Predicate<TrackedProposal> which,
      TrackedProposal.Outcome outcome) {
    proposals.removeIf(proposal -> {
      boolean ends = which.test(proposal);
      if (ends) {
        proposal.end(outcome);
      }
      return ends;
    });
  }

  private void endReads(long appliedIndex, long now) {
    reads.removeIf(read -> {
      boolean ready = read.isReady(appliedIndex, now);
      if (ready) {
        read.end(TrackedRead.Outcome.READY);
      }
      return ready;
    });
  }

  private static String message(Node node, Refusal reason, @Nullable NodeId leader) {
    return switch (reason) {
      case NOT_LEADER ->
        node
            + " is not the leader"
            + (leader == null ? ", and knows of none" : ", " + leader + " is");
      case TOO_MANY -> node + " has too many waiting reads";
      case TRANSFERRING -> node + " is handing leadership over";
      case DISK_FULL -> node + " has no room for commands, or a majority has none";
      case STALLED -> "the state machine of " + node + " makes no progress";
      case STOPPED -> node + " has stopped";
    };
  }
}
