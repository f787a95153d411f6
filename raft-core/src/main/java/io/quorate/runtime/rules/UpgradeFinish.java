// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.rules;

import static java.util.Objects.requireNonNullElse;

import io.quorate.Indexed;
import io.quorate.concurrent.Waits;
import io.quorate.core.RaftCore;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.message.extension.StateCheck.Blame;
import io.quorate.model.Bytes;
import io.quorate.runtime.apply.ApplyParts;
import io.quorate.text.Failures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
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

  /** Number of snapshots that other entries, such as configurations, may outdate. */
  private static final int MAX_CAPTURES = 3;

  private final RaftCore core;
  private final ApplyParts<?, ?> apply;
  private final long timeoutNanos;
  private long waitingSince;
  private int captures;
  private @Nullable CompletableFuture<Indexed<Bytes>> capture;

  UpgradeFinish(RaftCore core, ApplyParts<?, ?> apply, long now, long timeoutNanos) {
    this.core = core;
    this.apply = apply;
    this.waitingSince = now;
    this.timeoutNanos = timeoutNanos;
  }

  /**
   * Takes the next step. Returns the state as of the end of the log, no bytes if the servers need
   * none, or null if the caller must ask again.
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
      waitingSince = now;
    }
    if (captures == MAX_CAPTURES) {
      throw new Refused("the configuration keeps changing. Try again later");
    } else if (Math.max(core.lastApplied(), apply.appliedIndex()) == core.lastIndex()) {
      captures++;
      capture = apply.stateForRules();
      return capture == null ? Bytes.EMPTY : null;
    } else if (now - waitingSince >= timeoutNanos) {
      throw new Refused("the leader has not applied its whole log in time. Try again later");
    }
    return null;
  }

  private void requireEqualStates() throws Refused {
    DigestVerdicts verdicts = core.verdicts();
    if (verdicts.withheld()
        || verdicts.isMarkedDiverged()
        || verdicts.followers().values().stream().anyMatch(blame -> blame != Blame.NONE)) {
      throw new Refused("the states of the servers differ, and the leader's would replace the"
          + " others. Follow the finding state-differs first");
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
