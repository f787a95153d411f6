// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.Health;
import io.quorate.model.NodeId;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.Failures;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Logs that a server has become ready, and lets the {@link FindingLog} end its findings. It checks
 * the health itself, because whoever has seen a problem may never ask again.
 *
 * <p>The checks begin when a node starts or a caller sees a problem, and end with the all-clear. So
 * a healthy server pays nothing. All lines concern the whole server, whatever its number of groups.
 */
public final class AllClearLog {
  private static final SafeLogger LOG = SafeLogger.queued(AllClearLog.class);

  private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final long PAUSE_NANOS_PER_GROUP = TimeUnit.MILLISECONDS.toNanos(1);

  /** Shortest time between two lines about the readiness. */
  private static final long READY_GAP_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The health of a whole server, and the number of its running groups. */
  public record Check(Health health, int groups) {}

  private final NodeId self;
  private final Workers workers;
  private final FindingLog findings;

  /** Null in virtual time, where the checks would change the run. */
  private final Workers.@Nullable Worker<Runnable> timer;

  private final AtomicBoolean isCheckWanted = new AtomicBoolean();

  // Only the timer uses these fields.
  private long nextCheckAt;
  private long nextReadyLineAt;
  private boolean hasBeenReady;
  private boolean owesReadyLine = true;

  AllClearLog(NodeId self, Workers workers, FindingLog findings) {
    this.self = self;
    this.workers = workers;
    this.findings = findings;
    this.timer = workers.startsThreads() ? workers.worker("event-log") : null;
  }

  /** Starts the timer, which gets the health from this source. */
  public void start(Supplier<Check> server) {
    if (timer != null) {
      timer.start(
          wakeUps -> checkIfDue(server, workers.nanoTime()),
          (failure, wakeUps) -> Failures.log(LOG, self + " cannot log an all-clear", failure));
    }
  }

  /** Asks for checks until all is well. Safe for use by any thread. */
  public void watch() {
    if (!isCheckWanted.getAndSet(true) && timer != null) {
      timer.post(() -> {});
    }
  }

  /** Returns the time of the next call, or Long.MAX_VALUE for none. */
  long checkIfDue(Supplier<Check> server, long now) {
    if (now < nextCheckAt) {
      return nextCheckAt;
    }
    isCheckWanted.set(false);
    Check check = server.get();
    nextCheckAt = now + PAUSE_NANOS + check.groups * PAUSE_NANOS_PER_GROUP;
    findings.onAllSeen(self, check.health.findings(), now);
    boolean hasGroups = check.groups > 0;
    owesReadyLine |= !check.health.ready();
    if (owesReadyLine && hasGroups && check.health.ready() && now >= nextReadyLineAt) {
      LOG.info("{} is ready{}", self, hasBeenReady ? " again" : "");
      hasBeenReady = true;
      owesReadyLine = false;
      nextReadyLineAt = now + READY_GAP_NANOS;
    }
    return (owesReadyLine && hasGroups) || findings.awaitsEnd() ? nextCheckAt : Long.MAX_VALUE;
  }

  /** Ends the checks, and waits at most this time for one that runs. */
  public void close(Duration limit) {
    if (timer != null) {
      timer.close(limit);
    }
  }
}
