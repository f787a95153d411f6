// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import io.quorate.testing.simulation.run.HookTally;
import io.quorate.testing.simulation.run.HookTally.Use;
import io.quorate.testing.simulation.run.Tally;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** What a {@link Simulation} has tested of a state machine, and what it has not. */
final class HookCoverage {
  private final HookTally hooks;
  private final boolean hasCheckedAnswers;

  HookCoverage(Tally tally) {
    this.hooks = tally.hooks();
    this.hasCheckedAnswers = tally.historyOperations() > 0;
  }

  Map<String, Long> calls() {
    Map<String, Long> calls = new LinkedHashMap<>();
    putWithVersions(calls, "apply", Use.APPLY);
    putWithVersions(calls, "snapshot", Use.SNAPSHOT);
    putWithVersions(calls, "restore", Use.RESTORE);
    calls.put("version", hooks.of(Use.VERSION));
    calls.put("validate", hooks.of(Use.VALIDATE));
    calls.put("validate refused", hooks.of(Use.REFUSAL));
    calls.put("digest", hooks.of(Use.DIGEST));
    calls.put("digest compared", hooks.of(Use.DIGEST_COMPARED));
    calls.put("digest compared after restore", hooks.of(Use.DIGEST_COMPARED_AFTER_RESTORE));
    calls.put("lastApplied", hooks.of(Use.LAST_APPLIED));
    if (hooks.of(Use.TIMED) > 0) {
      calls.put("onTime", hooks.of(Use.ON_TIME));
    }
    return Collections.unmodifiableMap(calls);
  }

  private void putWithVersions(Map<String, Long> calls, String method, Use use) {
    calls.put(method, hooks.of(use));
    if (hooks.supportedVersion() > 1) {
      hooks.byVersion(use).forEach((version, n) -> calls.put(method + " at version " + version, n));
    }
  }

  List<String> notTested() {
    List<String> gaps = new ArrayList<>();
    if (!hasCheckedAnswers) {
      gaps.add("results: no answer was checked against a model of the workload");
    }
    if (hooks.of(Use.STATE_CHANGED) == 0 && hooks.of(Use.DIGEST_CHANGED) == 0) {
      gaps.add("equal states: neither Workload.digest nor digest() ever changed");
    }
    if (hooks.of(Use.SNAPSHOT) == 0) {
      gaps.add("snapshots: the state machine took none");
    } else if (hooks.of(Use.RESTORE) == 0) {
      gaps.add("restore: no server restored a snapshot");
    }
    addDigest(gaps);
    addVersions(gaps);
    if (hooks.of(Use.REFUSAL) == 0) {
      gaps.add("refusals: validate() refused no command");
    }
    addLastApplied(gaps);
    if (hooks.of(Use.TIMED) > 0 && hooks.of(Use.ON_TIME) == 0) {
      gaps.add("onTime(): no deadline was reached, so let the workload set some of a few seconds");
    }
    gaps.add("upgrades between your releases: all servers ran the same code, and the operations"
        + " upgrade and raise-version concern releases that the simulation makes up."
        + " Use the rehearsal in docs/operate/upgrades.md");
    return List.copyOf(gaps);
  }

  private void addDigest(List<String> gaps) {
    if (hooks.of(Use.DIGEST) == 0) {
      gaps.add("digest(): the state machine has none");
    } else if (hooks.of(Use.DIGEST_CHANGED) == 0) {
      gaps.add("digest(): it never changed"
          + (hooks.of(Use.STATE_CHANGED) > 0 ? " although the state did" : "")
          + ", so it cannot show that replicas differ");
    } else if (hooks.of(Use.DIGEST_COMPARED) == 0) {
      gaps.add("digest(): no two states had one at the same index");
    } else if (hooks.of(Use.RESTORE) > 0 && hooks.of(Use.DIGEST_COMPARED_AFTER_RESTORE) == 0) {
      gaps.add("digest() after restore: there was none to compare");
    }
  }

  private void addVersions(List<String> gaps) {
    if (hooks.supportedVersion() == 1) {
      gaps.add("a rise of the version: version() is 1");
      return;
    }
    addMissingVersions(gaps, "apply", Use.APPLY);
    if (hooks.of(Use.RESTORE) > 0) {
      addMissingVersions(gaps, "restore", Use.RESTORE);
    }
  }

  /** Names the ranges of supported versions that a method has never seen. */
  private void addMissingVersions(List<String> gaps, String method, Use use) {
    Set<Integer> seen = hooks.byVersion(use).keySet();
    List<Integer> limits = new ArrayList<>(seen);
    limits.add(hooks.supportedVersion() + 1);
    List<String> missing = new ArrayList<>();
    int from = 1;
    for (int limit : limits) {
      if (from < limit) {
        missing.add(from + 1 == limit ? String.valueOf(from) : from + " to " + (limit - 1));
      }
      from = limit + 1;
    }
    if (!missing.isEmpty()) {
      gaps.add(method + " at version " + String.join(", ", missing) + ": no run got there");
    }
  }

  private void addLastApplied(List<String> gaps) {
    if (hooks.of(Use.LAST_APPLIED_BEHIND) > 0) {
      gaps.add("lastApplied(): it lagged behind apply, which is right only if the state on disk"
          + " lacks the same commands");
    }
    if (hooks.of(Use.LAST_APPLIED) > 0) {
      gaps.add("the files behind lastApplied(): only those of a DurableWorkload are opened again"
          + " after a crash");
    }
  }

  /** Returns one line with the calls, and one for each gap. */
  @Override
  public String toString() {
    String tested = calls().entrySet().stream()
        .filter(call -> call.getValue() > 0)
        .map(call -> String.format(Locale.ROOT, "%s: %,d", call.getKey(), call.getValue()))
        .collect(Collectors.joining("; ", "  tested: ", ""));
    return notTested().stream()
        .map(gap -> "\n  not tested: " + gap)
        .collect(Collectors.joining("", tested, ""));
  }
}
