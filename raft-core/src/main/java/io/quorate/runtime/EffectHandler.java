// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.CoreStatus;
import io.quorate.core.Effect;
import io.quorate.core.ReadRequest;
import io.quorate.core.Refusal;
import io.quorate.message.StateCheck.Blame;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.admin.AdminRouter;
import io.quorate.runtime.admin.Announcer;
import io.quorate.runtime.admin.PendingDecision;
import io.quorate.runtime.admin.PendingForce;
import io.quorate.runtime.apply.Applier;
import io.quorate.runtime.backpressure.UnwrittenBytes;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.feature.Feature;
import io.quorate.runtime.feature.MemberSupport;
import io.quorate.runtime.health.StateFindings;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.proposal.OpenProposals;
import io.quorate.runtime.proposal.ProposalRouter;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.read.WaitingReads;
import io.quorate.runtime.request.RequestOutcomes;
import io.quorate.runtime.request.RequestTracker;
import io.quorate.runtime.snapshot.Compaction;
import io.quorate.runtime.snapshot.SnapshotTransfers;
import io.quorate.runtime.storage.EntryLoader;
import io.quorate.runtime.storage.SharedLog;
import io.quorate.runtime.worker.RedirectableLogger;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.LogLimit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries out the effects of one group's core, or passes them to the worker that does. */
final class EffectHandler<C, R> {
  private static final RedirectableLogger LOG = RedirectableLogger.of(EffectHandler.class);

  private final CoreHandle group;
  private final MessageSender sender;
  private final MemberSupport support;
  private final SharedLog log;
  private final Workers.Worker<EntryLoader.Task> loader;
  private final Workers.Worker<ApplierTask> applier;
  private final Workers.Worker<SnapshotTransfers.Task> streams;
  private final UnwrittenBytes unwritten;
  private final Compaction compaction;
  private final WaitingReads waitingReads;
  private final RequestTracker requests;
  private final NodeObserver observer;
  private final OpenProposals<C, R> openProposals;
  private final ProposalRouter<C, R> proposals;
  private final AdminRouter adminRequests;
  private final Announcer announcer;
  private final RequestOutcomes outcomes;
  private final boolean isWitness;

  private final LogLimit ignoredMessages = new LogLimit();

  /** Reason why the node has ended, or null while it runs. */
  private @Nullable String stopReason;

  EffectHandler(
      CoreHandle group,
      MessageSender sender,
      MemberSupport support,
      Queues queues,
      UnwrittenBytes unwritten,
      Compaction compaction,
      WaitingReads waitingReads,
      RequestTracker requests,
      ProposalRouter<C, R> proposals,
      AdminRouter adminRequests,
      Announcer announcer,
      RequestOutcomes outcomes,
      NodeObserver observer,
      boolean isWitness) {
    this.group = group;
    this.sender = sender;
    this.support = support;
    this.log = queues.log();
    this.loader = queues.log().loader();
    this.applier = queues.applier();
    this.streams = queues.streams();
    this.unwritten = unwritten;
    this.compaction = compaction;
    this.waitingReads = waitingReads;
    this.requests = requests;
    this.observer = observer;
    this.openProposals = proposals.open();
    this.proposals = proposals;
    this.adminRequests = adminRequests;
    this.announcer = announcer;
    this.outcomes = outcomes;
    this.isWitness = isWitness;
  }

  boolean hasEnded() {
    return stopReason != null;
  }

  /** Fails all open requests and all later ones, because the node is being closed. */
  void end(String reason) {
    if (!hasEnded()) {
      endRequests(reason);
      stopReason = reason;
    }
  }

  /**
   * Fails all open requests and all later ones, because the node cannot continue, and reports that
   * to the observer.
   *
   * <p>This method may throw, for example if memory is exhausted. The next call then repeats all
   * steps.
   */
  private void fail(String reason) {
    if (!hasEnded()) {
      endRequests(reason);
      observer.on(new NodeEvent.Failed(reason));
      stopReason = reason;
    }
  }

  private void endRequests(String reason) {
    outcomes.onStopped(reason);
    requests.endAll(reason);
  }

