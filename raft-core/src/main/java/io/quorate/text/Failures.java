// SPDX-License-Identifier: Apache-2.0
package io.quorate.text;

import java.util.Objects;

/**
 * Describes and logs exceptions of users' code. Such an exception may be broken: {@code getMessage}
 * may throw, and then a logger that prints it throws too.
 */
public final class Failures {
  /**
   * Only the first blank of a run can begin a match, or the time would be quadratic. This is no
   * compiled pattern, because the first failure may be a lack of memory, and a class whose
   * initialization fails stays unusable.
   */
  private static final String LINE_BREAK = "(?:(?<!\\s)\\s*)?\\R\\s*";

  private Failures() {}

  /** Returns the exception's type and its message, if that can be read, as one printable line. */
  public static String describe(Throwable failure) {
    try {
      return Printable.line(failure.toString().replaceAll(LINE_BREAK, " "));
    } catch (Throwable broken) {
      return failure.getClass().getName();
    }
  }

  /**
   * Returns the exception. If its message cannot be read, returns another exception that contains
   * it, because a future could not pass the original one to its callbacks.
   */
  public static Throwable printable(Throwable failure) {
    try {
      Objects.requireNonNull(failure.toString());
      return failure;
    } catch (OutOfMemoryError _) {
      return failure; // It is not broken, and its type tells whether a command may be applied.
    } catch (Throwable broken) {
      return new IllegalStateException(
          failure.getClass().getName() + ", whose message cannot be read", failure);
    }
  }

  /** Hides the terms, indexes and times in which the reasons of groups differ. Keeps "n2". */
  public static String withoutNumbers(String reason) {
    return reason.replaceAll("(?<![\\w.-])\\d+(?!\\w)", "#");
  }

  /** Logs an error with the exception's stack trace, or without it if it cannot be printed. */
  public static void log(SafeLogger log, String message, Throwable failure) {
    try {
      log.failure(message, failure);
    } catch (Throwable broken) {
      logWithoutTrace(log, message, failure);
    }
  }

  private static void logWithoutTrace(SafeLogger log, String message, Throwable failure) {
    try {
      log.error("{}: {} (its stack trace cannot be printed)", message, describe(failure));
    } catch (Throwable broken) {
      // The logger itself fails. The status and the listeners still report the failure.
    }
  }
}
