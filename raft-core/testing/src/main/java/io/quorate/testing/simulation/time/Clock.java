// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.time;

/**
 * The clocks of one server. The clock for timers may run faster or slower than virtual time, and
 * may jump forward. It never goes back, like {@code System.nanoTime}. The {@link WallClock} is
 * independent of it.
 */
public final class Clock {
  private final VirtualTime time;
  private final WallClock wallClock;
  private long readAt;
  private double reading;
  private double rate = 1;
  private boolean wasWrong;

  /** Creates clocks that show virtual time. */
  public Clock(VirtualTime time) {
    this(time, WallClock.exact(time));
  }

  public Clock(VirtualTime time, WallClock wallClock) {
    this.time = time;
    this.wallClock = wallClock;
  }

  public WallClock wallClock() {
    return wallClock;
  }

  /** Returns whether the clock for timers has always run at the right speed, without a jump. */
  boolean wasAlwaysRight() {
    return !wasWrong;
  }

  /** Returns the time that the clock shows. */
  public long nanoTime() {
    return rate == 1 && readAt == 0 ? time.now() : (long) (reading + (time.now() - readAt) * rate);
  }

  /**
   * Returns the virtual time at which the clock will show this time, or the present time if it
   * already does.
   */
  long whenItShows(long nanos) {
    if (rate == 1 && readAt == 0) {
      return Math.max(nanos, time.now());
    }
    double left = Math.max(0, nanos - (reading + (time.now() - readAt) * rate));
    double at = time.now() + Math.ceil(left / rate);
    return at >= Long.MAX_VALUE ? Long.MAX_VALUE : (long) at;
  }

  /** Sets the speed of the clock; 1 is the right speed. */
  public void rate(double newRate) {
    leap(0);
    rate = newRate;
    wasWrong |= newRate != 1;
  }

  /** Moves the clock forward. */
  public void leap(long nanos) {
    reading = reading + (time.now() - readAt) * rate + nanos;
    readAt = time.now();
    wasWrong |= nanos != 0;
  }
}
