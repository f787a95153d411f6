// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import io.quorate.model.Bytes;
import io.quorate.structures.lease.RegisteredEntry;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * An entry of a {@link ReplicatedMap} that stays as long as its process lives, for service
 * discovery. It vanishes when the registration or its {@link Structures} are closed. Safe for use
 * by any thread.
 *
 * <p>The cluster also removes the entry if it has heard nothing of the process for about one
 * {@linkplain Structures.Builder#lease lease} in which it could commit, so an outage of the cluster
 * removes no entry. A process that was only cut off writes its newest value again when it is back.
 * The process is not told of the removal, so use a lock or a {@link ProcessLease} to own something.
 *
 * <h2>Other writers</h2>
 *
 * The first write and each {@link #update} replace whatever the key has. If somebody else removes
 * the entry, a connected registration writes it again within a second. If somebody else writes the
 * key, the entry is theirs: the registration leaves it alone until the next update or until it is
 * removed, and it outlives this process. So of two registrations of one key, the later one has the
 * entry, and the other takes over when it ends.
 *
 * <h2>Corner cases</h2>
 *
 * A registration counts as one of the {@linkplain Structures.Builder#maxLockRequests lock
 * requests}. Up to 32 registrations of a process watch their keys, at one read a minute each, and
 * do not count as listeners. Further ones share two reads a second for each map, and up to 20 while
 * that map changes. Each future stays in memory until it completes, so during an outage, wait for
 * one before you ask for many more. The writes of a registration are outside the order of the other
 * writes of its thread.
 *
 * @param <V> type of the value
 */
public final class Registration<V> implements AutoCloseable {
  private final RegisteredEntry entry;
  private final Function<V, Bytes> encoder;

  Registration(RegisteredEntry entry, Function<V, Bytes> encoder) {
    this.entry = entry;
    this.encoder = encoder;
  }

  /**
   * Returns a future that completes when the present value, or a later one, has been written. It
   * waits across outages. Its stages run on a thread for callbacks, and may block.
   *
   * <p>The future fails if the cluster refuses the entry, as with a {@link LimitExceededException}.
   * The registration then logs a warning, and goes on trying until you close it. After the close,
   * the future fails with an {@link IllegalStateException}, and on a stopped node with a
   * {@link io.quorate.NodeStoppedException}.
   */
  public CompletableFuture<Void> whenReady() {
    return entry.whenWritten();
  }

  /**
   * Changes the value, without blocking. Of updates in quick succession, only the last may be
   * written.
   *
   * @return a future like that of {@link #whenReady}. Cancelling it does not undo the update.
   */
  public CompletableFuture<Void> update(V value) {
    return entry.update(encoder.apply(value));
  }

  /**
   * Ends the registration, and removes the entry unless somebody else has written it since. This
   * method waits up to three seconds for that, unless a callback calls it. The removal then goes on
   * in the background.
   */
  @Override
  public void close() {
    entry.close();
  }
}
