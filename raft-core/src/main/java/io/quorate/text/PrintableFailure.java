// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The copy of an exception for the log. It has the same stack trace, causes and suppressed
 * exceptions, but printable messages. Each message begins with the type of its original. Of an
 * overflowed stack, it has only the top.
 */
final class PrintableFailure extends Exception {
  private static final long serialVersionUID = 1;

  /** Bounds the work for an exception that invents a new cause at each call. */
  private static final int MAX_EXCEPTIONS = 100;

  /** Number of frames that the log gets of an overflowed stack, which mostly repeats itself. */
  private static final int OVERFLOW_FRAMES = 64;

  private PrintableFailure(Throwable original, @Nullable Throwable cause) {
    super(Printable.line(describe(original)), cause);
    StackTraceElement[] frames = original.getStackTrace();
    setStackTrace(isTooDeep(original) ? Arrays.copyOf(frames, OVERFLOW_FRAMES) : frames);
  }

  private static boolean isTooDeep(Throwable failure) {
    return failure instanceof StackOverflowError
        && failure.getStackTrace().length > OVERFLOW_FRAMES;
  }

  /** Returns the exception itself if it is printable, because log systems group by its type. */
  static Throwable of(Throwable failure) {
    return isPrintable(failure, newSet()) ? failure : copy(failure, newSet());
  }

  private static Set<Throwable> newSet() {
    return Collections.newSetFromMap(new IdentityHashMap<>());
  }

  private static boolean isPrintable(Throwable failure, Set<Throwable> seen) {
    if (!seen.add(failure)) {
      return true;
    }
    List<Throwable> others = new ArrayList<>(List.of(failure.getSuppressed()));
    try {
      // Loggers differ in which of these methods they call.
      String texts = failure.toString() + failure.getMessage() + failure.getLocalizedMessage();
      if (seen.size() > MAX_EXCEPTIONS || isTooDeep(failure) || !Printable.isPrintable(texts)) {
        return false;
      }
    } catch (Throwable broken) {
      return false;
    }
    Throwable cause = failure.getCause();
    if (cause != null) {
      others.add(cause);
    }
    return others.stream().allMatch(other -> isPrintable(other, seen));
  }

  private static Throwable copy(Throwable failure, Set<Throwable> seen) {
    seen.add(failure);
    Throwable cause = failure.getCause();
    Throwable copy = new PrintableFailure(
        failure, cause != null && fits(cause, seen) ? copy(cause, seen) : null);
    for (Throwable suppressed : failure.getSuppressed()) {
      if (fits(suppressed, seen)) {
        copy.addSuppressed(copy(suppressed, seen));
      }
    }
    return copy;
  }

  private static boolean fits(Throwable failure, Set<Throwable> seen) {
    return seen.size() < MAX_EXCEPTIONS && !seen.contains(failure);
  }

  private static String describe(Throwable failure) {
    try {
      return failure.toString().strip();
    } catch (Throwable broken) {
      return failure.getClass().getName() + ", whose message cannot be read";
    }
  }

  @Override
  @SuppressWarnings("OverrideThrowableToString") // The stack trace shows the original's type.
  public String toString() {
    return String.valueOf(getMessage());
  }
}
