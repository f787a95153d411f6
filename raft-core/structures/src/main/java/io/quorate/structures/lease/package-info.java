// SPDX-License-Identifier: Apache-2.0
/**
 * Leases: how a process acquires, renews, loses and releases its claims, and how a server ends
 * them. {@code LeaseShares} has the proof of mutual exclusion. This package uses no listeners.
 * {@link io.quorate.structures.session} describes the threads and locks.
 */
@NullMarked
package io.quorate.structures.lease;

import org.jspecify.annotations.NullMarked;
