// SPDX-License-Identifier: Apache-2.0
package io.quorate;

/**
 * The server no longer has all the commands that a reader of the {@linkplain RaftNode#changes
 * change feed} has asked for, because log compaction has removed them. Another server may still
 * have them. Otherwise, read the present state, and continue from there.
 */
public sealed class CompactedException extends RaftException permits HistoryReplacedException {
  private static final long serialVersionUID = 1;

  private final long firstIndex;

  /** Creates the exception with the first index from which the server has all commands. */
  public CompactedException(long firstIndex) {
    this(
        "a snapshot has replaced the commands before index " + firstIndex
            + ": read the present state, and then the changes after it",
        firstIndex);
  }

  CompactedException(String message, long firstIndex) {
    super(message);
    this.firstIndex = firstIndex;
  }

  /** Returns the first index from which the server has all commands. */
  public long firstIndex() {
    return firstIndex;
  }
}
