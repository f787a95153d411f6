// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import io.quorate.StateMachine;
import io.quorate.json.format.Measure;
import io.quorate.json.format.Reading;
import io.quorate.json.format.StoredJson;
import io.quorate.json.format.VersionMarks;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The check of each call that the test tools switch on. It costs as much as the state is large, so
 * it has a budget, and a long test with a large state skips some calls. The budget does not depend
 * on a clock, so a seed repeats its run.
 *
 * @param <S> type of the state
 */
final class MistakeCheck<S> {
  private static final long SKIPPED = StateMachine.NO_DIGEST;
  private static final long FIRST_BUDGET_BYTES = 64 << 20;
  private static final long BYTES_PER_CALL = 16 << 10;

  private final StoredJson<S> json;
  private final int supported;
  private @Nullable Consumer<String> mistakes;
  private long budgetBytes = FIRST_BUDGET_BYTES;

  /** Gets each query of a test, with {@link #lastIndex}. */
  @Nullable
  BiConsumer<Long, Object> queries;

  /** Index of the last command. */
  long lastIndex;

  MistakeCheck(StoredJson<S> json, int supported) {
    this.json = json;
    this.supported = supported;
  }

  void reportTo(Consumer<String> mistakes) {
    this.mistakes = mistakes;
  }

  void onQuery(TypedQuery<S, ?> query) {
    if (queries != null) {
      queries.accept(lastIndex, query);
    }
  }

  /** Returns the digest before a call, or a value with which the other methods check nothing. */
  long before(S state) {
    if (mistakes == null) {
      return SKIPPED;
    }
    budgetBytes += BYTES_PER_CALL;
    return budgetBytes > 0 ? digestOf(state) : SKIPPED;
  }

  private long digestOf(S state) {
    try {
      Measure measure = json.measure(state, Reading.DIRECT);
      budgetBytes -= measure.bytes();
      return measure.digest();
    } catch (IllegalStateException _) {
      return SKIPPED; // No snapshot can write this state either, which the tools report.
    }
  }

  /** Reports what a query has written that no transaction takes back. */
  void requireUnchanged(long before, S state, Object query) {
    if (before != SKIPPED && digestOf(state) != before) {
      report(
          query,
          "changes an object in the state although it is a query, and nothing takes that back");
    }
  }

  /** Reports a state that the servers of an earlier release would not have, and could not read. */
  void requireReadable(S state, Object call, int version) {
    if (version >= supported || before(state) == SKIPPED) {
      return;
    }
    VersionMarks used = json.marksOf(state);
    if (used.version() > version) {
      report(
          call,
          "leaves " + used.place() + " in the state at version " + version
              + ". Use it only if context.version() is at least " + used.version());
    }
  }

  private void report(Object call, String mistake) {
    report(call.getClass().getSimpleName() + " " + mistake);
  }

  void report(String mistake) {
    if (mistakes != null) {
      mistakes.accept(mistake);
    }
  }
}
