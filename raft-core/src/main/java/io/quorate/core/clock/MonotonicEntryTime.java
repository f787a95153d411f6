// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.clock;

/**
 * The time of the entries that a server has seen, continued with its monotonic clock. An entry is
 * never younger than its arrival, so this time can lag, but it does not run ahead of the leader's.
 * All times are in milliseconds, and {@code now} is the time of the inputs.
 */
final class MonotonicEntryTime {
  /** Latest time of all entries that this server has ever had in its log. */
  private long entryTime;

  /** The running time at {@link #updatedAt}. It is at least {@link #entryTime}. */
  private long time;

  private long updatedAt;

  /** Continues from the time on the disk. The time for which the server was down is unknown. */
  MonotonicEntryTime(long entryTime, long now) {
    this.entryTime = entryTime;
    set(entryTime, now);
  }

  /** Notes the time of an entry or of a snapshot. */
  void onEntry(long timeOfEntry, long now) {
    // The entry may be late, so earlier entries still count. But they count with only nine tenths
    // of the time since, or a fast monotonic clock would gain on the entries for ever. An entry
    // with the same time as the last one shows that the time may stand still.
    long passed = timeOfEntry == entryTime ? 0 : now * 9 / 10 - updatedAt * 9 / 10;
    set(Math.max(timeOfEntry, time + passed), now);
    entryTime = Math.max(entryTime, timeOfEntry);
  }

  /** Continues from a time that this server has chosen as the leader. */
  void set(long newTime, long now) {
    time = newTime;
    updatedAt = now;
  }

  long at(long now) {
    return time + now - updatedAt;
  }

  long entryTime() {
    return entryTime;
  }
}
