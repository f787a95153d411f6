// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.admission;

import io.quorate.OutcomeUnknownException;
import io.quorate.RaftException;
import io.quorate.UnavailableException;
import io.quorate.client.UrgentCommands;
import io.quorate.core.RaftCore;
import io.quorate.core.api.Backlog;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.SeedVerdict;
import io.quorate.runtime.health.DivergenceFindings;
import io.quorate.runtime.proposal.PendingProposal;
import io.quorate.runtime.read.PendingFeedRead;
import io.quorate.runtime.read.PendingRead;
import io.quorate.runtime.read.PendingWatch;
import io.quorate.runtime.request.FollowerRejections;
import io.quorate.runtime.request.PendingRequest;
import io.quorate.runtime.request.RequestTracker;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the requests of this server's own callers if their answers would be wrong or late: its
 * state is marked as diverged, a seed belongs to another cluster, or its backlog outlasts the
 * request timeout. It also refuses a command that needs a later version. The requests of other
 * servers and of operators do not pass here. Only the loop uses an object.
 */
public final class RequestGate {
  private final NodeId self;
  private final RaftCore core;
  private final SeedVerdict seeds;
  private final UrgentCommands urgent;
  private final RequestTracker requests;

  private boolean wasClosed;

  public RequestGate(
      NodeId self,
      RaftCore core,
      SeedVerdict seeds,
      UrgentCommands urgent,
      RequestTracker requests) {
    this.self = self;
    this.core = core;
    this.seeds = seeds;
    this.urgent = urgent;
    this.requests = requests;
  }

  /** Returns the failure for a request that must not begin now, or null. */
  public @Nullable RaftException refusal(PendingRequest<?> request, long now) {
    String whyClosed = whyClosed();
    if (whyClosed != null) {
      // A watch begins with a read of its own, which passes here too.
      return request instanceof PendingWatch ? null : failure(request, whyClosed);
    }
    if (request instanceof PendingProposal<?, ?> command) {
      RaftException early = command.earlyRefusal(core);
      if (early != null
          && core.leader() != null
          && !core.configurationAt(core.lastIndex()).isEmpty()) {
        // An earlier attempt has followed a raise that was never committed.
        return command.mayBeApplied()
            ? new OutcomeUnknownException(String.valueOf(early.getMessage()))
            : early;
      }
    }
    Backlog backlog = core.backlog();
    if (backlog == null || !waitsFor(backlog, request)) {
      return null;
    }
    // If no other server is faster, a caller with a long timeout may wait.
    return !backlog.isLagging() && backlog.waitNanos() <= (request.deadline - now) / 2
        ? null
        : FollowerRejections.refusal(self, backlog);
  }

  /** Returns whether a request would wait for the backlog, and may be refused for that. */
  private boolean waitsFor(Backlog backlog, PendingRequest<?> request) {
    if (request instanceof PendingProposal<?, ?> command) {
      // A remote client renews its lease in time if it uses one of the faster servers.
      boolean isExempt = urgent.isUrgentEntry(command.kind(), command.command())
          && !(command.isOfClient() && backlog.isLagging());
      return !isExempt && !command.mayBeApplied();
    }
    return request instanceof PendingRead<?> read && read.needsMoreThan(core.lastApplied());
  }

  /** Returns the failure of a request that this state must not answer, or null. */
  private @Nullable RaftException failure(PendingRequest<?> request, String why) {
    if (request instanceof PendingProposal<?, ?> command && command.mayBeApplied()) {
      return new OutcomeUnknownException(why);
    }
    boolean isRefused = request instanceof PendingProposal
        || request instanceof PendingWatch
        // The log of a diverged state is still the group's, but that of another cluster is not.
        || (request instanceof PendingFeedRead && seeds.objection() != null)
        || (request instanceof PendingRead<?> read && !read.isOfOperator());
    return isRefused ? new UnavailableException(why) : null;
  }

  /** Returns why the state of this server must answer nobody, or null. */
  private @Nullable String whyClosed() {
    return core.isDivergedAndNotChosen()
        ? DivergenceFindings.problem(self, core.verdicts().own())
        : seeds.objection();
  }

  /** Ends the open requests as soon as the state must answer nobody. */
  public void afterFlush() {
    String why = whyClosed();
    if (why != null && !wasClosed) {
      requests.endEarly(request -> failure(request, why));
    }
    wasClosed = why != null;
  }
}
