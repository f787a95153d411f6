// SPDX-License-Identifier: Apache-2.0
package io.quorate;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The server did not accept the request, because too many others are waiting or because disks are
 * full. This is Quorate's backpressure. You can safely retry the request, preferably with a
 * backoff.
 */
public final class OverloadedException extends RaftException {
  private static final long serialVersionUID = 1;

  private final @Nullable Duration retryAfter;

  /** Creates the exception with this reason. */
  public OverloadedException(String reason) {
    super(reason + ": try again later");
    this.retryAfter = null;
  }

  /** Creates the exception for an overload that lasts at least for this time. */
  public OverloadedException(String reason, Duration retryAfter) {
    super(reason + ": try again later");
    this.retryAfter = requireNonNull(retryAfter, "retryAfter");
  }

  /** Creates the exception for a server that has reached {@link RaftConfig#maxPendingBytes}. */
  public OverloadedException(long waitingBytes, long maxBytes) {
    this("requests of " + waitingBytes + " bytes are waiting, and the limit is " + maxBytes
        + " (RaftConfig.maxPendingBytes)");
  }

  /**
   * Returns the time before which a retry is in vain, if the server knows it. For a group that has
   * all its idempotency keys in use, that is the time until one of them ends.
   */
  public Optional<Duration> retryAfter() {
    return Optional.ofNullable(retryAfter);
  }
}
