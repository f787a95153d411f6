// SPDX-License-Identifier: Apache-2.0
package io.quorate.sqlite;

import static java.util.Objects.requireNonNull;

import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.RaftException;
import io.quorate.RaftNode;
import io.quorate.Recovery;
import io.quorate.StateDirectory;
import io.quorate.StatePosition;
import io.quorate.TimedStateMachine;
import io.quorate.backup.Backup;
import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.runtime.hook.Rules;
import io.quorate.runtime.hook.StateMachineHooks;
import io.quorate.runtime.hook.StrictChecks;
import io.quorate.runtime.worker.WorkerThread;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A state machine whose state is a SQLite database. Each server has its own file, and runs each
 * command on it as a transaction.
 *
 * <pre>{@code
 * class Users extends SqliteStateMachine<String, Boolean> {
 *   Users(Path directory) throws IOException {
 *     super(directory);
 *   }
 *
 *   protected Boolean apply(Connection db, Entry<String> name) throws SQLException {
 *     update(db, "CREATE TABLE IF NOT EXISTS users (name TEXT PRIMARY KEY)");
 *     return update(db, "INSERT INTO users VALUES (?)", name.command()) == 1;
 *   }
 *
 *   protected Boolean onViolation(String name, SQLException violation) {
 *     return false;
 *   }
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/sqlite.md}.
 *
 * <p>Keep the whole state in the database, because fields of a subclass are neither rolled back nor
 * part of a snapshot. The node closes the database. If no node has started, call {@link #onClosed}.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
@SuppressWarnings("exports") // Only the library calls the hooks.
public abstract class SqliteStateMachine<C, R> extends StateMachineHooks
    implements DurableStateMachine<C, R> {
  /**
   * A query on a read-only connection.
   *
   * @param <T> type of the answer
   */
  @FunctionalInterface
  public interface Read<T extends @Nullable Object> {
    /** Returns the answer. The connection and its results are closed afterwards. */
    T from(Connection db) throws SQLException;
  }

  /** The choice whether servers compare the rows that they write. */
  public enum Digest {
    /** The default, with which a diverged server is noticed. */
    ON,
    /**
     * No digest. The database and its snapshots then stay without one until they are imported
     * again, because the chain has a gap.
     */
    OFF
  }

  // The fields are transient, so that the test tools do not compare them between replicas.
  private final transient StateDirectory files;
  private final transient Path file;
  private final transient Digest digest;
  private final transient ReadGate gate = new ReadGate();
  private final transient SchemaStack stack = new SchemaStack();
  private final transient ReaderPool readers;
  private final transient ReadBarrier barrier;
  private transient volatile CommandRunner runner;
  private transient volatile @Nullable Thread applying;
  private transient Bytes secret = Bytes.EMPTY;
  private final transient String zone = ZoneId.systemDefault().getId();
  private transient Supplier<@Nullable String> zoneDifference = () -> null;

  /** Null in a test that calls this machine directly, which then has the current rules. */
  private transient @Nullable Rules rules;

  /**
   * Creates or opens the database {@code current/state.db} in a directory, which it locks.
   *
   * @throws IOException also if a later release has written the database, or if it has tables that
   *     came neither from commands nor from {@link #importDatabase}
   */
  protected SqliteStateMachine(Path directory) throws IOException {
    this(directory, Digest.ON);
  }

  /** Creates or opens the database, with or without a digest. */
  protected SqliteStateMachine(Path directory, Digest digest) throws IOException {
    if (this instanceof TimedStateMachine) {
      throw new IllegalStateException(
          "a SqliteStateMachine cannot be a TimedStateMachine, because onTime has no connection. Propose a command that deletes what has expired");
    }
    this.digest = requireNonNull(digest, "digest");
    files = StateDirectory.open(directory);
    file = files.current().resolve(Sqlite.FILE);
    readers = new ReaderPool(file, gate, stack);
    try {
      runner = CommandRunner.open(file, digest, gate, stack);
    } catch (IOException | RuntimeException | Error e) {
      Sqlite.closeAfter(e, files);
      throw e;
    }
    barrier = new ReadBarrier(runner.position());
  }

  /**
   * Runs a command as a transaction, and returns its result. Any exception undoes the command. If a
   * violated constraint is among its causes, {@link #onViolation} gives the result, unless the
   * command has changed the schema. Otherwise the command fails.
   *
   * <p>You may catch an error of SQL and go on, with two exceptions. A refused statement, such as
   * {@code COMMIT}, always fails the command. An error of I/O, space, corruption, file locks or
   * memory always stops this server.
   *
   * @param db valid on this thread until the method returns, which also closes its statements
   */
  protected abstract R apply(Connection db, Entry<C> entry) throws SQLException;

  @Override
  public final R apply(Entry<C> entry) {
    requireOwnNode();
    boolean hasCurrentRules = rules != Rules.PREVIEW_9;
    barrier.onDriven();
    applying = Thread.currentThread();
    strictChecks(this).beginAttempt();
    try {
      return runner.run(
          entry,
          hasCurrentRules,
          hasCurrentRules ? secret : Bytes.EMPTY,
          this::requireEqualZones,
          db -> apply(db, entry));
    } catch (SQLException | RuntimeException e) {
      SQLException violation = ErrorLatch.violationIn(e);
      if (violation != null && !runner.isBroken() && !(hasCurrentRules && runner.wasMigration())) {
        return onViolation(entry.command(), violation);
      }
      throw Sqlite.unchecked(e);
    } finally {
      applying = null;
    }
  }

  private void requireEqualZones() throws SQLException {
    StrictChecks checks = strictChecks(this);
    String zones = checks.isOn() ? zoneDifference.get() : null;
    if (zones != null) {
      throw checks.fail(Refusal.ofTimeWithoutCalendar(zones));
    }
  }

  /**
   * Returns the result of a command that has violated a constraint, and is already undone.
   *
   * @param violation the driver's exception, whose message names the constraint or has the text of
   *     a trigger's {@code RAISE}. SQLite does not name a foreign key.
   */
  protected abstract R onViolation(C command, SQLException violation);

  /** Runs one statement with these parameters, and returns the number of rows that it changed. */
  protected static int update(Connection db, String sql, @Nullable Object... parameters)
      throws SQLException {
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      int expected = statement.getParameterMetaData().getParameterCount();
      if (parameters.length != expected) {
        throw new SQLException(
            "the statement has " + expected + " parameters, but got " + parameters.length);
      }
      Sqlite.bind(statement, parameters);
      GuardedConnection.skipKeys(statement);
      return statement.executeUpdate();
    }
  }

  /**
   * Runs a query in a read-only transaction on this server's database, beside commands and other
   * reads. It first waits for a linearizable read of the node. Within a read, query or watch of
   * that node it has their consistency instead.
   *
   * <p>Here, SQL uses the machine's clock and random numbers, and {@code setQueryTimeout} limits
   * the time that SQLite spends on a query.
   *
   * <p>A read may wait for up to a second while a large WAL is emptied. Its queries fail once it
   * has held up a close for 5 s, or once it has held up a restore or commands for 5 s beyond the
   * timeout of its {@code readOn} or {@code read}. Outside those methods, it may hold up a restore
   * for 30 s.
   *
   * @throws RaftException if the read of the node fails, as without a quorum
   * @throws IllegalStateException with an {@code SQLException} as its cause, within a command,
   *     before the node has started, or on a thread of Quorate that must not wait, as in a callback
   */
  public <T extends @Nullable Object> T read(Read<T> query) {
    // This method is not final, so that a proxy of Spring passes the call on to its target.
    if (Thread.currentThread().equals(applying)) {
      throw new IllegalStateException(
          "a command must read through its own connection, because read() sees another state on each server");
    }
    barrier.await();
    try {
      return readers.read(query);
    } catch (SQLException e) {
      throw Sqlite.unchecked(e);
    }
  }

  /**
   * Checks an existing SQLite database, and writes it as a backup from which a new cluster starts;
   * see {@link Recovery#restore}. The database stays unchanged. The directory of the backup needs
   * room for two copies, and a killed import leaves names that end with {@code .part} there.
   *
   * @throws IOException also if the database is damaged, violates a foreign key, or has a schema
   *     that a command could not create
   */
  public static Backup importDatabase(Path database, Path backup) throws IOException {
    return importDatabase(database, backup, GroupId.FIRST);
  }

  /** Imports a database for this group; see {@link #importDatabase(Path, Path)}. */
  public static Backup importDatabase(Path database, Path backup, GroupId group)
      throws IOException {
    return DatabaseImport.run(database, backup.toAbsolutePath(), group);
  }

  @Override
  protected final void useRules(Rules next) {
    barrier.onDriven();
    rules = next;
  }

  @Override
  protected final String timeZone() {
    return zone;
  }

  @Override
  protected final void useZoneDifference(Supplier<@Nullable String> difference) {
    zoneDifference = difference;
  }

  @Override
  protected final void useSecret(Bytes next) {
    secret = next;
  }

  @Override
  protected final void useNode(@Nullable RaftNode<?, ?> started) {
    requireNoProxy();
    barrier.useNode(started);
  }

  @Override
  protected final <T> Supplier<T> asOwnQuery(Supplier<T> query) {
    return barrier.asOwnQuery(query);
  }

  /** Returns true only after a fault of the database. */
  @Override
  public final boolean isFaultOfServer(Exception failure) {
    return runner.isBroken();
  }

  /** Returns a hash chain of the rows and schema changes that successful commands have written. */
  @Override
  public final long digest() {
    return runner.digest();
  }

  @Override
  public final StatePosition position() {
    requireNoProxy();
    return runner.position();
  }

  private void requireNoProxy() {
    if (runner == null) {
      throw new IllegalStateException(getClass().getName()
          + " is a proxy, which has no database. Give the node its target, for example from"
          + " Spring's AopProxyUtils.getSingletonTarget");
    }
  }

  @Override
  public final void endBatch(StatePosition position) throws SQLException, IOException {
    requireOwnNode(); // So the first upgraded server stops, also in a cluster without commands.
    runner.commit(position);
  }

  private void requireOwnNode() {
    if (rules == null && WorkerThread.isCurrent()) {
      // Its log may need the old rules, and an exception would fail only this command.
      throw new AssertionError(
          "a SqliteStateMachine must be the state machine of its node, and no other one may wrap it");
    }
  }

  @Override
  public final void sync() throws IOException {
    runner.sync();
  }

  /** Pins the state in a read transaction, and copies it later, while commands go on. */
  @Override
  public final Capture snapshot(StatePosition position) {
    try {
      return new PinnedCapture(files, file, gate, stack);
    } catch (SQLException e) {
      throw Sqlite.unchecked(e);
    }
  }

  @Override
  public final void restore(InputStream in, StatePosition position) throws IOException {
    readers.whileReplaced(() -> {
      files.restore(in, runner);
      runner = CommandRunner.open(file, digest, gate, stack);
    });
  }

  @Override
  public final void onClosed() throws SQLException, IOException {
    CommandRunner last = runner;
    try (files;
        last) {
      readers.close();
    }
  }
}
