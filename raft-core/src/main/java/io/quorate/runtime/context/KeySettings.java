// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.context;

import io.quorate.Codec;
import io.quorate.session.KeyLimits;
import java.time.Duration;

/**
 * The idempotency keys, as the application of this server has set them.
 *
 * @param results format of the results that are kept for repeats
 * @param limits the limits that this server sets when it leads
 */
public record KeySettings<R>(Codec<R> results, KeyLimits limits) {
  public static final int DEFAULT_KEYS = 100_000;

  private static final int MOST_KEYS = 1_000_000;
  private static final Duration LONGEST = Duration.ofDays(3650);

  /**
   * Returns the settings that a user has given.
   *
   * @throws IllegalArgumentException if one is out of range
   */
  public static <R> KeySettings<R> of(Codec<R> results, Duration keep, int maxKeys) {
    if (keep.compareTo(Duration.ofMillis(1)) < 0 || keep.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException("keep is " + keep + ", must be 1 ms to 3650 days");
    }
    if (maxKeys < 1 || maxKeys > MOST_KEYS) {
      throw new IllegalArgumentException("maxKeys is " + maxKeys + ", must be 1 to " + MOST_KEYS);
    }
    return new KeySettings<>(results, new KeyLimits(keep.toMillis(), maxKeys));
  }
}
