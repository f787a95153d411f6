// SPDX-License-Identifier: Apache-2.0
package io.quorate.model.internal;

import io.quorate.model.Member;

/**
 * The way in which a server got its disk. The two lowest bits of the disk's id contain the origin,
 * so every server that hears the id knows it too.
 *
 * <p>After {@code bootstrap}, the first leader appends the ids of the first voters. Until then the
 * lowest bits of an id help: it is even after {@code bootstrap}, and ends in 01 after {@code join}
 * and in 11 with {@code seeds}. Odd ids do not count for first voters, so a second
 * {@code bootstrap} on a wiped disk goes unnoticed where the log lacks the ids.
 */
public enum DiskOrigin {
  /** The disk began with the configuration of a new cluster. */
  BOOTSTRAP,
  /** The disk began empty, and an operator adds the server to a cluster. */
  JOIN,
  /**
   * The disk began empty, and the server looks for its cluster by itself. If the server was a voter
   * on an earlier disk, the leader gives its place back.
   */
  SEEDS;

  private static final long BITS = 3;

  /** Smallest random number for an id. Smaller numbers have a meaning in {@link Member}. */
  public static final long MIN_DRAWN = 4;

  /** Returns the id of a new disk with this origin, from a random number. */
  public long diskId(long drawn) {
    return switch (this) {
      case BOOTSTRAP -> drawn & ~1;
      case JOIN -> (drawn & ~BITS) | 1;
      case SEEDS -> drawn | BITS;
    };
  }

  /** Returns the origin of the disk with this id. */
  public static DiskOrigin of(long diskId) {
    if ((diskId & 1) == 0) {
      return BOOTSTRAP;
    }
    return (diskId & BITS) == BITS ? SEEDS : JOIN;
  }
}
