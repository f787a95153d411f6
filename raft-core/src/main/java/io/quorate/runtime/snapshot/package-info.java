// SPDX-License-Identifier: Apache-2.0
/**
 * Snapshots on disk and on the network. {@code SnapshotWriter} stores a capture, and
 * {@code Compaction} then shortens the log. {@code SnapshotSender} sends chunks, and a chunk
 * arrives through {@code SnapshotTransfers} at {@code SnapshotReceiver}. {@code BackupSource} reads
 * snapshots for backups. Both read through {@code SnapshotSource}, which also serves the captures
 * that {@code CaptureKeeper} keeps instead of copies. {@code SnapshotParts} builds them. Whatever
 * they store passes a {@code PacedOutput}, which yields to the log.
 *
 * <p>Runs on the threads {@code snapshot-writer} and {@code snapshot-streams}. A backup to a local
 * file has its own thread. Any thread may call {@code Compaction} and {@code BackupSource}. May use
 * {@code hook}, {@code pace}, {@code storage}, {@code backpressure}, {@code durable},
 * {@code metrics}, {@code request}, {@code context}, {@code network} and {@code worker}.
 */
@NullMarked
package io.quorate.runtime.snapshot;

import org.jspecify.annotations.NullMarked;
