// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.testing.simulation.gray.CallerHistory.Call;
import io.quorate.testing.simulation.gray.CallerPlan.Event;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** What a correct caller may expect, whatever its timeout, its distance and its threads. */
enum CallerOracle {
  /** A healthy cluster under a light load fails nothing. */
  NOTHING_FAILS,
  /** A caller that went through a fault does as well as a new one. */
  NO_TRACE,
  /** Calls that follow each other take effect in that order. */
  IN_ORDER;

  /** Longest wait of a plain command behind those whose keys are off. */
  static final long KEY_WAIT_NANOS = TimeUnit.SECONDS.toNanos(3);

  Verdict judge(CallerHistory run) {
    return switch (this) {
      case NOTHING_FAILS -> hasTimeFor(3, run) ? nothingFails(run) : Verdict.UNCONCERNED;
      case NO_TRACE -> hasTimeFor(2, run) ? noTrace(run) : Verdict.UNCONCERNED;
      case IN_ORDER -> inOrder(run);
    };
  }

  private static boolean hasTimeFor(int latencies, CallerHistory run) {
    CallerProfile profile = run.plan().profile();
    return profile.timeout().compareTo(profile.latency().multipliedBy(latencies)) >= 0;
  }

  private static Verdict nothingFails(CallerHistory run) {
    // The wait behind commands with keys must fail no other command.
    boolean servesPlain = run.plan().event() == Event.LATE_MEMBER && hasTimeFor(5, run);
    Stream<Call> ofVeteran = run.veteran().stream()
        .filter(call -> call.end() < run.begin() || (servesPlain && !call.hasKey()));
    return Stream.concat(ofVeteran, run.newcomer().stream())
        .filter(call -> !call.hasSucceeded())
        .findFirst()
        .map(call -> Verdict.failed(call.at(), call.toString()))
        .orElse(Verdict.HELD);
  }

  private static Verdict noTrace(CallerHistory run) {
    List<Call> late =
        run.veteran().stream().filter(call -> call.at() >= run.recoveredAt()).toList();
    List<Call> fresh = run.newcomer().stream().filter(Call::hasSucceeded).toList();
    if (late.isEmpty() || fresh.isEmpty()) {
      return Verdict.failed(run.recoveredAt(), "a caller has no command to compare");
    }
    int requests = fresh.stream().mapToInt(Call::requests).max().orElseThrow();
    long nanos = fresh.stream().mapToLong(call -> call.end() - call.at()).max().orElseThrow()
        + run.plan().profile().latency().toNanos();
    List<Call> worse = late.stream()
        .filter(call ->
            !call.hasSucceeded() || call.requests() > requests || call.end() - call.at() > nanos)
        .toList();
    return worse.isEmpty()
        ? Verdict.HELD
        : Verdict.failed(
            worse.get(0).at(),
            worse.size() + " of " + late.size() + " did worse than a new caller's: "
                + worse.get(0));
  }

  private static Verdict inOrder(CallerHistory run) {
    return inOrder(run.veteran(), keyWaitEnd(run)).and(inOrder(run.newcomer(), Long.MAX_VALUE));
  }

  /** Returns the earliest time at which a plain command may pass one that waits for the keys. */
  private static long keyWaitEnd(CallerHistory run) {
    Event event = run.plan().event();
    long timeout = run.plan().profile().timeout().toNanos();
    if (event != Event.LATE_MEMBER && (event != Event.FIRST_START || timeout >= KEY_WAIT_NANOS)) {
      return Long.MAX_VALUE;
    }
    long firstWait =
        run.veteran().stream().filter(Call::hasKey).mapToLong(Call::at).min().orElse(0);
    return firstWait + Math.min(KEY_WAIT_NANOS, timeout / 3);
  }

  private static Verdict inOrder(List<Call> calls, long keyWaitEnd) {
    List<Call> applied = calls.stream().filter(Call::hasSucceeded).toList();
    for (int i = 0; i < applied.size(); i++) {
      Call first = applied.get(i);
      for (Call later : applied.subList(i + 1, applied.size())) {
        boolean mayPass = first.hasKey() && !later.hasKey() && later.end() >= keyWaitEnd;
        if (later.index() <= first.index() && !mayPass) {
          return Verdict.failed(later.at(), first + ", but behind it " + later);
        }
      }
    }
    return Verdict.HELD;
  }
}
