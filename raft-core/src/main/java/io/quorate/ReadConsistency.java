// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import io.quorate.model.internal.Cursor;

/**
 * The consistency level of a read, which limits how stale its result can be. A stronger level has a
 * higher latency.
 */
public sealed interface ReadConsistency {
  /**
   * The read sees every command that had completed on any server when the read began (§6.4).
   *
   * <p>The leader confirms its leadership with a quorum (ReadIndex). Followers and learners serve
   * such reads too: they ask the leader for the read index, wait until they have applied it, and
   * read their own state.
   */
  ReadConsistency LINEARIZABLE = new Linearizable();

  /**
   * A lease read. It has the same guarantee as {@link #LINEARIZABLE}, but the leader answers at
   * once while it has a lease.
   *
   * <p>The guarantee holds only if the clock drift between two servers is at most
   * {@link RaftConfig.Builder#maxClockDrift}. Without a lease, the read is {@link #LINEARIZABLE}:
   * on a follower, while leadership or membership changes, after a lease has expired, and if
   * {@link RaftConfig.Builder#leaseReads} is off.
   */
  ReadConsistency LEASE = new Lease();

  /** A stale read. It sees what this server has applied so far, however old that is. */
  ReadConsistency LOCAL = new Local();

  /**
   * Returns a consistency for which the read sees at least all entries up to this index. The server
   * waits until it has applied them, and reads its own state.
   *
   * <p>The read fails with a {@link HistoryReplacedException} if the index lies more than one entry
   * beyond the cluster's log. Prefer {@link #after(String)}, because a bare index cannot tell its
   * entry from one that has replaced it.
   */
  static ReadConsistency atLeast(long index) {
    return new AtLeast(index);
  }

  /**
   * Returns a consistency for which the read sees at least this write and everything before it. Use
   * it for read-your-writes consistency on any server.
   *
   * <p>The read is not linearizable: it may miss later writes of others, even completed ones. It
   * fails with a {@link HistoryReplacedException} if the cluster has lost the write.
   */
  static ReadConsistency after(Applied<?> write) {
    return new AtLeast(requireNonNull(write, "write").index(), write.cursor());
  }

  /**
   * Returns a consistency for which the read sees at least the entry of a cursor, or fails with a
   * {@link HistoryReplacedException} if the cluster does not have that entry. With the cursor of a
   * client's last write or {@linkplain RaftNode#readIndexed read}, its reads are monotonic.
   *
   * @throws IllegalArgumentException if the text is no cursor
   */
  static ReadConsistency after(String cursor) {
    return new AtLeast(Cursor.parse(requireNonNull(cursor, "cursor")).index(), cursor);
  }

  /** See {@link #LINEARIZABLE}. */
  record Linearizable() implements ReadConsistency {}

  /** See {@link #LEASE}. */
  record Lease() implements ReadConsistency {}

  /** See {@link #LOCAL}. */
  record Local() implements ReadConsistency {}

  /** See {@link #atLeast} and {@link #after(String)}. The cursor is empty for a bare index. */
  record AtLeast(long index, String cursor) implements ReadConsistency {
    /** Creates the consistency for a bare index. */
    public AtLeast(long index) {
      this(index, "");
    }

    public AtLeast {
      if (!cursor.isEmpty() && Cursor.parse(cursor).index() > index) {
        throw new IllegalArgumentException("the cursor lies beyond the index " + index);
      }
    }
  }
}
