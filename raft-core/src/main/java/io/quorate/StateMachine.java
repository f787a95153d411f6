// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The state that your application replicates. Each server has its own replica, and applies the same
 * commands to it in the same order.
 *
 * <pre>{@code
 * class Counter implements StateMachine<Long, Long> {
 *   private long value;
 *
 *   public Long apply(Entry<Long> entry) {
 *     return value += entry.command();
 *   }
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/state-machines.md}.
 *
 * <h2>Determinism</h2>
 *
 * The result of {@link #apply} and the new state must follow from the old state and the command
 * alone. So do not use a clock, random numbers, or I/O that can have different outcomes. For times
 * such as an expiry, use {@link Entry#time}, which is the same on all servers. Do not depend on the
 * order of a {@code HashMap}, which can differ between two servers.
 *
 * <h2>Threads</h2>
 *
 * One thread applies the commands and runs the queries of {@link RaftNode#read}, one after the
 * other. So the state needs no lock, but a slow call delays all others on this server.
 *
 * <h2>Failure</h2>
 *
 * If a command cannot be carried out, return a result that says so. For example, a withdrawal can
 * return "not enough money".
 *
 * <p>If {@link #apply} throws an exception, the command fails: the caller gets a
 * {@link CommandFailedException} that contains the exception, no replica contains the command, and
 * the cluster continues. Until the servers have agreed on that, they apply nothing else. So
 * exceptions are for bugs, not for expected refusals. The method may throw only before it changes
 * the state, because Quorate does not undo such a change.
 *
 * <p>Servers may disagree about a command, for example if they run different releases. The cluster
 * then decides. A server that cannot apply what the others have applied stops, and its stop reason
 * names the entry. So upgrade the leader last, and raise the {@link #version} before you send a new
 * type of command. Let {@link #apply} throw an exception for such a command if
 * {@link Entry#version} is still too low, so that a command that comes too early stops no server.
 *
 * <p>An {@code Error} means that the server is broken, not the command, and only this server stops.
 * The same holds for the exceptions that {@link #isFaultOfServer} names. Override that method if
 * {@link #apply} uses a database or anything else that can fail on one server alone.
 *
 * <h2>Snapshots and log compaction</h2>
 *
 * Implement {@link #snapshot} and {@link #restore}, and the library compacts the log. Without them,
 * the log grows forever. The thread that applies commands calls both methods.
 *
 * <h2>State on disk</h2>
 *
 * A state in memory is empty when a server starts. The library then restores the newest snapshot
 * and applies the rest of the log. If your state is in a database, implement
 * {@link DurableStateMachine}.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
@FunctionalInterface
public interface StateMachine<C, R> {
  /** Result of {@link #digest} for a state machine that has no digests. */
  long NO_DIGEST = 0;

  /** Result of {@link #lastApplied} for a state in memory. */
  long NOT_DURABLE = -1;

  /**
   * Applies the next committed command and returns its result, which may be null.
   *
   * <p>To let a command fail, throw an exception before you change the state.
   */
  R apply(Entry<C> entry);

  /**
   * Checks a command before it enters the log. To refuse the command, throw an exception. The
   * caller gets a {@link CommandFailedException} that contains it. The library calls this method
   * with the proposed command, and again with the command that the {@link Codec} has read from its
   * bytes.
   *
   * <p>Do not use the state here: this method runs on the caller's thread, and several threads can
   * call it at the same time.
   */
  default void validate(C command) {}

  /**
   * Returns whether an exception of {@link #apply} means that this server is broken, and says
   * nothing about the command. The server then stops, is not {@linkplain Health#live live}, and
   * tries the command again after a restart. The other servers continue. For any other exception,
   * the servers vote whether the command has failed.
   *
   * <p>Return true for errors of connections, locks and disks, also if another exception wraps
   * them. Otherwise a command can count as failed only because a database was down.
   *
   * <p>If you return true for every exception, {@link #apply} causes no vote, so it cannot undo an
   * acknowledged command. But then one bad command stops all servers, also after a restart, until
   * an operator calls {@link Recovery#skip}. Exceptions of the {@link Codec} never come here.
   *
   * @return by default, whether it is an {@code IOException} or an {@code UncheckedIOException}
   */
  default boolean isFaultOfServer(Exception failure) {
    return failure instanceof IOException || failure instanceof UncheckedIOException;
  }

  /**
   * Returns the latest version of the commands that this release supports. Return a higher number
   * if a release brings new commands, or applies old ones differently.
   *
   * <p>Each {@link Entry#version} tells the version that all servers support, so that all of them
   * change their behaviour at the same entry. A server stops before an entry that needs a later
   * version than it supports.
   */
  default int version() {
    return 1;
  }

  /**
   * Returns a number that depends on the whole state, such as a hash that {@link #apply} keeps up
   * to date. Two equal states must have the same digest, also after {@link #restore}, in another
   * process and in your next release.
   *
   * <p>So hash single values of the state, such as numbers, strings and the {@code name()} of an
   * enum. <b>The {@code hashCode()} of an enum or an array is an identity hash</b>, which differs
   * between processes, also inside a record or a collection. The hash of a whole record, or of its
   * encoded bytes, also changes with a new field. If your digest has used such a hash, correct it,
   * and raise {@link RaftConfig.Builder#digestVersion} on each server together with that release.
   *
   * <p>The servers compare their digests about once a second. If a state differs from that of the
   * leader, {@link RaftListener#onStateDiffers} and {@link RaftNode#status} say since which
   * entries. So you learn that {@link #apply} is not deterministic before the data depend on it.
   *
   * <p>A server is marked as diverged if a majority of the voters with state machines agree against
   * it. Without such a majority, it is marked as diverged only if it has restarted since the last
   * equal digest. A diverged server is not {@linkplain Health#ready ready}, so a rolling upgrade
   * stops there. It refuses all commands and reads of its callers. Quorate takes no backup or
   * snapshot from it and does not choose it for a transfer, unless you name it. The mark ends when
   * a majority agrees with its state again.
   *
   * <p>A server also stores some digests, and compares them when it replays its log after a start.
   * If they differ, it stops before it answers anything, because its new release would rewrite
   * history. See {@link RaftConfig.Builder#digestVersion} before you change this method.
   *
   * @return the digest, or {@link #NO_DIGEST}. This must be fast, because the server applies
   *     nothing meanwhile.
   */
  default long digest() {
    return NO_DIGEST;
  }

  /**
   * Captures the present state. This must be fast, because the server applies nothing meanwhile:
   * use a copy-on-write structure, for example, or the snapshot of a database. Another thread
   * writes the capture later. A server does not start if {@link #restore} is missing.
   *
   * @return the capture, or null if this state machine has no snapshots
   */
  default @Nullable Capture snapshot() {
    return null;
  }

  /**
   * Captures the state, which has this position. Override this method instead of
   * {@link #snapshot()} to choose the format by {@link StatePosition#version}, so that all members
   * can read it.
   */
  default @Nullable Capture snapshot(StatePosition position) {
    return snapshot();
  }

  /**
   * Replaces the state with a snapshot, which this server or another one has taken.
   *
   * <p>You need not read the stream to its end, and you may close it. The library reads the rest
   * and verifies the checksum. An exception stops the server.
   *
   * <p>After a {@code StackOverflowError}, the library calls this method again, on a thread with a
   * much larger stack. That call must also replace what the first one has left. Only a larger
   * {@code -Xss} helps if the overflow has hit the initializer of a class, or if the caller of
   * {@code start} holds this object's monitor.
   */
  default void restore(InputStream in) throws IOException {
    throw new UnsupportedOperationException("this state machine has no restore(InputStream)");
  }

  /**
   * Replaces the state with a snapshot that has this position. Override this method instead of
   * {@link #restore(InputStream)} if you need the position.
   */
  default void restore(InputStream in, StatePosition position) throws IOException {
    restore(in);
  }

  /**
   * Returns the index of the last entry that a state on disk contains, or 0 if it contains none.
   * The library applies only later entries, and only after this server has written them to its log
   * on disk. So the state is never ahead of the log.
   *
   * @return the index, or {@link #NOT_DURABLE} if the state is in memory and starts empty
   */
  default long lastApplied() {
    return NOT_DURABLE;
  }

  /**
   * The state at one moment, ready to be written. The library closes each capture exactly once,
   * even if it never writes it.
   */
  @FunctionalInterface
  interface Capture extends AutoCloseable {
    /**
     * Writes the state. The library calls this method at most once, on a thread of its own.
     * {@link StateMachine#apply} and {@link StateMachine#restore} may run at the same time. You may
     * close the stream.
     */
    void writeTo(OutputStream out) throws IOException;

    /** Releases the resources of the capture. */
    @Override
    default void close() throws IOException {}
  }
}
