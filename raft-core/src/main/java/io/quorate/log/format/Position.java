// SPDX-License-Identifier: Apache-2.0
package io.quorate.log.format;

/**
 * A place in the log, as one number: the number of the segment and the offset in its file. A later
 * place is a larger number.
 */
public final class Position {
  private static final int OFFSET_BITS = 36;
  private static final long OFFSET_MASK = (1L << OFFSET_BITS) - 1;

  private Position() {}

  public static long of(long segment, long offset) {
    return segment << OFFSET_BITS | offset;
  }

  public static long segment(long position) {
    return position >>> OFFSET_BITS;
  }

  public static long offset(long position) {
    return position & OFFSET_MASK;
  }
}
