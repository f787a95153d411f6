// SPDX-License-Identifier: Apache-2.0
/**
 * The way of a request to the group, and the clock and threads of a process. This package knows
 * nothing of leases and listeners. {@link io.quorate.structures.session} describes the threads and
 * locks.
 */
@NullMarked
package io.quorate.structures.request;

import org.jspecify.annotations.NullMarked;
