// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.HistoryReplacedException;
import io.quorate.ReadConsistency;
import io.quorate.core.RaftCore;
import io.quorate.model.internal.Cursor;
import io.quorate.runtime.backpressure.ByteBudget;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.request.CallbackExecutor;
import io.quorate.runtime.request.PendingRequest;
import java.util.function.LongUnaryOperator;

/** Fails the requests whose cursor or index comes from another history. Only the loop uses it. */
public final class CursorCheck {
  private final NodeContext node;
  private final CallbackExecutor callbacks;
  private final LongUnaryOperator compactedTerms;

  /** A question to the leader can outlive its request, so it has a budget of its own. */
  private final ByteBudget questions;

  public CursorCheck(
      NodeContext node, CallbackExecutor callbacks, LongUnaryOperator compactedTerms) {
    this.node = node;
    this.callbacks = callbacks;
    this.compactedTerms = compactedTerms;
    this.questions = new ByteBudget(2 * node.config().maxPendingBytes());
  }

  /** Fails a request, and returns true, unless the committed entry at the cursor is the same. */
  boolean refuses(PendingRequest<?> request, Cursor cursor) {
    if (node.core().history().contains(cursor, compactedTerms)) {
      return false;
    }
    refuse(request, "the entry " + cursor.index() + " of the cursor is not in this cluster's log");
    return true;
  }

  /**
   * Fails a waiting request if its index lies more than one entry beyond the log. This server may
   * only lag, so it decides after a linearizable read has brought it up to date.
   */
  void refuseIfBeyondLog(PendingRequest<?> request, long index, RaftCore core) {
    if (index <= core.lastIndex() + 1) {
      return;
    } else if (!questions.take(PendingRead.WEIGHT)) {
      callbacks.fail(request, questions.refusal(PendingRead.WEIGHT));
      return;
    }
    var _ = new PendingRead<>(
            () -> node.core().status().last().index(),
            ReadConsistency.LINEARIZABLE,
            questions,
            node.workers().nanoTime(),
            request.deadline)
        .ofOperator()
        .submitTo(node.loop())
        .thenAccept(last -> {
          if (index > last + 1) {
            refuse(request, "the cursor or the index lies beyond the log, which ends at " + last);
          }
        });
  }

  private void refuse(PendingRequest<?> request, String reason) {
    long first = node.core().status().base().index() + 1;
    String advice =
        ": after a forced configuration, a restore or a new cluster, begin with the present state";
    callbacks.fail(request, new HistoryReplacedException(reason + advice, first));
  }
}
