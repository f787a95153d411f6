// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.json.TypedQuery;
import java.util.List;
import java.util.Optional;

/** The queries of the scheduler. */
sealed interface Question<R> extends TypedQuery<JobTable, R> {
  /** Gives a job in any status. */
  record Find(long job) implements Question<Optional<Job>> {
    @Override
    public Optional<Job> answer(JobTable jobs) {
      return jobs.find(job);
    }
  }

  /** Gives a job if it has ended. */
  record FindEnded(long job) implements Question<Optional<Job>> {
    @Override
    public Optional<Job> answer(JobTable jobs) {
      return jobs.find(job).filter(Job::hasEnded);
    }
  }

  /** Gives the jobs that follow an id. */
  record ListAfter(long job, int limit) implements Question<List<Job>> {
    @Override
    public List<Job> answer(JobTable jobs) {
      return jobs.after(job).limit(limit).toList();
    }
  }

  /** Gives the oldest jobs that have ended. */
  record ListEnded(int limit) implements Question<List<Job>> {
    @Override
    public List<Job> answer(JobTable jobs) {
      return jobs.after(0).filter(Job::hasEnded).limit(limit).toList();
    }
  }
}
