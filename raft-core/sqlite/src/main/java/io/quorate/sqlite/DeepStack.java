// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import io.quorate.RaftException;
import io.quorate.concurrent.Waits;
import io.quorate.runtime.worker.StackSize;
import io.quorate.runtime.worker.WorkerThread;
import io.quorate.sqlite.GuardedConnection.Call;
import io.quorate.sqlite.SchemaNesting.Reach;
import io.quorate.text.SafeLogger;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * The stack for SQL with a deep {@link Nesting}. An overflow in native code ends the process, so
 * such SQL runs on a thread whose stack is made for it, while the caller waits. The free stack
 * decides no refusal, so all servers agree.
 */
final class DeepStack implements AutoCloseable {
  private static final SafeLogger LOG = SafeLogger.limited(SqliteStateMachine.class);

  /** No statement within SQLite's limit of a million bytes has more levels by itself. */
  static final long MAX_LEVELS = 1_000_000;

  /** The levels that fit into the JVM's default stack, beside the caller's frames. */
  static final long USUAL_LEVELS = 500;

  /** The levels that fit into the stack of a state machine, beside a chain of triggers. */
  private static final long LEVELS_OF_LARGE_STACK = 4000;

  /** Room for the recursions that SQLite limits itself: patterns, triggers and JSON. */
  private static final long BASE_BYTES = 8 << 20;

  private static final long BYTES_OF_LEVEL = 1536;

  interface SchemaSource {
    SchemaNesting load() throws SQLException;
  }

  private final SQLiteConnection db;
  private final SchemaSource source;
  private final SchemaStack stored;
  private @Nullable SchemaNesting schema;
  private @Nullable ExecutorService thread;
  private long levelsOfThread;
  private boolean hasCachedLongChain;
  private boolean isUnwrapped;
  private boolean hasWarned;

  private DeepStack(SQLiteConnection db, SchemaSource source, SchemaStack stored) {
    this.db = db;
    this.source = source;
    this.stored = stored;
  }

  static DeepStack ofCommands(SQLiteConnection db, SchemaStack stored) {
    return new DeepStack(db, () -> new SchemaNesting(db), stored);
  }

  /** Returns the stack of transactions that have loaded their schema, and cannot change it. */
  static DeepStack ofReads(SQLiteConnection db, SchemaSource source) {
    return new DeepStack(db, source, new SchemaStack());
  }

  /**
   * Notes that the application has the driver's connection, and so can define functions. They may
   * need the locks and thread-local values of the caller, so SQL then stays there as far as it
   * fits.
   */
  void onUnwrapped() {
    isUnwrapped = true;
  }

  void forgetSchema() {
    schema = null;
    hasCachedLongChain = false;
  }

  /** Returns whether SQLite may now accept a chain of views that it refuses after a restart. */
  boolean hasCachedLongChain() {
    return hasCachedLongChain;
  }

  private SchemaNesting schema() throws SQLException {
    if (schema == null) {
      stored.runInCommand(() -> schema = source.load());
    }
    return requireNonNull(schema);
  }

  /** Runs a call that may compile a statement. */
  @Nullable
  Object run(SqlStatement sql, Call call) throws SQLException {
    if ((sql.isAt(0, "CREATE") || sql.isAt(0, "ALTER")) && sql.levels() <= MAX_LEVELS) {
      stored.note(sql);
    }
    Reach reach = SchemaNesting.isSelfContained(sql) ? Reach.of(sql) : schema().of(sql);
    boolean mayStay = isUnwrapped && (WorkerThread.hasLargeStack() || !StackSize.IS_SMALL);
    return run(reach, mayStay && reach.levels() > USUAL_LEVELS ? Nesting.surplus(sql) : 0, call);
  }

  /** Runs a call that computes the next row of a statement. */
  @Nullable
  Object step(SqlStatement sql, Call call) throws SQLException {
    Reach reach = schema().of(sql);
    return reach.recursesForRows() ? run(reach, 0, call) : call.run();
  }

  /** Runs a call that may look at each object of the schema. */
  @Nullable
  Object runOnAll(Call call) throws SQLException {
    return run(schema().ofAll(), 0, call);
  }

  /** Runs a call that may read each table, but no view. */
  @Nullable
  Object runOnTables(Call call) throws SQLException {
    return run(schema().ofTables(), 0, call);
  }

  /** Runs a call, whose reach is known to count at least {@code surplus} levels too many. */
  private @Nullable Object run(Reach reach, long surplus, Call call) throws SQLException {
    if (reach.levels() > MAX_LEVELS) {
      throw new Refusal(
          "SQL that is nested " + reach.levels() + " levels deep, with its views and triggers,",
          "the limit is " + MAX_LEVELS + ". Use shorter chains of views and subqueries");
    }
    hasCachedLongChain |= reach.views() > 0 && schema().mayHaveLongChain();
    long ofSchema = stored.bytesOfCommands() / BYTES_OF_LEVEL;
    long room = isUnwrapped && WorkerThread.hasLargeStack() ? LEVELS_OF_LARGE_STACK : USUAL_LEVELS;
    // Within a function that SQLite has called, another thread would wait for the connection.
    if (Math.max(reach.levels() - surplus, ofSchema) <= room
        || Thread.holdsLock(db.getDatabase())) {
      return call.run();
    } else if (isUnwrapped && !hasWarned) {
      hasWarned = true;
      LOG.warn(
          "SQL that may be nested deeply runs on another thread, and so do the functions that you have defined through unwrap. If they need the caller's thread, see docs/use/sqlite.md");
    }
    return await(call, threadFor(Math.max(reach.levels(), ofSchema)));
  }

  /** Runs a call on another thread. The wait ignores interrupts, as SQLite itself does. */
  static @Nullable Object await(Call call, Executor thread) throws SQLException {
    try {
      return Waits.join(CompletableFuture.supplyAsync(() -> unchecked(call), thread));
    } catch (CompletionException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw RaftException.forCaller(failure);
      } else if (e.getCause() instanceof Error error) {
        throw RaftException.forCaller(error);
      }
      throw RaftException.forCaller(e.getCause() instanceof RuntimeException failure ? failure : e);
    }
  }

  private static @Nullable Object unchecked(Call call) {
    try {
      return call.run();
    } catch (SQLException e) {
      throw new CompletionException(e);
    }
  }

  private ExecutorService threadFor(long levels) {
    if (thread == null || levelsOfThread < levels) {
      close();
      levelsOfThread = levels;
      thread = Executors.newSingleThreadExecutor(task -> newThread(task, levels * BYTES_OF_LEVEL));
    }
    return thread;
  }

  static Thread newThread(Runnable task, long extraBytes) {
    var deep = new Thread(null, task, "quorate-sqlite-deep", BASE_BYTES + extraBytes);
    deep.setDaemon(true);
    return deep;
  }

  /** Ends the thread, which frees its stack. A later call starts another one. */
  @Override
  public void close() {
    if (thread != null) {
      thread.shutdown();
      thread = null;
    }
  }
}
