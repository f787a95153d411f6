// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.RaftConfig;
import io.quorate.runtime.worker.Durations;
import io.quorate.spi.LogStorage;
import java.util.concurrent.TimeUnit;

/** The defaults of {@link RaftConfig.Builder#restartWait}, in nanoseconds. */
final class RestartWaits {
  /** With more timeouts, a first request with the default timeout would fail during the wait. */
  private static final int TIMEOUTS = 6;

  /** After a power failure, machines return minutes apart. */
  private static final long TORN_WRITE_MILLIS = TimeUnit.MINUTES.toMillis(5);

  private RestartWaits() {}

  /** Returns the wait of a server whose log was whole. */
  static long usual(RaftConfig config) {
    long timeout = Math.min(Durations.nanos(config.electionTimeout()), Long.MAX_VALUE / TIMEOUTS);
    return config.restartWait().map(Durations::nanos).orElse(TIMEOUTS * timeout);
  }

  /** Returns the rest of the wait that began when the log dropped a torn write, or 0. */
  static long afterTornWrite(RaftConfig config, LogStorage log, long clockMillis) {
    return log.tornWriteAt()
        .filter(_ -> config.restartWait().isEmpty())
        .map(at -> Math.clamp(clockMillis - at.toEpochMilli(), 0, TORN_WRITE_MILLIS))
        .map(passed -> TimeUnit.MILLISECONDS.toNanos(TORN_WRITE_MILLIS - passed))
        .orElse(0L);
  }
}
