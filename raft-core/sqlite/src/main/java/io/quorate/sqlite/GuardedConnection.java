// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The connection that one command or read gets. Its proxies check the SQL, see each error before
 * the application can catch it, and close what the application leaves open.
 */
final class GuardedConnection implements AutoCloseable {
  /**
   * The calls that leave nothing behind in a prepared statement, beside those that set a parameter.
   */
  private static final Set<String> TRACELESS = Set.of(
      "execute",
      "getResultSet",
      "getUpdateCount",
      "getLargeUpdateCount",
      "executeUpdate",
      "executeLargeUpdate",
      "executeQuery",
      "getGeneratedKeys",
      "getParameterMetaData",
      "getWarnings",
      "clearParameters");

  interface Call {
    @Nullable
    Object run() throws SQLException;
  }

  /** Code around the execution of each statement. */
  interface Interceptor {
    @Nullable
    Object execute(SqlStatement sql, Call call) throws SQLException;

    /** Checks a time that the driver has converted in the JVM's time zone. */
    default void onTimeInDefaultZone() throws SQLException {}

    /** Returns the timer for one execution and its rows. No timeout may decide a command. */
    default Timer timer(int timeoutSeconds) {
      return Call::run;
    }
  }

  /** Code around each call in which SQLite works on one execution. */
  interface Timer {
    @Nullable
    Object run(Call call) throws SQLException;
  }

  private final SQLiteConnection db;
  private final DeepStack stack;
  private final StatementCache statements;
  private final ErrorLatch errors;
  private final Interceptor interceptor;
  private final Set<Guard> open = new LinkedHashSet<>();
  private final Guard root;

  GuardedConnection(
      SQLiteConnection db, StatementCache statements, ErrorLatch errors, Interceptor interceptor) {
    this.db = db;
    this.statements = statements;
    stack = statements.stack();
    this.errors = errors;
    this.interceptor = interceptor;
    root = new ConnectionGuard();
  }

  Connection connection() {
    return (Connection) root.proxy;
  }

  /** Saves the driver's query for generated keys, if this statement is one of ours. */
  static void skipKeys(PreparedStatement statement) {
    if (Proxy.isProxyClass(statement.getClass())
        && Proxy.getInvocationHandler(statement) instanceof PreparedGuard guard) {
      guard.wantsKeys = false;
    }
  }

  @Override
  public void close() throws SQLException {
    root.isClosed = true;
    stack.close();
    for (Guard guard : List.copyOf(open)) {
      try {
        guard.close();
      } catch (SQLException e) {
        errors.note(
            e); // Closing a statement repeats its last error, which the application has seen.
      }
    }
  }

  /** The proxy of one object of the driver. */
  private class Guard implements InvocationHandler {
    final Object proxy;
    final Object target;
    final @Nullable Guard parent;
    volatile boolean isClosed;

    Guard(Class<?> type, Object target, @Nullable Guard parent) {
      this.target = target;
      this.parent = parent;
      proxy = Proxy.newProxyInstance(Guard.class.getClassLoader(), new Class<?>[] {type}, this);
    }

