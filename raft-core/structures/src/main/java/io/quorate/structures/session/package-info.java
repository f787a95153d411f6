// SPDX-License-Identifier: Apache-2.0
/**
 * What the structures of one process share. A {@code Session} creates and closes the parts in the
 * packages {@code request}, {@code lease} and {@code listener}, none of which uses it. The public
 * classes are views of it.
 *
 * <h2>Threads</h2>
 *
 * <ul>
 *   <li>The user's threads begin requests, and wait for them.
 *   <li>The threads of the node or the client complete requests, and run the next step. On a
 *       server, one of them applies commands, answers questions and calls the {@code LeaseExpirer}.
 *       They must not block.
 *   <li>One timer renews leases, notices losses and repeats steps. It never runs the user's code,
 *       which could delay a renewal.
 *   <li>Sixteen threads call listeners. One that waits for the structures gets a substitute,
 *       because the end of its wait may need another listener.
 *   <li>Services, grants and the news of a loss get a thread for each task.
 * </ul>
 *
 * <h2>Locks</h2>
 *
 * Each class guards its fields with its own monitor, except that a keeper guards its leases or
 * handles, and {@code MapFeeds} guards all feeds and their listeners. No monitor is held while the
 * user's code runs, or while a thread waits for an answer. Where monitors nest, they have this
 * order:
 *
 * <ol>
 *   <li>{@code Candidate}, {@code RegisteredEntry} or {@code ProcessLeaseKeeper}
 *   <li>{@code Acquisition} or {@code HandleKeeper}
 *   <li>{@code LeaseKeeper} or {@code HandleRenewer}
 *   <li>{@code ClaimRemover} or {@code LossSignal}
 *   <li>the timer and the executors
 * </ol>
 *
 * <p>The monitors of the listeners and of the {@code LeaseExpirer} nest only with the last of
 * these.
 *
 * <h2>A full heap</h2>
 *
 * A periodic task uses {@code Ticker.repeat}, so its next turn makes up for a failed one. A request
 * whose end must start the next one uses {@code Failures.prepare}. Both wait for memory through
 * {@code MemoryRetry}, outside all monitors. A thread waits for memory inside a monitor only while
 * it hands over a callback, such as the news of a loss.
 */
@NullMarked
package io.quorate.structures.session;

import org.jspecify.annotations.NullMarked;
