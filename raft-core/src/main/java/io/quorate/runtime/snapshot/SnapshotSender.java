// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Input;
import io.quorate.core.api.SnapshotNeed;
import io.quorate.message.types.InstallSnapshot;
import io.quorate.message.types.SnapshotChunk;
import io.quorate.message.types.SnapshotChunkResponse;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import io.quorate.runtime.backpressure.ChunkWindow;
import io.quorate.runtime.context.ApplierTask;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.FirstSnapshots;
import io.quorate.runtime.context.QuorumMonitor;
import io.quorate.runtime.network.MessageSender;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import io.quorate.spi.StoredSnapshot;
import io.quorate.text.Failures;
import io.quorate.text.FileDescriptors;
import io.quorate.text.SafeLogger;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Sends snapshots to followers in chunks. {@link OutgoingSnapshot} decides when to send what. */
final class SnapshotSender {
  private static final SafeLogger LOG = SafeLogger.limited(SnapshotSender.class);

  /** The file is verified at the second failure, and then rarely, because it may be large. */
  private static final int FAILURES_PER_CHECK = 8;

  /** Time without progress after which a stream is given up. */
  private static final long STALL_NANOS = TimeUnit.SECONDS.toNanos(30);

  /**
   * Number of times its own size by which the log may grow while a snapshot is being sent. If the
   * link is faster than the writes, the log grows by less than that size.
   */
  private static final int MAX_GROWTH = 4;

  private final SnapshotSource source;
  private final SnapshotPolicy policy;
  private final MessageSender sender;
  private final CoreHandle coreHandle;
  private final QuorumMonitor quorum;
  private final FirstSnapshots first;
  private final Workers.Worker<ApplierTask> applier;

  /** Snapshots that are being sent, shared with {@link SnapshotRetention}. */
  private final Set<StoredSnapshot> sending;

  private final Compaction compaction;
  private final OutgoingSnapshot.Budget budget;

  private final Map<NodeId, OutgoingSnapshot> streams = new TreeMap<>();
  private final Map<NodeId, SendFailures> failures = new TreeMap<>();

  SnapshotSender(
      SnapshotSource source,
      RaftConfig config,
      MessageSender sender,
      CoreHandle coreHandle,
      Workers.Worker<ApplierTask> applier,
      Set<StoredSnapshot> sending,
      Compaction compaction,
      OutgoingSnapshot.Budget budget) {
    this.source = source;
    this.policy = config.snapshots();
    this.quorum = new QuorumMonitor(Durations.nanos(config.electionTimeout()));
    this.first = new FirstSnapshots(
        coreHandle, Durations.nanos(config.electionTimeout()), compaction::lastReplaced);
    this.sender = sender;
    this.coreHandle = coreHandle;
    this.applier = applier;
    this.sending = sending;
    this.compaction = compaction;
    this.budget = budget;
  }

  /**
   * Starts to send the newest snapshot to a follower. It must be at least as new as the one in the
   * message.
   */
  void send(InstallSnapshot message, long now) {
    NodeId to = message.to();
    end(to);
    long startAt = Math.max(now, failures.getOrDefault(to, SendFailures.NONE).retryAt());
    try {
      StoredSnapshot newest = newest(message.snapshot().lastIncluded().index());
      LOG.info(
          "sending {} the snapshot of {} in {}, {} bytes",
          to,
          newest.metadata().lastIncluded(),
          coreHandle.id(),
          newest.size());
      InstallSnapshot install = new InstallSnapshot(
          message.log(), message.from(), to, message.term(), message.session(), newest.metadata());
      OutgoingSnapshot stream = stream(install, newest, false, startAt);
      stream.reviewAt = now + quorum.shortPause();
      streams.put(to, stream);
      source.captureOf(newest).ifPresent(kept -> kept.onSending(to));
    } catch (Throwable e) {
      Failures.log(LOG, "there is no snapshot for " + to, e);
      first.onFailed(to, Failures.describe(e), now);
      // This repeats with each heartbeat, so it must not double the pause before a transfer.
      coreHandle.tell(new Input.SnapshotFailed(to, message.session()));
    }
  }