    private boolean hasEnded() {
      return isClosed || (parent != null && parent.hasEnded());
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public final @Nullable Object invoke(Object self, Method method, Object @Nullable [] given)
        throws SQLException {
      Object[] arguments = given == null ? new Object[0] : given;
      String name = method.getName();
      if (method.getDeclaringClass() == Object.class) {
        return name.equals("equals") ? (Object) (self == arguments[0]) : forward(method, arguments);
      } else if (name.equals("isClosed")) {
        return hasEnded() || Objects.equals(forward(method, arguments), true);
      } else if (name.equals("close")) {
        if (parent != null && !hasEnded()) {
          close();
        }
        return null;
      } else if (hasEnded()) {
        throw new SQLException("this object is closed, or its command or read has ended");
      } else if (name.equals("unwrap")) {
        stack.onUnwrapped();
      }
      try {
        errors.check();
        return guarded(method.getReturnType(), call(method, arguments));
      } catch (Throwable e) {
        errors.note(e);
        errors.check();
        throw e;
      }
    }

    @Nullable
    Object call(Method method, Object[] arguments) throws SQLException {
      if (method.getName().equals("cancel") && statements.rules() == SqlRules.COMMAND) {
        throw new Refusal("cancel", "it would undo other commands too. Use smaller commands");
      } else if (method.getName().equals("next") && parent instanceof StatementGuard statement) {
        return statement.nextRow(() -> forward(method, arguments));
      } else if (target instanceof DatabaseMetaData && method.getReturnType() == ResultSet.class) {
        return stack.runOnAll(() -> forward(method, arguments));
      }
      Object result = forward(method, arguments);
      if ((result instanceof Date || result instanceof Temporal)
          && !(arguments[arguments.length - 1] instanceof Calendar)) {
        interceptor.onTimeInDefaultZone();
      }
      return result;
    }

    final @Nullable Object forward(Method method, Object... arguments) throws SQLException {
      try {
        return method.invoke(target, arguments);
      } catch (ReflectiveOperationException e) {
        Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
        if (cause instanceof SQLException failure) {
          throw failure;
        } else if (cause instanceof Error error) {
          throw error;
        }
        throw Sqlite.unchecked((Exception) cause);
      }
    }

    /** Hides each object of the driver through which SQL can run. */
    private @Nullable Object guarded(Class<?> type, @Nullable Object result) {
      if (result instanceof Guard statement) {
        open.add(statement);
        return statement.proxy;
      } else if (type == Connection.class) {
        return root.proxy;
      } else if (type == Statement.class) {
        return parent != null && parent.proxy instanceof Statement ? parent.proxy : null;
      } else if (result != null && (type == ResultSet.class || type == DatabaseMetaData.class)) {
        Guard child = new Guard(type, result, this);
        if (target instanceof DatabaseMetaData) {
          open.add(child); // Other results end with their statements.
        }
        return child.proxy;
      }
      return result;
    }

    final void close() throws SQLException {
      isClosed = true;
      open.remove(this);
      try {
        release();
      } catch (Throwable e) {
        errors.note(e);
        throw e;
      }
    }

    void release() throws SQLException {
      if (target instanceof Statement statement) {
        statement.close();
      } else {
        ((ResultSet) target).close();
      }
    }
  }

  private final class ConnectionGuard extends Guard {
    ConnectionGuard() {
      super(Connection.class, db, null);
    }

    @Override
    @Nullable
    Object call(Method method, Object[] arguments) throws SQLException {
      String name = method.getName();
      if (name.equals("setAutoCommit") && arguments[0].equals(true)) {
        throw Refusal.ofTransactionControl("auto-commit");
      }
      return switch (name) {
        case "createStatement" ->
          new ScriptGuard((Statement) requireNonNull(forward(method, arguments)));
        case "prepareStatement" -> new PreparedGuard(statements.take((String) arguments[0]));
        case "commit", "rollback", "setSavepoint", "releaseSavepoint", "abort" ->
          throw Refusal.ofTransactionControl(name + "()");
        // A setting would reach later commands, except on a restarted server.
        default -> name.startsWith("set") ? null : forward(method, arguments);
      };
    }
  }

  private class StatementGuard extends Guard {
    boolean wantsKeys = true;
    private Timer timer = Call::run;
    private @Nullable SqlStatement executed;

    StatementGuard(Class<? extends Statement> type, Statement statement) {
      super(type, statement, root);
    }

    final @Nullable Object execute(SqlStatement sql, Call call) throws SQLException {
      executed = sql;
      timer = interceptor.timer(((Statement) target).getQueryTimeout());
      return stack.run(sql, () -> interceptor.execute(sql, () -> callDriver(sql, call)));
    }

    private @Nullable Object callDriver(SqlStatement sql, Call call) throws SQLException {
      db.getConnectionConfig().setGetGeneratedKeys(wantsKeys && sql.canInsert());
      try {
        return timer.run(call);
      } catch (Throwable e) {
        errors.note(e); // A later error of the interceptor could hide this one.
        throw e;
      } finally {
        db.getConnectionConfig().setGetGeneratedKeys(false);
      }
    }

    final @Nullable Object nextRow(Call call) throws SQLException {
      return executed == null ? call.run() : stack.step(executed, () -> timer.run(call));
    }
  }

  /** A plain statement, which runs scripts and batches one statement at a time. */
  private final class ScriptGuard extends StatementGuard {
    private final Statement statement;
    private final List<SqlStatement> batch = new ArrayList<>();

    ScriptGuard(Statement statement) {
      super(Statement.class, statement);
      this.statement = statement;
    }

