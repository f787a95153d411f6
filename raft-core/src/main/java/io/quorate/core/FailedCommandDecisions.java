// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Leader;
import io.quorate.core.api.DecisionRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.api.FailedCommandOpen;
import org.jspecify.annotations.Nullable;

/** The requests of operators to decide an {@link FailedCommandOpen} without the missing servers. */
final class FailedCommandDecisions {
  private final NodeState state;
  private final LeaderLog leaderLog;
  private final FailedCommandAgreement agreement;

  /** The request whose entry is not committed yet, or null. */
  private @Nullable DecisionRequest pending;

  /** Index of that entry. */
  private long entry;

  FailedCommandDecisions(NodeState state, LeaderLog leaderLog, FailedCommandAgreement agreement) {
    this.state = state;
    this.leaderLog = leaderLog;
    this.agreement = agreement;
  }

  /** Appends the decision, unless it is about any other command than the open one. */
  void onRequest(DecisionRequest request) {
    FailedCommandOpen open = agreement.open();
    if (!(state.role instanceof Leader)) {
      end(request, state.self + " does not lead");
    } else if (open == null) {
      end(request, "the cluster waits for no decision about a command");
    } else if (open.index() != request.index()) {
      end(request, "the cluster waits for entry " + open.index() + ", not " + request.index());
    } else if (!leaderLog.mayAppend()) {
      end(request, "the leadership is being transferred");
    } else {
      agreement.decide(request.asFailed());
      pending = request;
      entry = state.log.lastIndex();
    }
  }

  /** Ends the request once its entry is committed, or once this server leads no longer. */
  void endIfDecided() {
    boolean leads = state.role instanceof Leader;
    if (pending != null && (!leads || entry <= state.commitIndex)) {
      end(pending, leads ? null : state.self + " leads no longer, so the decision may be lost");
      pending = null;
    }
  }

  private void end(DecisionRequest request, @Nullable String failure) {
    state.outbox.add(new Effect.DecisionEnded(request, failure));
  }
}
