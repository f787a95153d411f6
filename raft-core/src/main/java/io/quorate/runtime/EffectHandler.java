// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.client.GroupIdentity;
import io.quorate.core.api.Effect;
import io.quorate.message.types.Ruling.Blame;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.admin.PendingDecision;
import io.quorate.runtime.admin.PendingForce;
import io.quorate.runtime.apply.ApplyWorker;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.runtime.context.NodeObserver;
import io.quorate.runtime.health.DivergenceFindings;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.snapshot.SnapshotTransfers;
import io.quorate.runtime.storage.EntryLoader;
import io.quorate.runtime.storage.SharedLog.Urgency;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import java.util.ArrayDeque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Carries out the effects of one group's core, or passes them to the worker that does. */
final class EffectHandler<C, R> {
  private static final SafeLogger LOG = SafeLogger.limited(EffectHandler.class);

  /** Weight above which a batch is worth a thread's wake-up, and must soon free its memory. */
  private static final long MAX_WAITING_BYTES = 32 << 10;

  private final NodeParts<C, R> parts;
  private final CoreHandle coreHandle;
  private final MessageSender sender;
  private final Workers.Worker<ApplierTask> applier;
  private final NodeObserver observer;
  private final LogLimit ignoredMessages = new LogLimit();

  /** Reason why the node has ended, or null while it runs. */
  private @Nullable String stopReason;

  private boolean isIdentityLogged;

