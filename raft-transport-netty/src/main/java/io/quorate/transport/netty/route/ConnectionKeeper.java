// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.route;

import io.quorate.transport.netty.threads.LoopTimer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;

/**
 * The timer that leaves an idle client with one connection, which leads to a present member. A
 * fault makes a client connect to every server, and a fleet that kept these connections would leave
 * no room for new clients. Confined to the event loop, except for {@link #stop}.
 */
public final class ConnectionKeeper {
  private static final long TICK_MILLIS = 1_000;

  /** Time without a request after which a further connection ends. */
  private static final long UNUSED_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Time for which the second lane outlasts a backlog, behind which a handshake would be slow. */
  private static final long SECOND_LANE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final ClientServers firstLane;
  private final ClientServers secondLane;
  private final MemberTracker members;
  private final LongPredicate hasBacklog;
  private final LoopTimer timer;
  private boolean isPlanned;
  private volatile boolean isStopped;

  public ConnectionKeeper(
      ClientServers firstLane,
      ClientServers secondLane,
      MemberTracker members,
      LongPredicate hasBacklog,
      LoopTimer timer) {
    this.firstLane = firstLane;
    this.secondLane = secondLane;
    this.members = members;
    this.hasBacklog = hasBacklog;
    this.timer = timer;
  }

  /** Starts the timer unless it runs. Each call of the client does that. */
  public void start() {
    if (isPlanned || isStopped) {
      return;
    }
    try {
      timer.after(TICK_MILLIS, this::tick);
      isPlanned = true;
    } catch (OutOfMemoryError _) {
      // The next call tries again.
    }
  }

  /** Leaves the connections alone for ever, because the client watches all servers. */
  public void stop() {
    isStopped = true;
  }

  private void tick() {
    isPlanned = false;
    if (!isStopped) {
      start();
      check(System.nanoTime());
    }
  }

  public void check(long now) {
    firstLane.link(firstLane.current()).keepUntil(now);
    if (hasBacklog.test(now)) {
      secondLane.link(secondLane.current()).keepUntil(now + SECOND_LANE_NANOS);
    }
    firstLane.disconnectUnused(UNUSED_NANOS, now);
    secondLane.disconnectUnused(UNUSED_NANOS, now);
    members.check(now);
  }
}
