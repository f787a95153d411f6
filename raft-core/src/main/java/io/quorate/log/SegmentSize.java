// SPDX-License-Identifier: Apache-2.0
package io.quorate.log;

/**
 * The size of the segments of a log.
 *
 * @param bytes size from which a segment is full
 * @param hasIndexFile whether a full segment gets an index file
 */
record SegmentSize(long bytes, boolean hasIndexFile) {
  /** Largest segment that a reader gets in one read, so that an index file would save nothing. */
  private static final int ONE_READ_BYTES = 64 << 10;

  static SegmentSize of(long bytes) {
    return new SegmentSize(bytes, bytes > ONE_READ_BYTES);
  }
}
