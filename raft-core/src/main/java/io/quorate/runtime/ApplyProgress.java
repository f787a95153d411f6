// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.core.RaftCore;
import io.quorate.core.api.Input;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.worker.Durations;
import io.quorate.runtime.worker.Workers;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Tells the core that a state machine with a long batch does not hang: its last applied index
 * rises, or it waits for a thread that other groups use in turn. Also takes the samples of the log
 * of a blocked thread. Only the loop uses this class.
 */
final class ApplyProgress {
  private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_SILENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final RaftCore core;
  private final ApplyParts<?, ?> apply;
  private final Workers.Worker<?> applier;

  /** Longest time without a report about a busy state machine. No message wakes an idle group. */
  private final long maxSilence;

  private long reportedAt;
  private long reportedWait;

  ApplyProgress(RaftCore core, NodeContext node, ApplyParts<?, ?> apply) {
    this.core = core;
    this.apply = apply;
    this.applier = node.applier();
    long partOfStall = Durations.nanos(node.config().maxApplyStall()) / 4;
    this.maxSilence = Math.max(INTERVAL_NANOS, Math.min(MAX_SILENCE_NANOS, partOfStall));
  }

  void beforeFlush(long now, Consumer<Input> toCore) {
    if (now - reportedAt < INTERVAL_NANOS) {
      return;
    }
    reportedAt = now;
    long waited = applier.waitedNanos();
    if (waited > reportedWait) {
      toCore.accept(new Input.ThreadAwaited(waited - reportedWait));
      reportedWait = waited;
    }
    toCore.accept(new Input.Applied(apply.appliedIndex()));
    apply.blockedThreadLog().sample(now);
  }

  /** Returns the time of the next report that cannot wait for another task of the loop. */
  long deadline() {
    // The core takes a state machine for idle while the stages of its last command run.
    return Math.min(
        core.isMachineBusy() ? reportedAt + maxSilence : Long.MAX_VALUE,
        apply.blockedThreadLog().deadline());
  }
}