  EffectHandler(NodeParts<C, R> parts) {
    this.parts = parts;
    this.coreHandle = parts.node.core();
    this.sender = parts.node.sender();
    this.applier = parts.node.applier();
    this.observer = parts.observer;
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

  private void logWaiting(String event) {
    if (parts.server.events.isNews(parts.node.group(), event, summary -> LOG.warn("{}", summary))) {
      LOG.warn("{}: {}", parts.node.name(), event);
    }
  }

  private void logIdentity() {
    if (isIdentityLogged) {
      return;
    }
    GroupIdentity identity = GroupIdentity.of(coreHandle.id(), coreHandle.view().cluster());
    isIdentityLogged = identity.isKnown();
    if (isIdentityLogged
        && parts.server.events.isNews(
            coreHandle.id(),
            "has an identity, which quorate status shows",
            summary -> LOG.info("{}", summary))) {
      LOG.info("{}: the identity of the group is {}", parts.node.name(), identity);
    }
  }

  private void endRequests(String reason) {
    parts.refused.onStopped(reason);
    parts.requests.endAll(reason);
  }

  void carryOut(Effect effect) {
    switch (effect) {
      case Effect.Send send -> sender.send(send.messages());
      case Effect.Persist persist -> persist(persist);
      case Effect.Apply apply -> apply(apply);
      case Effect.Restore restore -> restore(restore.snapshot());
      case Effect.KeepSnapshot keep -> parts.snapshots.compaction().onSnapshot(keep.snapshot());
      case Effect.SendSnapshot send ->
        parts.snapshots.transfers().post(new SnapshotTransfers.Send(send.message()));
      case Effect.CancelSnapshot cancel ->
        parts.snapshots.transfers().post(new SnapshotTransfers.Cancel(cancel.to()));
      case Effect.ConfigurationChanged changed -> {
        sender.update(coreHandle.id(), coreHandle.view());
        coreHandle.onConfiguration(changed.configuration());
        parts.announcer.onChange();
        observer.on(new NodeEvent.ConfigurationChanged(changed.configuration()));
      }
      case Effect.ClusterKnown _ -> {
        sender.update(coreHandle.id(), coreHandle.view());
        coreHandle.history().onChange();
        logIdentity();
      }
      case Effect.ClusterAwaited awaited ->
        logWaiting("waiting for the cluster: " + awaited.reason());
      case Effect.ChangeProgressed progressed -> parts.admin.progressed(progressed);
      case Effect.ChangeEnded ended -> parts.admin.ended(ended);
      case Effect.TransferEnded ended -> parts.admin.ended(ended);
      case Effect.ForceEnded ended ->
        parts.admin.ended((PendingForce) ended.request(), ended.failure());
      case Effect.DecisionEnded ended ->
        parts.admin.ended((PendingDecision) ended.request(), ended.failure());
      case Effect.CommandFailed failed ->
        applier.post(new ApplyWorker.CommandFailed(failed.index()));
      case Effect.TryAgain again -> applier.post(new ApplyWorker.TryAgain(again));
      case Effect.SnapshotAwaited _ -> applier.post(new ApplyWorker.SnapshotAwaited());
      case Effect.SnapshotNeeded needed ->
        applier.post(new ApplierTask.SnapshotNeeded(needed.need()));
      case Effect.ApplyStalled stalled -> {
        long running = Math.max(stalled.index(), parts.apply.stateIndex());
        observer.on(new NodeEvent.ApplyStalled(running, stalled.successor()));
      }
      case Effect.Removed _ -> observer.on(new NodeEvent.Removed());
      case Effect.DiskLost lost -> observer.on(new NodeEvent.DiskLost(lost.member()));
      case Effect.StateDiffers differs ->
        observer.on(new NodeEvent.StateDiffers(differs.follower(), differs.difference()));
      case Effect.DivergenceChanged changed -> {
        parts.digests.writer().onDivergenceChanged();
        logDivergence(changed.reason());
      }
      case Effect.SendCheck check -> {
        if (parts.server.waits.admits(check.message(), parts.node.workers().nanoTime())) {
          sender.send(List.of(check.message()));
        }
      }
      case Effect.MessageIgnored ignored ->
        ignoredMessages.log(end -> LOG.warn(
            "{}: ignored a message from {}: {}{}",
            ignored.message().to(),
            ignored.message().from(),
            ignored.reason(),
            end));
      case Effect.ForkFollowed followed -> onForkFollowed(followed);
      case Effect.SteppedDown stepped ->
        observer.on(new NodeEvent.SteppedDown(stepped.term(), stepped.reason()));
      case Effect.LoadEntries load -> {
        parts.memory.onLoad();
        parts.server.log.loader().post(new EntryLoader.ForCore(coreHandle, load));
      }
      case Effect.ProposalsAppended appended -> parts.proposals.onAppended(appended);
      case Effect.Forward forward -> parts.proposals.onForward(forward);
      case Effect.ProposalsRefused refused -> parts.proposals.onRefused(refused);
      case Effect.ProposalsUnknown _ -> {
        // The log will show what the next leaders do with these proposals.
      }
      case Effect.ReadsReady ready -> parts.reads.onReady(ready);
      case Effect.ReadsFailed failed -> parts.reads.onFailed(failed);
      case Effect.RoleChanged changed -> {
        if (changed.role() == RaftRole.LEADER) {
          parts.proposals.ofFollowers().onLeading(changed.term());
        }
        parts.announcer.onChange();
        observer.on(new NodeEvent.RoleChanged(changed.role(), changed.term(), changed.leader()));
        logIdentity(); // After a restart, no effect tells the secret.
      }
      case Effect.Stopped stopped -> fail(stopped.reason());
    }
  }

  private void persist(Effect.Persist persist) {
    long weight = parts.memory.unwritten.onPersist(persist);
    if (parts.isWitness) {
      parts.snapshots.compaction().onWritten(persist.entries());
      parts.reads.passReadsOfWitness();
    }
    if (weight > 0) {
      parts.coalescing.onEntries();
    }
    parts.server.log.write(coreHandle, persist, urgencyOf(persist, weight));
  }

  private Urgency urgencyOf(Effect.Persist persist, long weight) {
    if (persist.base() != null || !isSmall(weight)) {
      return Urgency.ALWAYS;
    }
    return parts.core.expectsCommit() ? Urgency.NEXT_TICK : Urgency.UNLESS_COALESCING;
  }

  /** Passes committed entries to the applier, with the proposals that wait for them. */
  private void apply(Effect.Apply apply) {
    List<LogEntry> entries = apply.entries();
    ArrayDeque<PendingProposal<C, R>> settled = parts.proposals.open().settledBy(apply);
    for (PendingProposal<C, R> proposal : settled) {
      proposal.committedIn(coreHandle.history().name());
    }
    handOut(new ApplyWorker.Entries<>(apply, settled, settled.isEmpty() && canWait(apply)));
    parts.reads.onHandedOut(entries.getLast().index());
  }

  private void handOut(ApplyWorker.Entries<C, R> entries) {
    if (entries.canWait()) {
      applier.postLazily(entries, parts.coalescing.nextTickOfApplier());
    } else {
      applier.post(entries);
    }
  }

  /** Returns whether the work for these entries can wait for that of the next ones. */
  private boolean canWait(Effect.Apply apply) {
    return parts.core.expectsCommit() && isSmall(apply.weight());
  }

  private static boolean isSmall(long weight) {
    return weight > 0 && weight <= MAX_WAITING_BYTES;
  }

  private void restore(SnapshotMetadata snapshot) {
    long index = snapshot.lastIncluded().index();
    applier.post(new ApplyWorker.Restore<>(
        snapshot, parts.proposals.open().onRestored(snapshot.lastIncluded())));
    parts.reads.onHandedOut(index);
  }

  private void logDivergence(Blame reason) {
    NodeId self = coreHandle.status().self();
    if (reason == Blame.NONE) {
      LOG.info("{}/{}: a majority agrees with its state again", self, coreHandle.id());
    } else {
      LOG.error("{}/{}: {}", self, coreHandle.id(), DivergenceFindings.ofSelf(self, reason));
    }
  }

  private void onForkFollowed(Effect.ForkFollowed followed) {
    LOG.warn(
        "{}: an operator has forced a configuration on {}. Writes that only other servers have are"
            + " lost ({})",
        coreHandle.status().self(),
        followed.sender(),
        followed.fork());
    coreHandle.history().onChange();
    parts.proposals.open().onForkFollowed();
    parts.reads.onForkFollowed();
  }
}
