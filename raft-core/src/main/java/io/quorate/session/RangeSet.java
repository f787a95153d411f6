// SPDX-License-Identifier: Apache-2.0
package io.quorate.session;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A set of numbers, stored as runs of consecutive ones. Most commands of a session are applied in
 * the order of their numbers, so nearly always there is only one run.
 */
final class RangeSet {
  private static final class Run {
    private final long first;
    private long last;

    Run(long first) {
      this.first = first;
      this.last = first;
    }
  }

  private final TreeMap<Long, Run> byFirst = new TreeMap<>();

  /** The run that has grown last, or null. */
  private @Nullable Run latest;

  /** Returns the number of runs. */
  int count() {
    return byFirst.size();
  }

  boolean contains(long number) {
    Run run = latest;
    // No other run begins right behind the latest one, or the two would be one.
    if (run == null || number < run.first || number - 1 > run.last) {
      Map.Entry<Long, Run> before = byFirst.floorEntry(number);
      run = before == null ? null : before.getValue();
    }
    return run != null && number <= run.last;
  }

  /** Returns whether {@link #add} would create another run. */
  boolean isApart(long number) {
    return !contains(number - 1) && !byFirst.containsKey(number + 1);
  }

  /** Adds a number that the set does not contain. */
  void add(long number) {
    Run run = latest;
    if (run == null || run.last != number - 1) {
      Map.Entry<Long, Run> before = byFirst.floorEntry(number);
      run = before == null ? null : before.getValue();
    }
    if (run == null || run.last != number - 1) {
      run = new Run(number);
      byFirst.put(number, run);
    }
    run.last = number;
    latest = run;
    Run next = byFirst.size() == 1 ? null : byFirst.remove(number + 1);
    if (next != null) {
      run.last = next.last;
    }
  }

  /** Adds the numbers from {@code first} to {@code last}, which are above all others. */
  void addRun(long first, long last) {
    add(first);
    byFirst.lastEntry().getValue().last = last;
  }

  /** Removes a number that the set contains. */
  void remove(long number) {
    Run run = byFirst.floorEntry(number).getValue();
    latest = null;
    if (number < run.last) {
      Run rest = new Run(number + 1);
      rest.last = run.last;
      byFirst.put(rest.first, rest);
    }
    run.last = number - 1;
    if (run.first == number) {
      byFirst.remove(number);
    }
  }

  /** Removes the runs that end before this number. */
  void removeBefore(long number) {
    if (byFirst.size() == 1 && latest != null && latest.last >= number) {
      return; // This is so for most commands, and saves a search.
    }
    while (!byFirst.isEmpty() && byFirst.firstEntry().getValue().last < number) {
      Run removed = byFirst.pollFirstEntry().getValue();
      latest = latest == removed ? null : latest;
    }
  }

  /** Passes the first and the last number of each run to this function, in their order. */
  void forEach(BiConsumer<Long, Long> action) {
    byFirst.values().forEach(run -> action.accept(run.first, run.last));
  }
}
