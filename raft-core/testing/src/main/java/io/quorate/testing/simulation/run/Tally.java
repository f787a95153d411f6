// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.run;

import io.quorate.testing.simulation.disk.CrashPoint;
import io.quorate.testing.simulation.plan.Action;
import io.quorate.testing.simulation.plan.ActionText;
import io.quorate.testing.simulation.plan.Freshness;
import io.quorate.testing.simulation.plan.RunFeature;
import io.quorate.testing.simulation.plan.Settings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts what happened in runs. */
public final class Tally {
  /** Outcome that counts the histories with a command that the cluster has undone. */
  public static final String DISPUTED = "history of servers that disagreed";

  /** Outcome that counts those of these histories in which that command was acknowledged. */
  public static final String LOST = "history with an acknowledged command undone";

  /** Outcome that counts the answers in these histories that depend on an undone command. */
  public static final String LEFT_OUT = "answer left out of a history";

  /** Outcome that counts the elections that a follower has begun by challenging its leader. */
  public static final String CHALLENGE = "election by challenge";

  /** Outcome that counts those of these elections whose candidate has lease reads. */
  public static final String CHALLENGE_WITH_LEASES = CHALLENGE + " with leases";

  /** Outcome that counts those of these elections whose candidate has a joint configuration. */
  public static final String JOINT_CHALLENGE = CHALLENGE + " in a joint configuration";

  /** Disturbances of the network that a plan does not request one by one. */
  private static final String[] DISTURBANCES = {"loss", "duplication", "delay", "reordering"};

  private static final List<String> CHANGES =
      List.of("add-voter", "add-learner", "promote", "demote", "remove", "joint");

  private final Map<String, Long> faults = new TreeMap<>();
  private final Map<String, Long> operations = new TreeMap<>();
  private final Map<String, Long> outcomes = new TreeMap<>();
  private final Map<String, Long> features = new TreeMap<>();
  private final HookTally hooks = new HookTally();
  private long runs;
  private long events;
  private long virtualNanos;
  private long checks;
  private long histories;
  private long historyOperations;

  /** Creates a tally in which all known faults and operations have the count 0. */
  public Tally() {
    ActionText.kinds(Action.Fault.class).forEach(kind -> faults.put(kind, 0L));
    // A user's report names no fault that its runs never draw.
    faults.remove("lose-large");
    faults.remove("lose-acknowledgements");
    for (String disturbance : DISTURBANCES) {
      faults.put(disturbance, 0L);
    }
    for (CrashPoint point : CrashPoint.values()) {
      faults.put(kind(point), 0L);
    }
    ActionText.kinds(Action.Operation.class).forEach(kind -> operations.put(kind, 0L));
    CHANGES.forEach(change -> operations.put("change " + change, 0L));
    for (Freshness freshness : Freshness.values()) {
      operations.put(kind(freshness), 0L);
    }
  }

  /** Counts the features of a run. */
  public void drew(Settings settings) {
    for (RunFeature feature : RunFeature.values()) {
      // A user's report names no feature that its runs can never have.
      if (settings.has(feature) || feature.isForUsers()) {
        features.merge(feature.toString(), settings.has(feature) ? 1L : 0L, Long::sum);
      }
    }
  }

  public void fault(String kind) {
    faults.merge(kind, 1L, Long::sum);
  }

  /** Counts the death of a process within a storage operation. */
  public void crash(CrashPoint point) {
    fault(kind(point));
  }

  private static String kind(CrashPoint point) {
    return "crash-at-" + name(point);
  }

  public void operation(Action.Operation operation) {
    operation(ActionText.kind(operation));
    if (operation instanceof Action.Read read) {
      operation(kind(read.freshness()));
    } else if (operation instanceof Action.Change change) {
      change("add-voter", !change.voters().isEmpty());
      change("add-learner", !change.learners().isEmpty());
      change("promote", !change.promoted().isEmpty());
      change("demote", !change.demoted().isEmpty());
      change("remove", !change.removed().isEmpty());
      change("joint", change.joint());
    }
  }

  private void change(String what, boolean changes) {
    if (changes) {
      operation("change " + what);
    }
  }

  private void operation(String kind) {
    operations.merge(kind, 1L, Long::sum);
  }

  private static String kind(Freshness freshness) {
    return "read " + name(freshness);
  }

  private static String name(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public void outcome(String kind) {
    outcomes.merge(kind, 1L, Long::sum);
  }

  public void event() {
    events++;
  }

  public void history(int size) {
    histories++;
    historyOperations += size;
  }

  /** Counts a history that is linearizable except for its undone commands. */
  public void disputedHistory(int answersLeftOut, boolean hasLostCommand) {
    outcome(DISPUTED);
    outcomes.merge(LEFT_OUT, (long) answersLeftOut, Long::sum);
    if (hasLostCommand) {
      outcome(LOST);
    }
  }

  public void ran(long nanos, long checked) {
    runs++;
    virtualNanos += nanos;
    checks += checked;
  }

  /** Adds the counts of another tally. */
  public void add(Tally other) {
    other.faults.forEach((kind, count) -> faults.merge(kind, count, Long::sum));
    other.operations.forEach((kind, count) -> operations.merge(kind, count, Long::sum));
    other.outcomes.forEach((kind, count) -> outcomes.merge(kind, count, Long::sum));
    other.features.forEach((kind, count) -> features.merge(kind, count, Long::sum));
    hooks.add(other.hooks);
    runs += other.runs;
    events += other.events;
    virtualNanos += other.virtualNanos;
    checks += other.checks;
    histories += other.histories;
    historyOperations += other.historyOperations;
  }

  /** Returns how often each kind of fault happened. */
  public Map<String, Long> faults() {
    return faults;
  }

  /** Returns how often each kind of operation was requested. */
  public Map<String, Long> operations() {
    return operations;
  }

  /** Returns how many runs had each feature. */
  public Map<String, Long> features() {
    return features;
  }

  /** Returns how often requests ended in each way. */
  public Map<String, Long> outcomes() {
    return outcomes;
  }

  /** Returns the calls of the state machine under test. */
  public HookTally hooks() {
    return hooks;
  }

  /** Returns the number of runs. */
  public long runs() {
    return runs;
  }

  /** Returns the number of inputs that all cores have handled. */
  public long events() {
    return events;
  }

  /** Returns the virtual time that has passed, in nanoseconds. */
  public long virtualNanos() {
    return virtualNanos;
  }

  /** Returns the number of checks of properties. */
  public long checks() {
    return checks;
  }

  /** Returns the number of histories that were found linearizable as a whole. */
  public long histories() {
    return histories;
  }

  /** Returns the number of operations in these histories. */
  public long historyOperations() {
    return historyOperations;
  }
}
