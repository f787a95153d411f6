// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.model.GroupId;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.storage.StorageRefCount;
import io.quorate.runtime.worker.WorkerThread;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The owner of everything that a node holds on its server: its workers with their alarms, its
 * memory, its use of the log and the snapshots, and its use of the state machine.
 *
 * <p>Each resource ends by itself once {@link #close} has begun, whether or not somebody still
 * waits. The group's data can be deleted when its files are free. Another node of the group can
 * start, and the server can close its log, only when the state machine is free too. Otherwise a new
 * node could read {@code lastApplied} while the old one is applying the next command, and would
 * apply that command again.
 */
final class NodeResources {
  private static final SafeLogger LOG = SafeLogger.limited(NodeResources.class);

  /**
   * Short, because a user's callback may wait until the node is closed. An example is a callback
   * that ends the process while a shutdown hook closes the node.
   */
  private static final long CALLBACK_NANOS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Time in which a state machine may still work on requests whose callers wait, because nobody
   * could learn their outcomes later. It is enough unless the state machine is slow or behind.
   */
  private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** Time in which an idle state machine may compute its last digest. */
  private static final long DIGEST_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Part of the time for closing that the last snapshot leaves to the state machine. */
  private static final long RESERVE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** Time for which a new node waits for the end of the last one. */
  private static final long RESTART_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ServerRuntime server;
  private final Workers workers;
  private final GroupId group;
  private final String name;
  private final NodeParts<?, ?> parts;
  private final NodeLoop<?, ?> loop;

  private final CompletableFuture<Void> logWritten = new CompletableFuture<>();
  private final CompletableFuture<Void> transfersEnded = new CompletableFuture<>();
  private final CompletableFuture<Void> digestsStored = new CompletableFuture<>();
  private final CompletableFuture<Void> capturesEnded = new CompletableFuture<>();
  private final CompletableFuture<Void> callEnded = new CompletableFuture<>();

  /** Completes when the work has ended that involves no code of the application. */
  private final CompletableFuture<Void> ownWorkEnded;

  private final CompletableFuture<Void> filesFreed;
  private final CompletableFuture<Void> ended;

  /** The snapshot for which the closing thread must still wait, or null. */
  private @Nullable CompletableFuture<Void> lastSnapshot;

  // Guarded by this.
  private boolean isClosed;
  private long deadline;

  /** Takes over the resources of a node whose group is reserved. */
  NodeResources(ServerRuntime server, NodeParts<?, ?> parts, NodeLoop<?, ?> loop) {
    this.server = server;
    this.workers = parts.server.workers;
    this.group = parts.node.group();
    this.name = parts.node.name();
    this.loop = loop;
    this.parts = parts;
    StorageRefCount refCount = parts.server.log.refCount();
    ownWorkEnded = CompletableFuture.allOf(logWritten, transfersEnded, digestsStored);
    filesFreed =
        CompletableFuture.allOf(ownWorkEnded, capturesEnded).thenRun(() -> refCount.remove(group));
    ended = CompletableFuture.allOf(filesFreed, callEnded.thenRun(refCount::removeOther));
    refCount.add(group);
    refCount.addOther();
  }

  /**
   * Closes the resources of some nodes of a server, and waits for them. All share one deadline, so
   * the time does not grow with the number of nodes. For a node that is closed already, waits only
   * until the deadline of the first call.
   *
   * <p>A thread of the library waits for no state machine. The call may run on this thread or wait
   * for it, and other groups need the thread.
   *
   * @return whether this call has closed any of the nodes
   */
  static boolean close(List<NodeResources> all, Workers workers) {
    long limit = workers.nanoTime() + ServerRuntime.CLOSE_LIMIT.toNanos();
    List<NodeResources> own = all.stream().filter(one -> one.claim(limit)).toList();
    boolean isOwnThread = WorkerThread.isCurrent();
    if (isOwnThread) {
      own.forEach(NodeResources::beginClose);
      own.forEach(one -> one.await(one.ownWorkEnded, limit));
    } else {
      beginCloseAfterGrace(own, workers);
      own.forEach(one -> one.beginCloseAfterSnapshot(limit - RESERVE_NANOS));
      all.forEach(one -> one.await(one.ended, one.deadline()));
      own.forEach(NodeResources::logIfBusy);
    }
    own.forEach(one -> one.loop.end());
    long callbackLimit = workers.nanoTime() + CALLBACK_NANOS;
    own.forEach(one -> one.endUserCalls(callbackLimit));
    return !own.isEmpty();
  }

  /** Lets busy nodes answer their callers, and idle ones take a last digest. */
  private static void beginCloseAfterGrace(List<NodeResources> nodes, Workers workers) {
    Map<Boolean, List<NodeResources>> byIdleness =
        nodes.stream().collect(Collectors.partitioningBy(NodeResources::requestLastDigest));
    List<NodeResources> busy = byIdleness.getOrDefault(false, List.of());
    List<NodeResources> idle = byIdleness.getOrDefault(true, List.of());
    CompletableFuture<Void> digested = whenAnswered(idle.stream());
    workers.await(
        whenAnswered(busy.stream().filter(one -> one.parts.memory.pendingBytes() > 0)),
        GRACE_NANOS);
    busy.forEach(NodeResources::endApplying);
    workers.await(digested, DIGEST_NANOS);
    idle.forEach(NodeResources::endApplying);
  }

  /** Begins to close, unless the node must first store the results of its idempotency keys. */
  private void endApplying() {
    CompletableFuture<Void> stored = parts.apply.requestLastSnapshot();
    if (stored.isDone()) {
      beginClose();
    } else {
      lastSnapshot = stored;
    }
  }

  private void beginCloseAfterSnapshot(long limit) {
    if (lastSnapshot == null) {
      return;
    }
    await(lastSnapshot, limit);
    if (!lastSnapshot.isDone()) {
      LOG.warn(
          "{}: the last snapshot was not written in time. After a restart, this server may lack"
              + " results of idempotency keys, but no keys",
          name);
    }
    beginClose();
  }

  /** Returns whether the node has been asked for its last digest, and gets the time for it. */
  private boolean requestLastDigest() {
    return parts.apply.requestLastDigest(parts.memory.pendingBytes() > 0);
  }

  /** Returns whether the caller is the first one that closes this node. */
  private synchronized boolean claim(long limit) {
    if (isClosed) {
      return false;
    }
    isClosed = true;
    deadline = limit;
    return true;
  }

  /** Starts a worker, unless the node is being closed. Nobody would end that worker. */
  synchronized void ifOpen(Runnable start) {
    if (!isClosed) {
      start.run();
    }
  }

  private synchronized long deadline() {
    return deadline;
  }

  /** Returns a future that completes when the appliers have done the tasks that they have. */
  private static CompletableFuture<Void> whenAnswered(Stream<NodeResources> nodes) {
    return CompletableFuture.allOf(
        nodes.map(one -> one.parts.apply.whenAnswered()).toArray(CompletableFuture<?>[]::new));
  }

  /**
   * Ends the calls of the application, and then closes the node from the outside in: its connection
   * to the network, the loop, and the workers that carry out its effects. Does not wait.
   */
  private void beginClose() {
    var _ = parts.apply.endCalls(capturesEnded).thenRun(() -> callEnded.complete(null));
    parts.snapshots.abortCaptures();
    parts.digests.worker().close();
    parts.forgetStateSize();
    // The others may elect a leader while this node waits for its state machine.
    var _ = parts.leaderServices.close();
    server.disconnect(group, this);
    parts.node.loop().close(Duration.ZERO);
    parts.node.loop().whenEnded(() -> {
      parts.memory.end();
      parts.node.applier().close(Duration.ZERO);
      parts.snapshots.close(capturesEnded, transfersEnded);
      parts.digests.writer().close(digestsStored);
      server.finishWrites(group, logWritten);
    });
  }

  private void logIfBusy() {
    if (!callEnded.isDone() || !capturesEnded.isDone()) {
      LOG.warn(
          "{}: {} has not returned within {} s. The node is closed, but still uses the state"
              + " machine. It cannot start again before the call ends",
          name,
          capturesEnded.isDone() ? "a call of the state machine" : "the writing of a snapshot",
          ServerRuntime.CLOSE_LIMIT.toSeconds());
    } else if (!ended.isDone()) {
      LOG.warn("{}: the disk is still busy", name);
    }
  }

  /**
   * Waits for leader services and users' callbacks until this time, then fails the requests that
   * are still open.
   */
  private void endUserCalls(long limit) {
    await(parts.leaderServices.close(), limit);
    parts.callbacks.close(Duration.ofNanos(Math.max(0, limit - workers.nanoTime())));
    List<PendingRequest<?>> rest = loop.takeOpenRequests();
    if (!rest.isEmpty()) {
      failAside(rest);
    }
  }

  /** Keeps the callbacks of these requests from the closing thread, which may hold locks. */
  private void failAside(List<PendingRequest<?>> requests) {
    AtomicBoolean isTaken = new AtomicBoolean();
    CompletableFuture<Void> failed = new CompletableFuture<>();
    Runnable once = () -> {
      if (isTaken.compareAndSet(false, true)) {
        requests.forEach(request -> request.fail(request.stopped("closed")));
        failed.complete(null);
      }
    };
    try {
      workers.runAside(once);
      await(failed, workers.nanoTime() + CALLBACK_NANOS);
    } catch (OutOfMemoryError _) {
      // There is no further thread, but the futures must complete.
    }
    once.run();
  }

  /** Returns a future that completes when the node is closed and uses nothing any more. */
  CompletableFuture<Void> ended() {
    return ended;
  }

  /** Waits until the closed node writes no file any more, at most until its deadline. */
  void awaitFiles() {
    await(filesFreed, deadline());
  }

  /**
   * Waits a moment for the end of the closed node, because a thread of the library may have closed
   * it without waiting.
   *
   * @throws IllegalStateException if the node still calls its state machine
   */
  void awaitRestart() {
    await(ended, workers.nanoTime() + RESTART_NANOS);
    if (!callEnded.isDone()) {
      throw new IllegalStateException(parts.server.self() + " is still closing group " + group
          + ": a call of its state machine has not returned. Start the group after that call");
    }
  }

  /** Waits even if the thread is interrupted, as it often is when an application shuts down. */
  private void await(CompletableFuture<Void> future, long limit) {
    boolean wasInterrupted = false;
    while (true) {
      workers.await(future, Math.max(0, limit - workers.nanoTime()));
      if (!Thread.interrupted()) {
        break;
      }
      wasInterrupted = true;
    }
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
