// SPDX-License-Identifier: Apache-2.0
package io.quorate.spi;

import io.quorate.model.Bytes;
import io.quorate.model.GroupId;
import io.quorate.model.LogEntry;
import io.quorate.model.RecoveredLog;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The write-ahead log of one server. For each group it durably stores the hard state, the entries,
 * the {@link #facts}, and the base of the log: the last entry before the log begins. It stores
 * entries of every kind.
 *
 * <h2>Lifecycle</h2>
 *
 * The implementation has a factory method that opens the storage and checks the stored data. A
 * crash can leave a torn write at the end. Opening removes this write, because the storage never
 * acknowledged it. If other data is damaged, opening fails and names the group and the index.
 * Opening also fails if another storage is open in the same place, even in another process. An
 * implementation may check old data after the opening; see {@link #onDamage}.
 *
 * <h2>Threads</h2>
 *
 * Only one thread at a time calls {@link #write}, {@link #remove}, {@link #hasRoom},
 * {@link #reclaimSpace} or {@link #missingFile}. Other threads may call the other methods at the
 * same time. No method may be called after {@link #close}.
 *
 * <h2>Durability</h2>
 *
 * When {@link #write} returns, the whole batch survives a power failure. If the call throws an
 * exception, or if the process dies during the call, the next opening finds each write either
 * completely or not at all. It never finds a batch without the batches before it.
 *
 * <h2>Failure</h2>
 *
 * An {@link IOException} from {@link #write} is final. Nobody knows which data reached the disk, so
 * the storage refuses every later call. The node stops. When it starts again, it reads the stored
 * data. An implementation must not retry a failed fsync. The operating system may have dropped the
 * unwritten data, and the second fsync would succeed without it.
 *
 * <p>So that a full disk does not stop the node, {@link #hasRoom} says early that space is short.
 */
public interface LogStorage extends AutoCloseable {
  /**
   * Returns the stored log of a group, or an empty result if nothing was ever written for this
   * group.
   *
   * @throws CorruptLogException if the stored data is damaged
   * @throws IOException if the data cannot be read
   */
  Optional<RecoveredLog> recover(GroupId group) throws IOException;

  /** Returns the groups that have a log. */
  Set<GroupId> groups();

  /**
   * Removes the log of a group with everything that belongs to it. {@link #recover} then returns
   * nothing for this group until the next write. The removal is durable when this method returns.
   * Does nothing if the group has no log.
   *
   * @throws IOException if the removal may not be durable. As after a failed {@link #write}, the
   *     storage refuses every later call.
   */
  void remove(GroupId group) throws IOException;

  /**
   * Makes a batch of writes durable, with one fsync for all of them (group commit).
   *
   * @param batch writes in the order in which they take effect; several can belong to one group
   * @throws IllegalArgumentException if a write would leave a gap in a log. The storage then writes
   *     nothing.
   * @throws IOException if the batch may not be durable
   */
  void write(List<LogWrite> batch) throws IOException;

  /**
   * Returns whether there is room for further commands. The caller asks after each write, and about
   * once a second while there is no room. So this method must be fast.
   *
   * <p>After it has returned false, the storage still needs room for votes, the first entries of
   * leaders, membership changes, and for commands that were in flight. The caller soon stops
   * writing other commands.
   */
  default boolean hasRoom() {
    return true;
  }

  /**
   * Returns how many bytes of free space are missing for what the storage needs next. If they are
   * still missing then, {@link #hasRoom} returns false. Returns 0 if there is enough space. The
   * caller wants to warn an operator in time, and asks only when somebody looks at the health.
   */
  default long missingBytes() {
    return 0;
  }

  /**
   * Returns by about how many bytes the log can grow before its disk is full, or
   * {@link Long#MAX_VALUE} if that is unknown. The caller asks about once a second, and puts off or
   * slows down snapshots only while there is ample space. If the space is unknown, it keeps no
   * further entries for absent members. A storage that wraps another one should pass this method
   * on.
   */
  default long spareBytes() {
    return Long.MAX_VALUE;
  }

  /**
   * Does a small part of the work that frees the space of removed entries. The caller calls this
   * method every few seconds, also without writes, and much more often while it returns true.
   * Writes wait meanwhile. A storage that wraps another one should pass this method on.
   *
   * @return whether more work may be left
   * @throws IOException as after a failed {@link #write}: the storage refuses every later call
   */
  default boolean reclaimSpace() throws IOException {
    return false;
  }

  /**
   * Returns the path of a file that the next opening would need, and that somebody has deleted,
   * moved or replaced. The caller asks every few seconds, and treats the storage like one without
   * room while a file is missing. A storage that wraps another one should pass this method on.
   */
  default Optional<String> missingFile() {
    return Optional.empty();
  }

  /**
   * Returns the time of the last opening that removed a torn write, also if the storage has been
   * opened again since. Such a write may in truth have been acknowledged and then damaged, so
   * elections wait longer for the other voters; see {@code RaftConfig.Builder.restartWait}. A
   * storage that wraps another one should pass this method on.
   */
  default Optional<Instant> tornWriteAt() {
    return Optional.empty();
  }

  /**
   * Reads consecutive entries and verifies the checksum of each entry.
   *
   * @param group group whose log is read
   * @param from index of the first entry
   * @param through index of the last entry that may be returned
   * @param maxBytes maximum size of all returned payloads together. The first entry is returned
   *     even if it is larger.
   * @return entries from {@code from} on, at least one
   * @throws IllegalArgumentException if the log does not contain all entries {@code from..through}
   * @throws CorruptLogException if one of the entries is damaged
   * @throws IOException if the entries cannot be read
   */
  List<LogEntry> entries(GroupId group, long from, long through, long maxBytes) throws IOException;

  /**
   * Adds a listener for damage that the storage finds in the background, after it was opened. The
   * storage then refuses every later call. Without a listener, a node would learn of the damage
   * only with its next write.
   *
   * @param listener function that gets the damage, at most once. Any thread can call it, also the
   *     calling thread during this method. The storage keeps it until the end.
   */
  default void onDamage(Consumer<IOException> listener) {}

  /**
   * Returns the facts that were last written for a group, or empty bytes if there are none. The
   * facts are what a server must remember besides its hard state. They mean nothing to the storage,
   * and stay until they are replaced or the group is removed.
   *
   * <p>Every storage must override this method and {@link #writeWithFacts}, also one that wraps
   * another storage. Both throw by default, so that no node runs on a log that would lose facts.
   *
   * @throws IOException if the facts cannot be read
   */
  default Bytes facts(GroupId group) throws IOException {
    throw lacksFacts();
  }

  /**
   * Makes a batch durable like {@link #write}, and replaces the {@link #facts} of some groups. The
   * next opening finds the new facts of a group if and only if it finds the last write of that
   * group in the batch.
   *
   * @param facts new facts by group, at most {@link LogOutline#MAX_FACTS_BYTES} for each. Empty
   *     bytes remove the facts.
   * @throws IllegalArgumentException like {@link #write}, and if the batch has no write for one of
   *     these groups. That write may be empty.
   * @throws IOException if the batch may not be durable
   */
  default void writeWithFacts(List<LogWrite> batch, Map<GroupId, Bytes> facts) throws IOException {
    throw lacksFacts();
  }

  private UnsupportedOperationException lacksFacts() {
    return new UnsupportedOperationException(getClass().getName()
        + " must override facts and writeWithFacts; see docs/use/own-parts.md");
  }

  /** Closes the storage, so that its place can be opened again. A second call does nothing. */
  @Override
  void close() throws IOException;
}
