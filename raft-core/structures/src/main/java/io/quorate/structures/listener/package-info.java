// SPDX-License-Identifier: Apache-2.0
/**
 * Listeners, and the watches and reads that they share. This package uses no leases.
 * {@link io.quorate.structures.session} describes the threads and locks.
 */
@NullMarked
package io.quorate.structures.listener;

import org.jspecify.annotations.NullMarked;
