// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.scenario.cluster;

import io.quorate.core.api.Effect;
import io.quorate.core.api.Input;
import io.quorate.message.Message;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.model.SnapshotMetadata;
import java.util.List;
import java.util.Objects;

/**
 * Carries out the effects that cores return. Work for disks and state machines waits in queues of
 * the node until the driver completes it.
 */
final class ScenarioEffects {
  private final Cluster cluster;
  private final ClusterObserver observer;

  ScenarioEffects(Cluster cluster, ClusterObserver observer) {
    this.cluster = cluster;
    this.observer = observer;
  }

  /**
   * Carries out one effect.
   *
   * @param moment the driver's moment, from which late work counts its delay
   */
  void perform(Node node, Effect effect, long moment) {
    switch (effect) {
      case Effect.Send send -> send(node, send.messages());
      case Effect.SendCheck check -> cluster.network().send(check.message(), null);
      case Effect.Persist persist -> persist(node, persist, moment);
      case Effect.Apply apply ->
        node.applies().add(new MachineWork.Apply(apply.entries(), false), moment);
      case Effect.CommandFailed _ -> {
        // The failed command is the first one that waits. The state machine continues behind it.
        MachineWork.Apply rest = (MachineWork.Apply) node.applies().take();
        node.applies().block(new MachineWork.Apply(rest.entries(), true));
        node.applies().unblock();
      }
      case Effect.SnapshotNeeded _ -> {
        // No snapshot can end between a failed command and its outcome. The core asks again later.
        if (node.stateMetadata() != null) {
          node.replies().addLast(() -> takeSnapshot(node));
        }
      }
      case Effect.Restore restore -> {
        // The snapshot contains all entries that wait to be applied.
        node.applies().clear();
        node.applies().add(new MachineWork.Restore(stored(node, restore)), moment);
      }
      case Effect.LoadEntries load ->
        node.replies()
            .addLast(() -> new Input.EntriesLoaded(load.request(), node.disk().load(load)));
      case Effect.KeepSnapshot keep -> {
        Snapshot kept = node.received(keep.snapshot().lastIncluded());
        node.disk().keep(kept);
        if (node.setup().config().witness) {
          node.machine().restore(kept); // The newest snapshot takes the place of the state.
        }
        node.replies().addLast(() -> new Input.SnapshotCreated(keep.snapshot()));
      }
      case Effect.SendSnapshot snapshot -> sendSnapshot(node, snapshot.message());
      case Effect.CancelSnapshot cancel ->
        cluster.network().cancelSnapshots(node.id(), cancel.to());
      case Effect.Stopped _ -> {
        node.stop();
        cluster.network().crashed(node.id());
      }
      default -> node.requests().answer(node, effect);
    }
  }

  private void send(Node node, List<Message> messages) {
    for (Message message : messages) {
      observer.sending(node, message);
      cluster.network().send(message, null);
    }
  }

  private void sendSnapshot(Node node, InstallSnapshot requested) {
    Snapshot newest = node.disk().snapshot();
    if (newest == null || newest.index() < requested.snapshot().lastIncluded().index()) {
      throw new ScenarioFailure(node + " was asked to send " + requested
          + ", but its newest snapshot is " + (newest == null ? "none" : newest.lastIncluded()));
    }
    InstallSnapshot message = new InstallSnapshot(
        requested.log(),
        requested.from(),
        requested.to(),
        requested.term(),
        requested.session(),
        newest.metadata());
    observer.sending(node, message);
    cluster.network().send(message, SnapshotInFlight.of(node, message, newest));
  }

  private void persist(Node node, Effect.Persist persist, long moment) {
    node.remember(persist);
    node.writes().add(persist, moment);
    for (LogEntry entry : persist.entries()) {
      long before = entry.index() - 1;
      observer.appended(node, new EntryId(before, node.log().termAt(before)), entry);
    }
  }

  /** Completes the next write of a node's disk. Returns the input that tells the core. */
  Input completeWrite(Node node) {
    Effect.Persist persist = node.writes().take();
    if (node.nextWriteFails()) {
      return new Input.Failed("the disk failed, as the scenario requires");
    }
    node.write(persist);
    observer.written(node);
    send(node, persist.thenSend());
    return new Input.Persisted(persist.sequence());
  }

  /** Completes the next work of a node's state machine. Returns the input that tells the core. */
  Input completeApply(Node node) {
    MachineWork work = node.applies().take();
    return work instanceof MachineWork.Restore restore
        ? restore(node, restore.snapshot())
        : apply(node, (MachineWork.Apply) work);
  }

  private Input restore(Node node, Snapshot snapshot) {
    // A witness may have kept a newer snapshot meanwhile.
    if (!node.setup().config().witness || snapshot.index() > node.appliedIndex()) {
      node.machine().restore(snapshot);
      observer.restored(node, snapshot);
    }
    node.requests().onRestored(snapshot.index(), node.clock());
    return new Input.Restored(snapshot.index());
  }

  /** Applies entries until the state machine fails on one. */
  private Input apply(Node node, MachineWork.Apply work) {
    List<LogEntry> entries = work.entries();
    for (int i = 0; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      if (i == 0 && work.firstFailed()) {
        node.machine().skip(entry);
        observer.applied(
            node, new LogEntry(entry.index(), entry.term(), EntryKind.NO_OP, Bytes.EMPTY));
        node.requests().onApplied(entry, TrackedProposal.Outcome.FAILED, node.clock());
      } else if (node.failsOn(entry)) {
        observer.applyFailed(node, entry);
        node.applies().block(new MachineWork.Apply(entries.subList(i, entries.size()), false));
        return new Input.ApplyFailed(entry.index(), "this release cannot apply the command");
      } else {
        TrackedProposal.Outcome outcome = node.machine().apply(entry);
        observer.applied(node, entry);
        node.requests().onApplied(entry, outcome, node.clock());
      }
    }
    return new Input.Applied(node.machine().appliedIndex());
  }

  /** Takes a snapshot of a node's state machine. Returns the input that tells the core. */
  Input takeSnapshot(Node node) {
    SnapshotMetadata metadata = Objects.requireNonNull(node.stateMetadata());
    Snapshot snapshot = new Snapshot(metadata, node.machine().state());
    node.disk().keep(snapshot);
    observer.snapshotTaken(node, snapshot);
    return new Input.SnapshotCreated(metadata);
  }

  private static Snapshot stored(Node node, Effect.Restore restore) {
    EntryId last = restore.snapshot().lastIncluded();
    if (!node.log().base().lastIncluded().equals(last)) {
      // This restore repairs the state machine and keeps the log, so no write stores the snapshot.
      node.disk().keep(node.received(last));
    }
    Snapshot snapshot = node.disk().snapshot(last);
    if (snapshot == null) {
      throw new ScenarioFailure(
          node + " was asked to restore the snapshot of " + last + ", which is not on its disk");
    }
    return snapshot;
  }
}
