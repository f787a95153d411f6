// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that all groups of a server share. Each use has a fixed part, so that one cannot block
 * another: requests that wait for a commit must not take the room of the messages that bring it.
 * Safe for use by any thread.
 */
public final class ServerMemory {
  /** Requests of this application that have no outcome yet. */
  final SharedBudget requests;

  /** Requests of remote clients that have no outcome yet. */
  final SharedBudget requestsOfClients;

  /** Received entries and commands that wait for the loop of their group. */
  final SharedBudget messages;

  /** Received parts of snapshots that wait for the disk. */
  final SharedBudget chunks;

  /**
   * Sent parts of snapshots that have no answer yet. They are in the buffers of the transport, and
   * so have no part of their own. They must fit into one link and into a receiver like this server.
   */
  final SharedBudget sentChunks;

  /** Rate at which these parts may leave. */
  public final SnapshotTraffic snapshotTraffic = new SnapshotTraffic();

  /** Caches of the newest entries, and entries that wait for the state machines. */
  final EntryMemoryShares entries;

  /** Entries that the log has not written yet. */
  private final AtomicLong unwritten = new AtomicLong();

  private final long maxUnwritten;

  /** Divides this number of bytes, which is at least 16. */
  public ServerMemory(long bytes) {
    requests = new SharedBudget(bytes / 4);
    maxUnwritten = bytes / 4;
    entries = new EntryMemoryShares(bytes / 4);
    requestsOfClients = new SharedBudget(bytes / 8);
    messages = new SharedBudget(bytes / 16);
    chunks = new SharedBudget(bytes / 16);
    // Three quarters of a shared budget are free for all.
    sentChunks = new SharedBudget(Math.min(bytes / 16, (NodeMemory.MAX_CHUNK_BYTES / 3 + 1) * 4));
  }

  /** Adds to the bytes that the log has not written yet, or subtracts from them. */
  void addUnwritten(long change) {
    unwritten.addAndGet(change);
  }

  /** Returns whether so many entries wait for the log that no group may accept further ones. */
  boolean isLogBehind() {
    return unwritten.get() > maxUnwritten;
  }

  /** See {@link NodeMemory#canReportsWait}. */
  boolean canReportsWait() {
    return unwritten.get() <= maxUnwritten / 4;
  }
}
