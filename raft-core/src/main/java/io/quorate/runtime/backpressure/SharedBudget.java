// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.backpressure;

import io.quorate.OverloadedException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit for one kind of waiting bytes in all groups of a server. Each group takes them through
 * its {@link ByteBudget}. Safe for use by several threads.
 *
 * <p>The requests of a group without a leader pile up until they time out, and must leave room for
 * the other groups. So only three quarters of the budget go to whoever asks first. The next eighth
 * is for groups in which nothing waits, one item each. The last eighth belongs to all groups in
 * equal parts. The sum exceeds the limit by at most one item.
 */
final class SharedBudget {
  private final long max;
  private final AtomicLong taken = new AtomicLong();
  private final AtomicInteger groups = new AtomicInteger();

  SharedBudget(long max) {
    this.max = max;
  }

  void addGroup() {
    groups.incrementAndGet();
  }

  /** Removes a group that holds this number of bytes. */
  void removeGroup(long bytes) {
    groups.decrementAndGet();
    subtract(bytes);
  }

  /**
   * Adds bytes, and returns whether the group may keep them. If not, it must subtract them.
   *
   * @param held number of bytes that the group holds already
   */
  boolean add(long bytes, long held) {
    long before = taken.getAndAdd(bytes);
    return before + bytes <= max / 4 * 3
        || (held == 0 && before <= max / 8 * 7)
        || held + bytes <= max / 8 / Math.max(1, groups.get());
  }

  void subtract(long bytes) {
    taken.addAndGet(-bytes);
  }

  /** Returns whether an item of this size is likely to be refused to some groups. */
  boolean isScarce(long bytes) {
    return taken.get() + bytes > max / 2;
  }

  /** Returns the failure for a request that does not fit. */
  OverloadedException refusal(long bytes) {
    return new OverloadedException(
        "requests of " + taken.get() + " bytes are waiting in all groups" + " of this server, and "
            + bytes + " more do not fit into their part of RaftServer.Builder.memoryBytes");
  }
}
