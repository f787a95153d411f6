// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import io.quorate.ReadConsistency;
import io.quorate.core.RaftCore;
import io.quorate.core.api.CoreStatus;
import io.quorate.core.api.Effect;
import io.quorate.core.api.ReadRequest;
import io.quorate.core.api.Refusal;
import io.quorate.runtime.context.NodeContext;
import io.quorate.runtime.request.AnswerWait;
import io.quorate.runtime.request.FollowerRejections;
import io.quorate.runtime.request.RefusedRequests;
import java.util.ArrayList;
import java.util.List;

/** Leads each read of one node from the loop to the applier, as its consistency demands. */
public final class ReadRouter {
  private final NodeContext node;
  private final RefusedRequests refused;
  private final CursorCheck cursors;
  private final WaitingReads waitingReads;
  private final boolean isWitness;

  /** The wait for the core's confirmations. The time of a read serves as its number. */
  private final AnswerWait answers = new AnswerWait();

  /**
   * Creates a router without reads.
   *
   * @param applied index of the last entry that the state contains at the start
   */
  public ReadRouter(
      NodeContext node,
      RefusedRequests refused,
      CursorCheck cursors,
      long applied,
      boolean isWitness) {
    this.node = node;
    this.refused = refused;
    this.cursors = cursors;
    this.waitingReads = new WaitingReads(applied, node.applier(), cursors);
    this.isWitness = isWitness;
  }

  /**
   * Begins with a read, and returns whether the core must confirm it. Any other read only waits for
   * its index.
   */
  public boolean begin(PendingRead<?> read, RaftCore core) {
    ReadConsistency consistency = read.consistency();
    if (read.isInQueue()) {
      return false; // The lease has allowed it.
    }
    if (consistency instanceof ReadConsistency.Local) {
      waitingReads.add(0, List.of(read));
    } else if (consistency instanceof ReadConsistency.AtLeast atLeast) {
      Refusal obstacle =
          FollowerRejections.toRead(atLeast.index(), core, node.workers().nanoTime());
      if (obstacle == null) {
        // The entry of a cursor has been committed, so the log cannot end just before it.
        cursors.refuseIfBeyondLog(
            read, atLeast.index() + (atLeast.cursor().isEmpty() ? 0 : 1), core);
        waitingReads.add(atLeast.index(), List.of(read));
      } else {
        refused.onRefused(read, obstacle);
      }
    } else {
      answers.onSent(read.madeAt);
      return true;
    }
    return false;
  }

  public AnswerWait answers() {
    return answers;
  }

  /** Takes reads that the core has confirmed. */
  public void onReady(Effect.ReadsReady ready) {
    List<PendingRead<?>> reads = new ArrayList<>(ready.reads().size());
    for (ReadRequest request : ready.reads()) {
      PendingRead<?> read = (PendingRead<?>) request;
      read.validUntil(ready.validUntil());
      answers.onAnswered(read.madeAt);
      reads.add(read);
    }
    if (isWitness) {
      passReadsOfWitness();
    }
    waitingReads.add(ready.index(), reads);
  }

  /**
   * Passes the reads of a witness that its log has reached. A witness applies nothing, and only
   * reads to learn whether it is up to date.
   */
  public void passReadsOfWitness() {
    CoreStatus status = node.core().status();
    // Only an entry of the present leader proves that all entries before it are the leader's.
    if (status.last().term() == status.term()) {
      waitingReads.onHandedOut(status.last().index());
    }
  }

  public void onFailed(Effect.ReadsFailed failed) {
    for (ReadRequest request : failed.reads()) {
      PendingRead<?> read = (PendingRead<?>) request;
      answers.onAnswered(read.madeAt);
      refused.onRefused(read, failed.reason());
    }
  }

  /** Passes the reads up to this index to the applier, which has received the entries. */
  public void onHandedOut(long index) {
    waitingReads.onHandedOut(index);
  }

  /** Begins again with the reads that wait for entries of a log that this server has left. */
  public void onForkFollowed() {
    for (PendingRead<?> read : waitingReads.takeAll()) {
      refused.onRefused(read, Refusal.NOT_LEADER);
    }
  }
}