    @Override
    @Nullable
    Object call(Method method, Object[] arguments) throws SQLException {
      SqlRules rules = statements.rules();
      Object result = null;
      switch (method.getName()) {
        case "addBatch" -> batch.add(rules.checkSingle((String) arguments[0]));
        case "clearBatch" -> batch.clear();
        case "executeBatch" ->
          result = Arrays.stream(runBatch()).mapToInt(n -> (int) n).toArray();
        case "executeLargeBatch" -> result = runBatch();
        case "executeUpdate" -> result = (int) runScript((String) arguments[0]);
        case "executeLargeUpdate" -> result = runScript((String) arguments[0]);
        case "executeQuery" -> {
          SqlStatement sql = rules.checkSingle((String) arguments[0]);
          result = execute(sql, () -> forward(method, sql.text()));
        }
        case "execute" -> {
          result = false;
          for (SqlStatement sql : rules.checkScript((String) arguments[0])) {
            result = run(sql, () -> statement.execute(sql.text()));
          }
        }
        default -> result = super.call(method, arguments);
      }
      return result;
    }

    private long runScript(String script) throws SQLException {
      long count = 0;
      for (SqlStatement sql : statements.rules().checkScript(script)) {
        count += (Long) run(sql, () -> statement.executeLargeUpdate(sql.text()));
      }
      return count;
    }

    private long[] runBatch() throws SQLException {
      try {
        long[] counts = new long[batch.size()];
        for (int i = 0; i < counts.length; i++) {
          statement.addBatch(batch.get(i).text());
          counts[i] = (Long) run(batch.get(i), () -> statement.executeLargeBatch()[0]);
        }
        return counts;
      } finally {
        batch.clear();
      }
    }

    private Object run(SqlStatement sql, Call call) throws SQLException {
      return requireNonNull(execute(sql, call));
    }
  }

  private final class PreparedGuard extends StatementGuard {
    private final StatementCache.Prepared prepared;
    private @Nullable ResultSet rows;
    private boolean isReusable = true;
    private boolean hasOwnKeys;
    private boolean hasOwnCount;
    private boolean hasWaitingRows;

    PreparedGuard(StatementCache.Prepared prepared) {
      super(PreparedStatement.class, prepared.statement());
      this.prepared = prepared;
    }

    @Override
    @Nullable
    Object call(Method method, Object[] arguments) throws SQLException {
      String name = method.getName();
      if (arguments.length > 1 && name.startsWith("set")) {
        return forward(method, arguments);
      }
      isReusable &= TRACELESS.contains(name);
      hasOwnCount |= name.equals("getMoreResults");
      if (name.equals("getMetaData")) { // The driver forgets the columns of a used statement.
        PreparedStatement unused = statements.prepare(prepared.sql());
        open.add(new Guard(Statement.class, unused, this));
        return unused.getMetaData();
      } else if (name.endsWith("UpdateCount") && !hasOwnCount) { // Only execute() sets the count.
        long count = Math.min(0, prepared.statement().getLargeUpdateCount());
        return name.equals("getUpdateCount") ? (Object) (int) count : (Object) count;
      } else if (name.equals("getResultSet")) {
        rows = (ResultSet) forward(method, arguments);
        hasWaitingRows = false;
        return rows;
      } else if (name.equals("getGeneratedKeys") && !hasOwnKeys) {
        Statement unused = db.createStatement(); // A used one has the closed keys of its last use.
        open.add(new Guard(Statement.class, unused, this));
        return unused.getGeneratedKeys();
      } else if (!name.startsWith("execute")) {
        return super.call(method, arguments);
      }
      try {
        Object result = execute(prepared.sql(), () -> forward(method, arguments));
        hasOwnCount |= name.equals("execute");
        hasWaitingRows = Boolean.TRUE.equals(result);
        if (result instanceof ResultSet opened) {
          rows = opened;
        } else if (!name.endsWith("Batch")) {
          hasOwnKeys = prepared.sql().canInsert();
        }
        return result;
      } catch (SQLException e) {
        isReusable &= ErrorLatch.violationIn(e) != null; // The driver closes it after other errors.
        throw e;
      }
    }

    @Override
    void release() throws SQLException {
      if (!isReusable || hasWaitingRows || errors.isBroken()) {
        super.release();
        return;
      }
      if (rows != null) {
        rows.close();
      }
      statements.giveBack(prepared);
    }
  }
}
