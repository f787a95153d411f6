// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import io.quorate.jobs.Command.Submit;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A job. It is immutable, so that only the {@link JobTable} has to keep its indexes right.
 *
 * @param attempt number of the attempts that have begun
 * @param due end of the lease of a running job, or of the backoff of a delayed one
 * @param note the worker of a running job, and otherwise the output of the last attempt
 */
record Job(
    long id,
    Submit spec,
    Status status,
    int attempt,
    @Nullable Instant due,
    String note) {
  private static final Duration FIRST_BACKOFF = Duration.ofSeconds(1);

  enum Status {
    READY,
    RUNNING,
    DELAYED,
    SUCCEEDED,
    FAILED,
    CANCELLED
  }

  static Job submitted(long id, Submit spec) {
    return new Job(id, spec, Status.READY, 0, null, "");
  }

  boolean hasEnded() {
    return status == Status.SUCCEEDED || status == Status.FAILED || status == Status.CANCELLED;
  }

  /**
   * Returns whether this attempt still runs, so that a worker whose lease is over changes nothing.
   */
  boolean runs(int number) {
    return status == Status.RUNNING && attempt == number;
  }

  Job claimed(String worker, Instant until) {
    return new Job(id, spec, Status.RUNNING, attempt + 1, until, worker);
  }

  Job extended(Instant until) {
    return new Job(id, spec, status, attempt, until, note);
  }

  /** Returns the job after a failed attempt. The backoff doubles with each one. */
  Job failed(String output, Instant now) {
    if (attempt == spec.maxAttempts()) {
      return with(Status.FAILED, output);
    }
    Instant retry = now.plus(FIRST_BACKOFF.multipliedBy(1L << (attempt - 1)));
    return new Job(id, spec, Status.DELAYED, attempt, retry, output);
  }

  /** Returns the job at the end of its lease or its backoff. */
  Job expired(Instant now) {
    return status == Status.RUNNING
        ? failed("the lease of " + note + " has expired", now)
        : with(Status.READY, note);
  }

  Job with(Status next, String output) {
    return new Job(id, spec, next, attempt, null, output);
  }
}
