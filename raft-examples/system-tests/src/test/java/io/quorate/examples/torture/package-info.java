// SPDX-License-Identifier: Apache-2.0
/**
 * Tests of real servers under faults. Each server runs in its own process with Netty, and with its
 * log and snapshots in files. Clients use the cluster while processes, links and disks have faults.
 * At the end, the linearizability checker checks the histories of the clients. Start reading with
 * {@code Campaign}.
 */
@NullMarked
package io.quorate.examples.torture;

import org.jspecify.annotations.NullMarked;
