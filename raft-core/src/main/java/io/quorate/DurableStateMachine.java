// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * A state machine that keeps its state in a database. It uses one transaction for many commands,
 * and the library compacts the log without a copy of the state.
 *
 * <p>With RocksDB, {@link #apply} adds its changes to a batch, and these methods commit them:
 *
 * <pre>{@code
 * public StatePosition position() throws RocksDBException {
 *   return StatePosition.fromBytes(db.get(POSITION));
 * }
 *
 * public void endBatch(StatePosition position) throws RocksDBException {
 *   batch.put(POSITION, position.toBytes());
 *   db.write(writing, batch);
 *   batch.clear();
 * }
 *
 * public void sync() throws RocksDBException {
 *   db.syncWal();
 * }
 * }</pre>
 *
 * <p>Guide: {@code docs/use/databases.md}.
 *
 * <h2>Batches</h2>
 *
 * A batch is any number of calls of {@link #apply}, followed by {@link #endBatch}. Each command
 * must see the changes of the earlier ones in its batch. Callers get their results only after the
 * batch has ended. Reads, {@link #digest}, {@link #snapshot} and {@link #restore} come between two
 * batches, except for reads on an executor.
 *
 * <p>A batch takes the entries that are waiting, and never waits for more. It takes no further
 * entry after 50 ms or after {@link RaftConfig#maxBatchBytes}.
 *
 * <p>A command that throws must leave nothing in the transaction, so use a savepoint. The batch
 * then ends before that command. If the server stops or is closed instead, the batch never ends.
 *
 * <h2>Snapshots</h2>
 *
 * To compact its log, a server calls {@link #sync} and stores only its own few facts. It calls
 * {@link #snapshot} if another server, a backup or {@link RaftNode#snapshot} needs the state. So
 * <b>the database and the data directory belong together</b>: if you lose one, delete the other.
 * The server then gets the state from the leader.
 *
 * <p>A group keeps its periodic copies while it has a witness or
 * {@linkplain SnapshotPolicy#designated designated} servers. A full disk never gets such a copy, so
 * a follower of that group waits until there is room for one. {@link StateDirectory#capture} says
 * when the state is sent without a copy.
 *
 * <p>With idempotency keys, {@link RaftNode#close} also ends the batch and takes a light snapshot,
 * so that the results of the keys survive the restart.
 *
 * <h2>Migration</h2>
 *
 * Seeds must begin with empty databases. Bring existing data in with {@link Recovery#importState}.
 * A member that joins later with an empty log gets a snapshot first; see
 * {@link SnapshotPolicy.Builder#joinBySnapshot}.
 *
 * <p>To move from {@code lastApplied()} to this interface, move the files into
 * {@link StateDirectory#current}, and return {@link StatePosition#ofIndex} from {@link #position}
 * until the first batch has stored a position. To go back to a release without this interface,
 * first stop sending commands, and call {@link RaftNode#snapshot} on each server, because that
 * release needs a full snapshot.
 *
 * @param <C> type of the commands
 * @param <R> type of the results
 */
public interface DurableStateMachine<C, R> extends StateMachine<C, R> {
  /**
   * Returns the position that the last {@link #endBatch} has stored, or {@link StatePosition#NONE}
   * for an empty database. The library asks when the node starts, and applies only later entries.
   * It refuses a state of another cluster, and one that does not fit the log.
   */
  StatePosition position() throws Exception;

  /**
   * Commits the changes of the batch and this position, in one transaction. A batch may have no
   * commands, for example after {@link #restore}.
   *
   * <p>The commit needs no fsync, because the log has the commands. A power failure may undo the
   * last batches, but never a part of one, and never one without all later ones.
   *
   * <p><b>The commit must never refuse a command</b>, as a deferred constraint does, because that
   * stops every server. Check all constraints in {@link #apply}.
   *
   * @throws Exception to stop this server. Its next start commits the entries of the batch singly,
   *     and names the one that fails again.
   */
  void endBatch(StatePosition position) throws Exception;

  /**
   * Makes all batches that have ended survive a power failure. The log then loses their commands.
   * Leave the method empty only if each commit is durable.
   *
   * <p>Except after a restore, another thread calls this method, so that commands and batches go on
   * meanwhile. It never runs at the same time as {@link #restore} or {@link #onClosed}.
   *
   * @throws Exception to stop this server
   */
  void sync() throws Exception;

  /**
   * Captures the state, for example as a checkpoint of the database. This must be fast, because the
   * server applies nothing meanwhile.
   */
  @Override
  Capture snapshot(StatePosition position);

  /**
   * Replaces the state with a snapshot. After a crash, the database must have the whole old state
   * or the whole new one. The stream verifies its checksum only at its end, so read it to there
   * before you switch, as {@link StateDirectory} does. {@link #endBatch} follows at once, with the
   * same position.
   */
  @Override
  void restore(InputStream in, StatePosition position) throws IOException;

  /**
   * Discards an unfinished batch, and closes the database. This is the last call of a node: every
   * other call has returned, and every capture is closed. {@link RaftNode#close} runs it, also
   * after the server has stopped by itself, and waits up to ten seconds for all calls. If the start
   * of the node throws, close the database yourself.
   */
  default void onClosed() throws Exception {}

  /**
   * {@inheritDoc}
   *
   * <p>By default, this is true for a checked exception and for each exception that wraps one, such
   * as an {@code SQLException}. So return a result if a command breaks a constraint.
   */
  @Override
  default boolean isFaultOfServer(Exception failure) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
      if (!(cause instanceof RuntimeException)) {
        return true;
      }
    }
    return false;
  }

  /** Returns the index of {@link #position}. The library does not call this method. */
  @Override
  default long lastApplied() {
    try {
      return position().index();
    } catch (Exception e) {
      throw new IllegalStateException("the position of the state cannot be read", e);
    }
  }
}
