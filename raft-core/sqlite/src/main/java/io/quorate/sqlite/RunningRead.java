// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import io.quorate.runtime.worker.RunningQuery;
import io.quorate.sqlite.GuardedConnection.Call;
import io.quorate.text.Printable;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.sqlite.core.Codes;

/** One read, and the two reasons to end its queries: their timeout, and a server that waits. */
final class RunningRead implements GuardedConnection.Interceptor {
  /** The time that a read gets after the server has begun to wait. A close waits twice as long. */
  static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private static final int LOGGED_CHARACTERS = 200;

  private final Thread thread = Thread.currentThread();
  private final long start = System.nanoTime();
  private final BooleanSupplier holdsUpNode = RunningQuery.isInTheWay();
  private final BooleanSupplier holdsUpPool;
  private volatile String lastSql = "";
  private @Nullable Long inTheWaySince;
  private @Nullable Execution running;

  RunningRead(BooleanSupplier holdsUpPool) {
    this.holdsUpPool = holdsUpPool;
  }

  @Override
  public @Nullable Object execute(SqlStatement sql, Call call) throws SQLException {
    lastSql = sql.text();
    if (isAbandoned()) {
      throw abandonment();
    }
    return call.run();
  }

  @Override
  public GuardedConnection.Timer timer(int timeoutSeconds) {
    return new Execution(timeoutSeconds);
  }

  /** Returns whether SQLite should interrupt the query that it is running. */
  boolean mustStop() {
    return running != null && (running.isLate() || isAbandoned());
  }

  private boolean isAbandoned() {
    if (!holdsUpNode.getAsBoolean() && !holdsUpPool.getAsBoolean()) {
      inTheWaySince = null;
      return false;
    } else if (inTheWaySince == null) {
      inTheWaySince = System.nanoTime();
    }
    return System.nanoTime() - inTheWaySince >= GRACE_NANOS;
  }

  private static SQLException abandonment() {
    return new SQLTimeoutException(
        "the read was ended, because it held up a restore, a close or commands for too long");
  }

  @Override
  public String toString() {
    String sql = lastSql;
    return "a read that the thread " + Printable.nameOf(thread) + " began "
        + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start) + " ms ago, with the query \""
        + (sql.length() > LOGGED_CHARACTERS ? sql.substring(0, LOGGED_CHARACTERS) + "..." : sql)
        + '"';
  }

  /** Counts only the time in SQLite, because the application may take long for each row. */
  private final class Execution implements GuardedConnection.Timer {
    private final int timeoutSeconds;
    private long spentNanos;
    private long resumedAt;

    Execution(int timeoutSeconds) {
      this.timeoutSeconds = timeoutSeconds;
    }

    boolean isLate() {
      return timeoutSeconds > 0
          && spentNanos + (System.nanoTime() - resumedAt)
              >= TimeUnit.SECONDS.toNanos(timeoutSeconds);
    }

    @Override
    public @Nullable Object run(Call call) throws SQLException {
      Execution outer = running;
      running = this;
      resumedAt = timeoutSeconds > 0 ? System.nanoTime() : 0;
      try {
        return call.run();
      } catch (SQLException e) {
        if (e.getErrorCode() != Codes.SQLITE_INTERRUPT || !mustStop()) {
          throw e;
        }
        throw isLate()
            ? new SQLTimeoutException(
                "the query has exceeded its timeout of " + timeoutSeconds + " s")
            : abandonment();
      } finally {
        spentNanos += timeoutSeconds > 0 ? System.nanoTime() - resumedAt : 0;
        running = outer;
      }
    }
  }
}
