// SPDX-License-Identifier: Apache-2.0
/**
 * Reads a data directory, a backup or a storage, and decides as a server does which commands reach
 * the state machine. Runs on the thread of the rehearsal, and writes only to its temporary
 * directory.
 */
@NullMarked
package io.quorate.rehearsal.data;

import org.jspecify.annotations.NullMarked;