  /**
   * Returns the newest snapshot that the core knows. The store may have a newer one that the core
   * has not installed yet.
   */
  private StoredSnapshot newest(long atLeast) throws IOException {
    long known = coreHandle.status().snapshot().index();
    return source
        .find(snapshot -> {
          long index = snapshot.metadata().lastIncluded().index();
          return index <= known && index >= atLeast;
        })
        .orElseThrow(() ->
            new FileNotFoundException("no snapshot of index " + atLeast + " or later is stored"));
  }

  /** Starts to send a snapshot of this server's own state machine to all other members. */
  void share(StoredSnapshot snapshot, long now) {
    if (!coreHandle.verdicts().mayShare()) {
      return;
    }
    CoreStatus status = coreHandle.status();
    for (NodeId member : status.configuration().members()) {
      OutgoingSnapshot stream = streams.get(member);
      if (!member.equals(status.self()) && (stream == null || stream.shared)) {
        InstallSnapshot install = new InstallSnapshot(
            status.log(), status.self(), member, status.term(), 0, snapshot.metadata());
        end(member);
        streams.put(member, stream(install, snapshot, true, now));
      }
    }
  }

  private OutgoingSnapshot stream(
      InstallSnapshot install, StoredSnapshot snapshot, boolean shared, long startAt) {
    OutgoingSnapshot.Start start = new OutgoingSnapshot.Start(startAt, compaction.appliedBytes());
    return new OutgoingSnapshot(install, snapshot, shared, policy, budget, start);
  }

  private void end(NodeId to) {
    OutgoingSnapshot stream = streams.remove(to);
    if (stream != null) {
      stream.close();
    }
  }

  /** Leaves the rate of this group to the others. The node gives its memory back as a whole. */
  void close() {
    streams.values().forEach(OutgoingSnapshot::leaveTraffic);
  }

  void cancel(NodeId to) {
    OutgoingSnapshot stream = streams.get(to);
    if (stream != null && !stream.shared) {
      end(to);
      // The follower's core may answer before the answer to the last chunk has arrived.
      if (stream.hasSentAll()) {
        first.onSucceeded(to);
        source.captureOf(stream.snapshot).ifPresent(kept -> kept.onDelivered(to));
      }
    }
  }

  void onResponse(SnapshotChunkResponse response, long now) {
    NodeId from = response.from();
    OutgoingSnapshot stream = streams.get(from);
    if (stream == null || !stream.isAnsweredBy(response)) {
      return;
    }
    long received = response.received();
    if (received < 0 || received > stream.snapshot.size()) {
      if (!stream.offersAgain(now)) {
        // A receiver notices a changed file of a capture only at the end of the transfer.
        if (stream.hasSentAll() && source.captureOf(stream.snapshot).isPresent()) {
          verify(stream.snapshot);
        }
        failAttempt(stream, from + " refused it", now);
      }
      return;
    }
    if (received == stream.snapshot.size()) {
      failures.remove(from);
      first.onSucceeded(from);
      if (stream.shared) {
        end(from);
        return;
      }
    }
    if (stream.onReceived(received, now, () -> quorum.isShort(coreHandle.status(), now))) {
      coreHandle.tell(new Input.SnapshotProgress(
          from, stream.install.session(), received, stream.snapshot.size()));
    }
  }

  /** Sends the chunks that are due. Returns the time of the next one. */
  long onTime(long now) {
    long next = reviewPauses(now);
    boolean isWithheld = !streams.isEmpty() && coreHandle.verdicts().withheld();
    for (OutgoingSnapshot stream : new ArrayList<>(streams.values())) {
      if (isWithheld) {
        fail(stream, "the state of this server differs from that of others", now);
        continue;
      }
      if (now - stream.progressAt() >= STALL_NANOS) {
        fail(
            stream,
            stream.install.to() + " got no further than " + stream.offset() + " bytes",
            now);
        continue;
      }
      if (isOutrun(stream, now)) {
        failAttempt(
            stream, "the link is much slower than the writes, so it could not catch up", now);
        continue;
      }
      sendChunks(stream, now);
      next = Math.min(next, Math.min(stream.progressAt() + STALL_NANOS, stream.sendAt(now)));
    }
    Set<StoredSnapshot> inUse =
        streams.values().stream().map(stream -> stream.snapshot).collect(Collectors.toSet());
    sending.addAll(inUse);
    sending.retainAll(inUse);
    return next;
  }

