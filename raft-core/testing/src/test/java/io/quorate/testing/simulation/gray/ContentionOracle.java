// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.testing.simulation.gray.Contention.Backlog;
import io.quorate.testing.simulation.gray.Contention.Command;
import io.quorate.testing.simulation.gray.Contention.Role;
import io.quorate.testing.simulation.gray.ContentionPlan.Cause;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The guarantees about bystanders and overload. Each one judges a run after it has ended. */
enum ContentionOracle {
  /** Counts the runs in which the planned transfer happened, or the harmful command had to wait. */
  CAUSE_AROSE,
  UNHARMED,
  FAIR_TURNS,
  QUIET_AHEAD,
  CAPACITY_USED,
  SAFE_REFUSALS,
  BACKLOG_ENDS,
  FAST_AGAIN;

  /** Delay that a bystander may have, for example for one retry or a planned transfer. */
  private static final long HARMLESS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private static final long NOISE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
  private static final int MAX_ROUNDS = 4;

  Verdict judge(Contention run) {
    if (!concerns(run.plan())) {
      return Verdict.UNCONCERNED;
    }
    long usual = run.of(Role.BEFORE).mapToLong(Command::nanos).max().orElseThrow();
    return switch (this) {
      case CAUSE_AROSE -> causeArose(run);
      case UNHARMED -> succeedWithin(usual + HARMLESS_NANOS, run, Role.BYSTANDER);
      case FAIR_TURNS -> {
        long limit = MAX_ROUNDS * (round(run) + ContentionRun.SLOW_CALL_NANOS);
        yield succeedWithin(limit, run, Role.BYSTANDER).and(succeedWithin(limit, run, Role.BUSY));
      }
      case QUIET_AHEAD -> succeedWithin(round(run) / 3, run, Role.BEFORE);
      case CAPACITY_USED -> capacityIsUsed(run);
      case SAFE_REFUSALS -> refusalsAreSafe(run);
      case BACKLOG_ENDS -> backlogEnds(run);
      case FAST_AGAIN -> succeedWithin(usual + NOISE_NANOS, run, Role.AFTER);
    };
  }

  private boolean concerns(ContentionPlan plan) {
    Cause cause = plan.cause();
    return switch (this) {
      case CAUSE_AROSE -> plan.transfer() != null || cause == Cause.LARGE_COMMAND;
      case UNHARMED -> cause != Cause.BURST && cause != Cause.SLOW_CALL;
      case FAIR_TURNS, QUIET_AHEAD -> cause == Cause.SLOW_CALL;
      case CAPACITY_USED, SAFE_REFUSALS ->
        cause == Cause.BURST && plan.seconds() >= ContentionPlan.MINUTE;
      case BACKLOG_ENDS, FAST_AGAIN -> cause == Cause.BURST;
    };
  }

  private static Verdict causeArose(Contention run) {
    if (run.plan().transfer() != null) {
      return run.hasTransferred() ? Verdict.HELD : Verdict.excused("the transfer failed");
    }
    return run.of(Role.CAUSE).anyMatch(command -> command.nanos() > HARMLESS_NANOS)
        ? Verdict.HELD
        : Verdict.excused("the command was taken or refused at once");
  }

  /** Returns the time for which a round robin lets a group wait for the busy ones. */
  private static long round(Contention run) {
    return run.plan().amount() * ContentionRun.BUSY_CALL_NANOS;
  }

  private static Verdict succeedWithin(long limit, Contention run, Role role) {
    long all = run.of(role).count();
    List<Command> harmed = run.of(role)
        .filter(command -> !command.hasSucceeded() || command.nanos() > limit)
        .toList();
    if (harmed.isEmpty()) {
      return all > 0 ? Verdict.HELD : Verdict.failed(run.end(), "no command had the role " + role);
    }
    return Verdict.failed(
        harmed.get(0).at(),
        harmed.size() + " of " + all + " commands did not succeed within "
            + TimeUnit.NANOSECONDS.toMillis(limit) + " ms: " + harmed.get(0));
  }

  private static Verdict capacityIsUsed(Contention run) {
    long capacity = (long) run.plan().amount() * run.plan().seconds();
    long succeeded = run.of(Role.CAUSE)
        .filter(command -> command.hasSucceeded() && command.at() + command.nanos() <= run.end())
        .count();
    return 100 * succeeded >= 80 * capacity
        ? Verdict.HELD
        : Verdict.failed(
            run.end(), succeeded + " commands had succeeded, of a capacity of " + capacity);
  }

  private static Verdict refusalsAreSafe(Contention run) {
    long offered = run.of(Role.CAUSE).count();
    long unknown = run.of(Role.CAUSE).filter(Command::isUnknown).count();
    return 100 * unknown <= 15 * offered
        ? Verdict.HELD
        : Verdict.failed(run.end(), unknown + " of " + offered + " outcomes were unknown");
  }

  /** The peak under load may lie between two samples, so the commands of one interval are free. */
  private static Verdict backlogEnds(Contention run) {
    long admitted = run.backlogs().stream()
        .filter(sample -> sample.at() <= run.end())
        .mapToLong(Backlog::entries)
        .max()
        .orElseThrow();
    long unseen = ContentionRun.OVERLOAD
        * ContentionRun.SAMPLE_NANOS
        * run.plan().amount()
        / TimeUnit.SECONDS.toNanos(1);
    Backlog peak = Collections.max(run.backlogs(), Comparator.comparingLong(Backlog::entries));
    if (peak.entries() <= admitted + unseen) {
      return Verdict.HELD;
    }
    // A client's window, or its wait after a transfer, may have kept the load from the limit.
    return run.plan().entrance().isRemote()
            && peak.entries()
                <= run.plan().amount() * TimeUnit.NANOSECONDS.toSeconds(Episode.TIMEOUT)
        ? Verdict.excused("the backlog of a client rose, but stayed within the request timeout")
        : Verdict.failed(
            peak.at(),
            "the backlog was " + peak.entries() + ", but under load at most " + admitted);
  }
}