  void carryOut(Effect effect) {
    if (effect instanceof Effect.Send send) {
      sender.send(send.messages());
    } else if (effect instanceof Effect.Persist persist) {
      unwritten.onPersist(persist);
      if (isWitness) {
        compaction.onWritten(persist.entries());
        passReadsOfWitness();
      }
      log.write(group, persist);
    } else if (effect instanceof Effect.Apply apply) {
      apply(apply);
    } else if (effect instanceof Effect.Restore restore) {
      restore(restore.snapshot());
    } else if (effect instanceof Effect.KeepSnapshot keep) {
      compaction.onSnapshot(keep.snapshot());
    } else if (effect instanceof Effect.SendSnapshot send) {
      streams.post(new SnapshotTransfers.Send(send.message()));
    } else if (effect instanceof Effect.CancelSnapshot cancel) {
      streams.post(new SnapshotTransfers.Cancel(cancel.to()));
    } else if (effect instanceof Effect.ConfigurationChanged changed) {
      sender.update(group.id(), group.view());
      announcer.onChange();
      observer.on(new NodeEvent.ConfigurationChanged(changed.configuration()));
    } else if (effect instanceof Effect.ClusterKnown) {
      sender.update(group.id(), group.view());
    } else if (effect instanceof Effect.ClusterAwaited awaited) {
      LOG.warn("{}: waiting for the cluster: {}", group.status().self(), awaited.reason());
    } else if (effect instanceof Effect.ChangeProgressed progressed) {
      adminRequests.progressed(progressed);
    } else if (effect instanceof Effect.ChangeEnded ended) {
      adminRequests.ended(ended);
    } else if (effect instanceof Effect.TransferEnded ended) {
      adminRequests.ended(ended);
    } else if (effect instanceof Effect.ForceEnded ended) {
      adminRequests.ended((PendingForce) ended.request(), ended.failure());
    } else if (effect instanceof Effect.DecisionEnded ended) {
      adminRequests.ended((PendingDecision) ended.request(), ended.failure());
    } else if (effect instanceof Effect.CommandFailed failed) {
      applier.post(new Applier.CommandFailed(failed.index()));
    } else if (effect instanceof Effect.SnapshotAwaited) {
      applier.post(new Applier.SnapshotAwaited());
    } else if (effect instanceof Effect.SnapshotNeeded) {
      applier.post(new ApplierTask.SnapshotNeeded());
    } else if (effect instanceof Effect.ApplyStalled stalled) {
      observer.on(new NodeEvent.ApplyStalled(stalled.index(), stalled.successor()));
    } else if (effect instanceof Effect.Removed) {
      observer.on(new NodeEvent.Removed());
    } else if (effect instanceof Effect.DiskLost lost) {
      observer.on(new NodeEvent.DiskLost(lost.member()));
    } else if (effect instanceof Effect.StateDiffers differs) {
      observer.on(new NodeEvent.StateDiffers(differs.follower(), differs.difference()));
    } else if (effect instanceof Effect.BlameChanged changed) {
      logBlame(changed.blame());
    } else if (effect instanceof Effect.SendCheck check) {
      if (support.supports(check.message().to(), Feature.STATE_VERDICTS)) {
        sender.send(List.of(check.message()));
      }
    } else if (effect instanceof Effect.MessageIgnored ignored) {
      ignoredMessages.log(end -> LOG.warn(
          "{}: ignored a message from {}: {}{}",
          ignored.message().to(),
          ignored.message().from(),
          ignored.reason(),
          end));
    } else if (effect instanceof Effect.ForkFollowed followed) {
      onForkFollowed(followed);
    } else if (effect instanceof Effect.SteppedDown stepped) {
      observer.on(new NodeEvent.SteppedDown(stepped.term(), stepped.reason()));
    } else if (effect instanceof Effect.LoadEntries load) {
      loader.post(new EntryLoader.ForCore(group, load));
    } else if (effect instanceof Effect.ProposalsAppended appended) {
      proposals.onAppended(appended);
    } else if (effect instanceof Effect.Forward forward) {
      proposals.onForward(forward);
    } else if (effect instanceof Effect.ProposalsRefused refused) {
      proposals.onRefused(refused);
    } else if (effect instanceof Effect.ProposalsUnknown) {
      return; // The log will show what the next leaders do with these proposals.
    } else if (effect instanceof Effect.ReadsReady ready) {
      onReady(ready);
    } else if (effect instanceof Effect.ReadsFailed failed) {
      for (ReadRequest read : failed.reads()) {
        outcomes.refused((PendingRead<?>) read, failed.reason());
      }
    } else if (effect instanceof Effect.RoleChanged changed) {
      announcer.onChange();
      observer.on(new NodeEvent.RoleChanged(changed.role(), changed.term(), changed.leader()));
    } else if (effect instanceof Effect.Stopped stopped) {
      fail(stopped.reason());
    } else {
      throw new IllegalStateException("unhandled effect: " + effect);
    }
  }

  /** Passes committed entries to the applier, with the proposals that wait for them. */
  private void apply(Effect.Apply apply) {
    List<LogEntry> entries = apply.entries();
    applier.post(new Applier.Entries<>(apply, openProposals.settledBy(apply)));
    waitingReads.onHandedOut(entries.get(entries.size() - 1).index());
  }

  private void restore(SnapshotMetadata snapshot) {
    long index = snapshot.lastIncluded().index();
    applier.post(
        new Applier.Restore<>(snapshot, openProposals.onRestored(snapshot.lastIncluded())));
    waitingReads.onHandedOut(index);
  }

  private void onReady(Effect.ReadsReady ready) {
    List<PendingRead<?>> reads = new ArrayList<>(ready.reads().size());
    for (ReadRequest request : ready.reads()) {
      PendingRead<?> read = (PendingRead<?>) request;
      read.validUntil(ready.validUntil());
      reads.add(read);
    }
    if (isWitness) {
      passReadsOfWitness();
    }
    waitingReads.add(ready.index(), reads);
  }

  /**
   * Passes the reads of a witness that its log has reached. A witness applies nothing, and only
   * reads to learn whether it is up to date.
   */
  private void passReadsOfWitness() {
    CoreStatus status = group.status();
    // Only an entry of the present leader proves that all entries before it are the leader's.
    if (status.last().term() == status.term()) {
      waitingReads.onHandedOut(status.last().index());
    }
  }

  private void logBlame(Blame blame) {
    NodeId self = group.status().self();
    if (blame == Blame.NONE) {
      LOG.info("{}/{}: a majority agrees with its state again", self, group.id());
    } else {
      LOG.error("{}/{}: {}", self, group.id(), StateFindings.ofSelf(self, blame));
    }
  }

  private void onForkFollowed(Effect.ForkFollowed followed) {
    LOG.warn(
        "{}: an operator has forced a configuration on {}. Writes that only other servers have are"
            + " lost ({})",
        group.status().self(),
        followed.sender(),
        followed.fork());
    openProposals.onForkFollowed();
    // These reads wait for entries of the earlier log, which this server has left.
    for (PendingRead<?> read : waitingReads.takeAll()) {
      outcomes.refused(read, Refusal.NOT_LEADER);
    }
  }
}
