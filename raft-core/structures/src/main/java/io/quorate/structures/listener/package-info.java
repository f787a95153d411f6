// SPDX-License-Identifier: Apache-2.0
/**
 * Listeners, and the watches and reads that they share. This package uses no leases.
 * {@link io.quorate.structures.session} describes the threads and locks.
 *
 * <p>Each kind of sharing has its own rule that keeps a listener from going back in time.
 * {@code SharedReads} joins only reads that have not been sent, {@code SharedWatches} joins open
 * watches that know the same version, and a {@code MapFeed} splits its pages among the listeners
 * that have reached its cursor.
 */
@NullMarked
package io.quorate.structures.listener;

import org.jspecify.annotations.NullMarked;
