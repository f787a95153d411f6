// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.rules;

import static java.util.Objects.requireNonNullElse;

import io.quorate.Indexed;
import io.quorate.concurrent.Waits;
import io.quorate.core.RaftCore;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.message.types.Ruling.Blame;
import io.quorate.model.Bytes;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.text.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of a leader to finish the upgrade, up to the entries that begin the current rules.
 * Until then nothing is in the log, so a refusal changes nothing.
 *
 * <p>Servers that have restored at different indexes have their hash tables in different orders. So
 * the leader holds the commands, applies its whole log, and puts its state into those entries.
 */
final class UpgradeFinish {
  /** The reason why the leader does not finish the upgrade. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1;

    Refused(String reason) {
      super(reason, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  /** Longest wait of a restarted leader for the news that a majority has the same state. */
  private static final long VERDICT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Number of snapshots that other entries, such as configurations, may outdate. */
  private static final int MAX_CAPTURES = 3;

  private final RaftCore core;
  private final ApplyParts<?, ?> apply;
  private final boolean isFirst;
  private long verdictDeadline = Long.MAX_VALUE;
  private int captures;
  private @Nullable CompletableFuture<Indexed<Bytes>> capture;

  /**
   * Begins an attempt.
   *
   * @param isFirst whether the servers have had no time yet to compare their states in this term
   */
  UpgradeFinish(RaftCore core, ApplyParts<?, ?> apply, boolean isFirst) {
    this.core = core;
    this.apply = apply;
    this.isFirst = isFirst;
  }

  /**
   * Takes the next step. Returns the state as of the end of the log, no bytes if the servers need
   * none, or null if the caller must ask again. The wait for the log has no limit, because a new
   * command would wait for it too.
   */
  @Nullable
  Bytes advance(long now) throws Refused {
    if (capture != null && !capture.isDone()) {
      return null;
    }
    requireEqualStates();
    if (capture != null) {
      Indexed<Bytes> state = outcomeOf(capture);
      if (state.index() == core.lastIndex()) {
        return state.value();
      }
      capture = null;
    }
    if (captures == MAX_CAPTURES) {
      throw new Refused("the configuration keeps changing");
    } else if (Math.max(core.lastApplied(), apply.appliedIndex()) < core.lastIndex()) {
      return null;
    }
    verdictDeadline = Math.min(verdictDeadline, now + VERDICT_NANOS);
    if (isFirst && core.verdicts().unconfirmed() && now < verdictDeadline) {
      return null;
    }
    capture = apply.stateForRules();
    captures += capture == null ? 0 : 1;
    return capture == null ? Bytes.EMPTY : null;
  }

  private void requireEqualStates() throws Refused {
    DigestVerdicts verdicts = core.verdicts();
    if (verdicts.withheld()
        || verdicts.isMarkedDiverged()
        || verdicts.followers().values().stream().anyMatch(blame -> blame != Blame.NONE)) {
      throw new Refused("the states of the servers differ");
    }
  }

  private static Indexed<Bytes> outcomeOf(CompletableFuture<Indexed<Bytes>> done) throws Refused {
    try {
      return Waits.join(done);
    } catch (CompletionException e) {
      throw new Refused(
          "the state has no snapshot: " + Failures.describe(requireNonNullElse(e.getCause(), e)));
    }
  }
}
