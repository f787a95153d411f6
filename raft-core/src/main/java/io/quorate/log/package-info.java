// SPDX-License-Identifier: Apache-2.0
/**
 * A write-ahead log in segment files, without native code. Start with
 * {@link io.quorate.log.SegmentLog}.
 *
 * <p>The log is a sequence of batches, and a batch is a sequence of records; see
 * {@code StoredRecord}. {@code Segments} writes them, {@code LogReplay} reads the newest ones after
 * a start, {@code SegmentVerifier} checks the others, and {@code LogIndex} knows in memory where
 * the entries of each group are. {@code LogCleaner} frees the segments that few entries keep, and
 * {@code FreeFiles} reuses or deletes their files.
 */
@NullMarked
package io.quorate.log;

import org.jspecify.annotations.NullMarked;
