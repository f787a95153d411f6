// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures.request;

import io.quorate.Applied;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.UnavailableException;
import io.quorate.client.WatchCapacity;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Limits;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The group as one of its members reaches it. */
public final class NodeGroup implements Group {
  /** The limit of listeners, unless the node has room for more watches. */
  public static final int MAX_LISTENERS = 1 << 17;

  /** A local watch sleeps through an outage. Only the next one fails, and so causes a warning. */
  private static final Duration MAX_STANDING = Duration.ofSeconds(30);

  private final RaftNode<Command, Result> node;
  private final StructuresMachine machine;

  /** The limits of this server, until they are in the log. Commands wait for them. */
  private volatile @Nullable Limits unpublished;

  private @Nullable CompletableFuture<?> publication;

  /** Commands that wait for the limits, in their order, because a future calls back in any. */
  private final Queue<Waiting> waiting = new ArrayDeque<>();

  /** The limits are in the log, and no command waits any more. */
  private volatile boolean isOpen;

  private record Waiting(
      Command command,
      CompletableFuture<?> limits,
      AtomicReference<CompletableFuture<Applied<Result>>> sent) {}

  public NodeGroup(
      RaftNode<Command, Result> node, StructuresMachine machine, @Nullable Limits limits) {
    this.node = node;
    this.machine = machine;
    this.unpublished = limits;
    this.isOpen = limits == null;
  }

  @Override
  public CompletableFuture<Applied<Result>> propose(Command command) {
    if (isOpen) {
      return node.propose(command);
    }
    Waiting next;
    synchronized (this) {
      next = new Waiting(command, publishLimits(), new AtomicReference<>());
      waiting.add(next);
    }
    return next.limits
        .whenComplete((published, failure) -> sendWaiting())
        .thenCompose(published -> next.sent.get());
  }

  /**
   * Proposes the commands whose limits are in the log, and drops those whose limits have failed.
   */
  private synchronized void sendWaiting() {
    while (!waiting.isEmpty() && waiting.element().limits.isDone()) {
      Waiting next = waiting.remove();
      if (!next.limits.isCompletedExceptionally()) {
        next.sent.set(node.propose(next.command));
      }
    }
    isOpen = unpublished == null && waiting.isEmpty();
  }

  /** Proposes the limits of this server, unless that has succeeded or is under way. */
  public synchronized CompletableFuture<?> publishLimits() {
    Limits limits = unpublished;
    if (limits != null && (publication == null || publication.isCompletedExceptionally())) {
      publication = node.propose(new Command.SetLimits(limits))
          .exceptionally(NodeGroup::failWithoutEffect)
          .thenRun(() -> unpublished = null);
    }
    return publication == null ? CompletableFuture.completedFuture(null) : publication;
  }

  /** Hides an unknown outcome of the limits, because the commands that wait were never sent. */
  private static Applied<Result> failWithoutEffect(Throwable failure) {
    RuntimeException cause = Failures.unwrap(failure);
    throw Failures.mayHaveApplied(cause)
        ? new UnavailableException("the group has not yet confirmed the limits of this server")
        : cause;
  }

  @Override
  public CompletableFuture<Result> read(Question question) {
    return node.read(() -> machine.answer(question));
  }

  @Override
  public CompletableFuture<Optional<Result>> watch(Question.Watch watch, Duration timeout) {
    return node.readWhen(() -> machine.answerIfChanged(watch), timeout);
  }

  @Override
  public CompletableFuture<Optional<Result>> standingWatch(Question.Watch watch, Duration timeout) {
    return watch(watch, timeout.compareTo(MAX_STANDING) < 0 ? timeout : MAX_STANDING);
  }

  @Override
  public CompletableFuture<?> neverCompleted() {
    return node.read(() -> true, ReadConsistency.LOCAL).newIncompleteFuture();
  }

  @Override
  public int maxListeners() {
    long watches = node instanceof WatchCapacity room ? room.maxWatches() : 0;
    return (int) Math.min(Integer.MAX_VALUE, Math.max(MAX_LISTENERS, watches));
  }

  @Override
  public void close() {
    node.close();
  }
}
