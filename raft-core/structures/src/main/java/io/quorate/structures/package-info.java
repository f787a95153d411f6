// SPDX-License-Identifier: Apache-2.0
/**
 * Locks, leader elections, counters and maps that live in one Raft group; start at
 * {@link io.quorate.structures.Structures}.
 */
@NullMarked
package io.quorate.structures;

import org.jspecify.annotations.NullMarked;
