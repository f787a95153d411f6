// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.Entry;
import io.quorate.TimedStateMachine;
import io.quorate.jobs.Command.Cancel;
import io.quorate.jobs.Command.Claim;
import io.quorate.jobs.Command.Delete;
import io.quorate.jobs.Command.Extend;
import io.quorate.jobs.Command.Finish;
import io.quorate.jobs.Command.Submit;
import io.quorate.jobs.Job.Status;
import io.quorate.json.JsonStateMachine;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** The state machine. The starter replicates it, because it is a bean. */
@Component
class Jobs extends JsonStateMachine<JobTable, Command, Optional<Job>>
    implements TimedStateMachine<Command, Optional<Job>> {
  Jobs() {
    super(new JobTable());
  }

  @Override
  public Optional<Job> apply(Entry<Command> entry) {
    Command command = entry.command();
    Instant now = entry.time();
    Optional<Job> changed;
    if (command instanceof Submit submit) {
      changed = Optional.of(Job.submitted(entry.index(), submit));
    } else if (command instanceof Claim claim) {
      changed = state()
          .next(claim.queue())
          .map(job -> job.claimed(claim.worker(), now.plus(claim.lease())));
    } else if (command instanceof Extend extend) {
      changed = find(extend.job())
          .filter(job -> job.runs(extend.attempt()))
          .map(job -> job.extended(now.plus(extend.lease())));
    } else if (command instanceof Finish finish) {
      changed = find(finish.job())
          .filter(job -> job.runs(finish.attempt()))
          .map(job -> finish.succeeded()
              ? job.with(Status.SUCCEEDED, finish.output())
              : job.failed(finish.output(), now));
    } else if (command instanceof Cancel cancel) {
      changed = find(cancel.job())
          .filter(job -> !job.hasEnded())
          .map(job -> job.with(Status.CANCELLED, ""));
    } else {
      return find(((Delete) command).job()).filter(Job::hasEnded).map(state()::remove);
    }
    return changed.map(state()::put);
  }

  @Override
  public long digest() {
    return digestOfState();
  }

  @Override
  public @Nullable Instant nextDeadline() {
    return state().firstDue().map(Job::due).orElse(null);
  }

  @Override
  public void onTime(Instant now) {
    state().dueAt(now).forEach(job -> state().put(job.expired(now)));
  }

  Optional<Job> find(long id) {
    return state().find(id);
  }

  List<Job> ended(int limit) {
    return after(0, Integer.MAX_VALUE).stream()
        .filter(Job::hasEnded)
        .limit(limit)
        .toList();
  }

  List<Job> after(long id, int limit) {
    return state().after(id, limit);
  }
}
