// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import io.quorate.testing.simulation.gray.CallerHistory.Call;
import io.quorate.testing.simulation.gray.CallerPlan.Event;
import java.util.List;
import java.util.stream.Stream;

/** What a correct caller may expect, whatever its timeout, its distance and its threads. */
enum CallerOracle {
  /** A healthy cluster under a light load fails nothing. */
  NOTHING_FAILS,
  /** A caller that went through a fault does as well as a new one. */
  NO_TRACE,
  /** Calls that follow each other take effect in that order. */
  IN_ORDER;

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
    // The others are a quorum without the late member.
    boolean isServed = run.plan().event() == Event.LATE_MEMBER && hasTimeFor(5, run);
    Stream<Call> ofVeteran =
        run.veteran().stream().filter(call -> call.end() < run.begin() || isServed);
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
    return inOrder(run.veteran()).and(inOrder(run.newcomer()));
  }

  private static Verdict inOrder(List<Call> calls) {
    List<Call> applied = calls.stream().filter(Call::hasSucceeded).toList();
    for (int i = 0; i < applied.size(); i++) {
      Call first = applied.get(i);
      for (Call later : applied.subList(i + 1, applied.size())) {
        if (later.index() <= first.index()) {
          return Verdict.failed(later.at(), first + ", but behind it " + later);
        }
      }
    }
    return Verdict.HELD;
  }
}
