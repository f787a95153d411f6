// SPDX-License-Identifier: Apache-2.0
package io.quorate.benchmark.host;

import java.util.concurrent.CompletableFuture;

/** A server or a client, which takes requests. It ends with its process. */
interface Target {
  /**
   * Returns whether the server has the role that the scenario gives it. The call may change the
   * server to get there, for example by a transfer of the leadership.
   */
  default boolean isReady() {
    return true;
  }

  /** Returns whether this is the leader. */
  boolean takesLoad();

  /** Prepares a round of the log cleaner, or a load on all servers. */
  default void prepare(Load load) {}

  /** Tells a server that polls whether other clusters have their turns, and need the cores. */
  default void setResting(boolean isResting) {}

  /** Starts a request. The future of a command completes when the command has been applied. */
  CompletableFuture<?> send(byte[] command);

  /** Starts a linearizable read. */
  default CompletableFuture<?> read() {
    throw new UnsupportedOperationException("this target has no reads");
  }

  /** Returns the number of commands in the server's state. */
  default long applied() {
    throw new UnsupportedOperationException("this target has no counter");
  }

  /** Returns how often the server has synced its log, or 0 if it does not count that. */
  default long syncs() {
    return 0;
  }
}
