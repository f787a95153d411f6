// SPDX-License-Identifier: Apache-2.0
package io.quorate.jobs;

import java.time.Duration;

/** The changes of the scheduler. Each gives the changed job, or nothing if no job fits. */
sealed interface Command {
  Duration LONGEST = Duration.ofDays(1);

  /** Adds a job. Among the ready jobs of a queue, the highest priority runs first. */
  record Submit(String queue, String payload, int priority, int maxAttempts) implements Command {
    public Submit {
      require(queue != null && queue.matches("[a-z0-9-]{1,64}"), "the queue needs a short name");
      require(payload != null && payload.length() <= 4096, "the payload is missing or too long");
      require(maxAttempts >= 1 && maxAttempts <= 10, "maxAttempts must be 1 to 10");
    }
  }

  /** Begins an attempt at the next job of a queue. The attempt fails when the lease expires. */
  record Claim(String queue, String worker, Duration lease) implements Command {
    public Claim {
      require(queue != null && worker != null, "the queue or the worker is missing");
      requireLease(lease);
    }
  }

  /** Gives a running attempt a new lease. */
  record Extend(long job, int attempt, Duration lease) implements Command {
    public Extend {
      requireLease(lease);
    }
  }

  /** Ends a running attempt. A job that has not succeeded runs again if it has attempts left. */
  record Finish(long job, int attempt, boolean succeeded, String output) implements Command {
    public Finish {
      require(output != null && output.length() <= 4096, "the output is missing or too long");
    }
  }

  /** Ends a job that has not ended yet. */
  record Cancel(long job) implements Command {}

  /** Deletes a job that has ended. */
  record Delete(long job) implements Command {}

  private static void requireLease(Duration lease) {
    require(
        lease != null && lease.compareTo(LONGEST) <= 0 && lease.toMillis() > 0,
        "the lease must be between a millisecond and a day");
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
