// SPDX-License-Identifier: Apache-2.0
/**
 * A write-ahead log in segment files, without native code. Start with
 * {@link io.quorate.log.SegmentLog}.
 *
 * <p>The log is a sequence of batches, and a batch is a sequence of records. {@code Segments}
 * writes them, and {@code LogCleaner} frees the segments that few entries keep. The subpackages are
 * internal: {@code recovery} reads the segments after a start, {@code index} knows where the
 * entries of each group are, {@code format} has the bytes, and {@code files} has the files.
 */
@NullMarked
package io.quorate.log;

import org.jspecify.annotations.NullMarked;