  /**
   * Ends the pauses after failed transfers if the quorum is short. Nothing tells the leader that
   * the cause of a failure has ended, so it must try. Returns the time of the next review.
   */
  private long reviewPauses(long now) {
    long next = Long.MAX_VALUE;
    for (Map.Entry<NodeId, OutgoingSnapshot> each : streams.entrySet()) {
      OutgoingSnapshot stream = each.getValue();
      if (now - stream.start.time() >= 0) {
        continue;
      }
      if (now - stream.reviewAt >= 0) {
        if (quorum.isShort(coreHandle.status(), now)) {
          each.setValue(stream(stream.install, stream.snapshot, false, now));
          continue;
        }
        stream.reviewAt = now + quorum.shortPause();
      }
      next = Math.min(next, stream.reviewAt);
    }
    return next;
  }

  /**
   * Returns whether the log has grown too much during a stream. The leader keeps all these entries
   * for the follower, so a very slow link could fill its disk (S10).
   */
  private boolean isOutrun(OutgoingSnapshot stream, long now) {
    long size = stream.snapshot.size();
    long betweenSnapshots =
        policy.everyBytes() == 0 ? SnapshotPolicy.DEFAULT.everyBytes() : policy.everyBytes();
    long growth = compaction.appliedBytes() - stream.start.appliedBytes();
    return !stream.shared
        && stream.offset() < size
        && growth / MAX_GROWTH > Math.max(size, betweenSnapshots)
        && !isExplainedByLimit(stream.lowestLimit(), size, now - stream.start.time());
  }

  /** Returns whether the speed limit for snapshots, and not the link, may cause this duration. */
  private static boolean isExplainedByLimit(long limit, long size, long nanos) {
    return limit < Long.MAX_VALUE
        && TimeUnit.NANOSECONDS.toSeconds(nanos) / MAX_GROWTH <= size / limit;
  }

  private void sendChunks(OutgoingSnapshot stream, long now) {
    try {
      for (ChunkWindow.Chunk chunk = stream.next(now); chunk != null; chunk = stream.next(now)) {
        byte[] bytes = chunk.bytes() == 0
            ? new byte[0]
            : source.read(stream.snapshot, chunk.offset(), chunk.bytes());
        sender.send(List.of(new SnapshotChunk(
            stream.install,
            stream.snapshot.size(),
            stream.snapshot.checksum(),
            chunk.offset(),
            Bytes.wrap(bytes),
            stream.shared)));
      }
    } catch (Throwable e) {
      failAttempt(stream, "it cannot be read: " + Failures.describe(e), now);
    }
  }

  /** Ends a stream for a reason that counts against a first snapshot, as silence does not. */
  private void failAttempt(OutgoingSnapshot stream, String reason, long now) {
    if (!stream.shared) {
      first.onFailed(stream.install.to(), reason, now);
    }
    fail(stream, reason, now);
  }

  private void fail(OutgoingSnapshot stream, String reason, long now) {
    NodeId to = stream.install.to();
    LOG.warn(
        "the snapshot of {} in {} did not reach {}: {}",
        stream.snapshot.metadata().lastIncluded(),
        coreHandle.id(),
        to,
        reason);
    end(to);
    SendFailures failed = failures.getOrDefault(to, SendFailures.NONE).another(now);
    if (first.waiting().contains(to)) {
      failed = new SendFailures(failed.count(), now + first.pauseNanos());
    }
    failures.put(to, failed);
    if (failed.count() % FAILURES_PER_CHECK == 2) {
      verify(stream.snapshot);
    }
    if (!stream.shared) {
      coreHandle.tell(new Input.SnapshotFailed(to, stream.install.session()));
    }
  }

  /**
   * Verifies a stored snapshot that does not arrive. If it is damaged, a new one will replace it.
   */
  private void verify(StoredSnapshot snapshot) {
    try {
      source.verify(snapshot);
    } catch (Throwable e) {
      if (!FileDescriptors.isLack(e)) {
        Failures.log(LOG, "a stored snapshot is damaged and will be replaced", e);
        applier.post(new ApplierTask.SnapshotNeeded(new SnapshotNeed.Replacement()));
      }
    }
  }
}
