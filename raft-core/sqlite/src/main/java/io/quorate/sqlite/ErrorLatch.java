// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import java.sql.SQLException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;
import org.sqlite.core.Codes;

/**
 * The errors of a connection that count even if the application catches them.
 *
 * <p>A fault of the server lasts for good: SQLite may have rolled the batch back, and would commit
 * the next statement by itself. A refusal lasts for its command. So no successful command in a log
 * has met one, and a later release can allow more.
 */
final class ErrorLatch {
  /**
   * The errors that follow from the SQL and the data. Without a shared cache, SQLITE_LOCKED means
   * that the command's own open result is in the way; a file lock gives SQLITE_BUSY.
   */
  private static final Set<Integer> ERRORS_OF_COMMAND = Set.of(
      Codes.SQLITE_ERROR,
      Codes.SQLITE_ABORT,
      Codes.SQLITE_LOCKED,
      Codes.SQLITE_TOOBIG,
      Codes.SQLITE_CONSTRAINT,
      Codes.SQLITE_MISMATCH,
      Codes.SQLITE_MISUSE,
      SQLiteErrorCode.SQLITE_RANGE.code);

  /** A chain of causes can be a circle. */
  private static final int MAX_CAUSES = 100;

  interface Step {
    void run() throws SQLException;
  }

  private volatile @Nullable Throwable fault;
  private @Nullable Refusal refusal;

  static @Nullable SQLException violationIn(Throwable failure) {
    return (SQLException) find(
        failure,
        cause -> cause instanceof SQLiteException e && e.getErrorCode() == Codes.SQLITE_CONSTRAINT);
  }

  private static boolean isFault(Throwable cause) {
    if (cause instanceof SQLiteException e) {
      return !ERRORS_OF_COMMAND.contains(e.getErrorCode());
    }
    // The driver's native code reports a failed allocation without a code.
    return cause instanceof VirtualMachineError
        || (cause instanceof SQLException && "Out of memory".equals(cause.getMessage()));
  }

  private static @Nullable Throwable find(Throwable failure, Predicate<Throwable> wanted) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .filter(wanted)
        .findFirst()
        .orElse(null);
  }

  void beginCommand() {
    refusal = null;
  }

  void note(Throwable failure) {
    if (fault == null) {
      fault = find(failure, ErrorLatch::isFault);
    }
    if (refusal == null && failure instanceof Refusal first) {
      refusal = first;
    }
  }

  /** Throws the fault or the refusal, if there is one. */
  void check() throws SQLException {
    requireNoFault();
    if (refusal != null) {
      throw refusal;
    }
  }

  /** Runs a step after whose failure the content of the batch is unknown. */
  void orBreak(Step step) throws SQLException {
    requireNoFault();
    try {
      step.run();
    } catch (Throwable e) {
      fault = e;
      throw e;
    }
  }

  private void requireNoFault() throws SQLException {
    if (fault != null) {
      throw new SQLException("the database has failed: " + fault, fault);
    }
  }

  boolean isBroken() {
    return fault != null;
  }
}
