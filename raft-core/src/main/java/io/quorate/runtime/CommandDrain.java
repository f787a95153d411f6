// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.proposal.OpenProposals;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The wait for the outcomes of a node's commands before it closes, because nobody could learn them
 * later.
 */
final class CommandDrain {
  /**
   * The node will be closed. It begins with no further command, and completes the future when all
   * earlier ones have an outcome, or at this time.
   */
  record Begin(CompletableFuture<Void> drained, long limit) implements LoopTask {}

  private final OpenProposals<?, ?> proposals;
  private @Nullable Begin drain;

  CommandDrain(OpenProposals<?, ?> proposals) {
    this.proposals = proposals;
  }

  /** Returns whether the node must refuse further commands. */
  boolean hasBegun() {
    return drain != null;
  }

  void begin(Begin begun) {
    if (drain == null) {
      drain = begun;
    } else {
      CompletableFuture<Void> _ = drain.drained.thenRun(() -> begun.drained.complete(null));
    }
  }

  /** Ends the drain if it is over. Returns the time of the next check. */
  long tick(long now) {
    if (drain == null || drain.drained.isDone()) {
      return Long.MAX_VALUE;
    }
    if (proposals.isAwaited() && now - drain.limit < 0) {
      return drain.limit;
    }
    drain.drained.complete(null);
    return Long.MAX_VALUE;
  }

  /** Ends all drains, because nobody can wait for outcomes any more. */
  void endAll(List<LoopTask> tasks) {
    if (drain != null) {
      drain.drained.complete(null);
    }
    for (LoopTask task : tasks) {
      if (task instanceof Begin begun) {
        begun.drained.complete(null);
      }
    }
  }
}
