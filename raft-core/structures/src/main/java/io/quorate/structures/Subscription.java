// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import java.util.concurrent.CompletableFuture;

/**
 * A listener's registration, which lasts until it or its {@link Structures} is closed.
 *
 * <p>Each key with listeners uses a watch, and so does each
 * {@linkplain ReplicatedMap#addPrefixListener separate prefix}. Without room for a watch, listeners
 * and the waiters for locks poll every 250 ms. At most 64 polls of listeners and 64 polls of
 * waiters are in flight at a time.
 *
 * <p>While 16 MiB of values wait for a thread, the process keeps no further ones, and reads them
 * again later.
 */
public interface Subscription extends AutoCloseable {
  /** Ends the registration. Does not wait for a call of the listener that is under way. */
  @Override
  void close();

  /**
   * Returns a future that completes when the listener has been told the present state: all entries
   * of its prefix, even if there are none, or else its first answer. It waits across outages, and
   * fails with an {@link IllegalStateException} if the listener is closed before, or with a
   * {@link io.quorate.NodeStoppedException}. Its stages run between two calls of the listener.
   *
   * <p>Other listeners may wait for this future, up to 1,000 at a time. The listener itself must
   * not.
   */
  CompletableFuture<Void> whenReady();
}
