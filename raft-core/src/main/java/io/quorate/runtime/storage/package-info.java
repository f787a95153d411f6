// SPDX-License-Identifier: Apache-2.0
/**
 * Drives the log that the groups of a server share. {@code LogWriteWorker} writes with group
 * commit, {@code EntryLoader} reads older entries, and {@code DiskMonitor} notices a full disk and
 * lets the log free space. {@code SharedLog} builds them. The files are in {@code io.quorate.log}.
 * {@code FullDiskSnapshotBudget} keeps received snapshots from using up the reserve of the log.
 *
 * <p>Runs on the threads {@code log-writer} and {@code log-reader}. The start and the deletion of a
 * group write on a thread {@code aside} while their caller waits. May use {@code metrics},
 * {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.storage;

import org.jspecify.annotations.NullMarked;
