// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import io.quorate.model.GroupId;
import io.quorate.text.SafeLogger;
import java.util.concurrent.TimeUnit;

/**
 * Warns while a client sheds load for long. No server sees these commands, so the servers may have
 * no finding. Confined to the event loop.
 */
final class SheddingLog {
  private static final SafeLogger LOG = SafeLogger.limited(SheddingLog.class);

  /** Time after which shedding is no burst any more. A pause of this length ends it. */
  private static final long LONG_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final GroupId group;

  // The commands since the shedding began, and the times of the first and the last one.
  private long count;
  private long firstAt;
  private long lastAt;

  private long warnAt;

  SheddingLog(GroupId group) {
    this.group = group;
  }

  void onShed(long now) {
    if (count == 0 || now - lastAt >= LONG_NANOS) {
      count = 0;
      firstAt = now;
      warnAt = now + LONG_NANOS;
    }
    count++;
    lastAt = now;
    if (now - warnAt >= 0) {
      warnAt = now + REPEAT_NANOS;
      LOG.warn(
          "a client of group {} has shed {} commands in {} s, because the cluster would not apply"
              + " them in time. Send fewer commands, or look for a slow state machine",
          group.value(),
          count,
          TimeUnit.NANOSECONDS.toSeconds(now - firstAt));
    }
  }
}
