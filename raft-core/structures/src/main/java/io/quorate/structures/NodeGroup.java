// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.Applied;
import io.quorate.RaftNode;
import io.quorate.ReadConsistency;
import io.quorate.UnavailableException;
import io.quorate.client.WatchRoom;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Limits;
import io.quorate.structures.state.Question;
import io.quorate.structures.state.Result;
import io.quorate.structures.state.StructuresMachine;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The group as one of its members reaches it. */
final class NodeGroup implements Group {
  /** The limit of listeners, unless the node has room for more watches. */
  static final int MAX_LISTENERS = 1 << 17;

  private final RaftNode<Command, Result> node;
  private final StructuresMachine machine;

  /** The limits of this server, until they are in the log. Commands wait for them. */
  private volatile @Nullable Limits unpublished;

  private @Nullable CompletableFuture<?> publication;

  NodeGroup(RaftNode<Command, Result> node, StructuresMachine machine, @Nullable Limits limits) {
    this.node = node;
    this.machine = machine;
    this.unpublished = limits;
  }

  @Override
  public CompletableFuture<Applied<Result>> propose(Command command) {
    return unpublished == null
        ? node.propose(command)
        : publishLimits().thenCompose(published -> node.propose(command));
  }

  /** Proposes the limits of this server, unless that has succeeded or is under way. */
  synchronized CompletableFuture<?> publishLimits() {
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
  public CompletableFuture<?> neverCompleted() {
    return node.read(() -> true, ReadConsistency.LOCAL).newIncompleteFuture();
  }

  @Override
  public int maxListeners() {
    long watches = node instanceof WatchRoom room ? room.maxWatches() : 0;
    return (int) Math.min(Integer.MAX_VALUE, Math.max(MAX_LISTENERS, watches));
  }

  @Override
  public void close() {
    node.close();
  }
}
