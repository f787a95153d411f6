// SPDX-License-Identifier: Apache-2.0
package io.quorate.json;

import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The exceptions that {@link Undo} need not examine. An examination costs as much as the state is
 * large, so a client that retries a harmless failure would otherwise make the service crawl.
 *
 * <p>A line is trusted only in a large state, only if it has never thrown after a change, and only
 * for a period. In each period, the first few different commands are still examined, because the
 * same line of a loop can throw at the first element in one command, and at the second in another.
 */
final class TrustedLines {
  static final String REASON =
      "the state is large, and this line has thrown before without a change";

  /** Size of the JSON below which each exception is examined. */
  static final int SMALL_BYTES = 100_000;

  private static final int BYTES_PER_MILLI_OF_PERIOD = 500;
  private static final int COMMANDS_PER_PERIOD = 3;
  private static final int MAX_LINES = 1000;
  private static final int MAX_CAUSES = 8;

  private final Map<Integer, Boolean> isHarmless = new HashMap<>();

  /** The hashes of the commands that were examined in this period. */
  private final Set<Integer> examined = new HashSet<>();

  private Instant periodEnd = Instant.MIN;

  /**
   * Returns a hash of the place at which a command has thrown, with its callers and causes. The JVM
   * drops the trace of its own exceptions in hot code, and the command's JSON then stands in for
   * it.
   */
  static int lineOf(Class<?> command, byte[] json, Throwable failure) {
    if (failure.getStackTrace().length == 0 && failure.getClass().getClassLoader() == null) {
      return Arrays.hashCode(json);
    }
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .flatMap(each -> Stream.of(each.getStackTrace())
            .takeWhile(frame -> !frame.getClassName().equals(TypedStateMachine.class.getName())))
        .mapToInt(Object::hashCode)
        .reduce(Objects.hash(command, failure.getClass()), (hash, next) -> hash * 1_000_003 + next);
  }

  /** Returns whether to skip the examination. Otherwise it counts as begun. */
  boolean trusts(int line, UndoJournal.Call call, int stateBytes) {
    Instant time = call.context().time();
    if (!time.isBefore(periodEnd)) {
      periodEnd = time.plusMillis(stateBytes / BYTES_PER_MILLI_OF_PERIOD);
      examined.clear();
    }
    boolean isNew =
        examined.size() < COMMANDS_PER_PERIOD && examined.add(Arrays.hashCode(call.command()));
    return !isNew && stateBytes >= SMALL_BYTES && isHarmless.getOrDefault(line, false);
  }

  /** Notes whether an examination has undone a change. */
  void onExamined(int line, boolean hasChanged) {
    if (isHarmless.size() >= MAX_LINES) {
      isHarmless.clear();
    }
    isHarmless.merge(line, !hasChanged, Boolean::logicalAnd);
  }
}
