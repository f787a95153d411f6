// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.gray;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * All that an oracle knows about a {@link CallerPlan}. Times are nanoseconds since the beginning of
 * the run, and calls are in the order in which they were made.
 *
 * @param begin time at which the event began
 * @param recoveredAt time from which the event must have left no trace
 * @param veteran calls of the caller that went through the event
 * @param newcomer calls of the caller that began afterwards
 */
record CallerHistory(
    CallerPlan plan, long begin, long recoveredAt, List<Call> veteran, List<Call> newcomer) {

  /**
   * A command that has ended.
   *
   * @param index index at which the state machine got the command, if it has succeeded
   * @param requests number of requests that a remote client has sent for it
   */
  record Call(
      long at,
      long end,
      boolean hasKey,
      long index,
      int requests,
      @Nullable Throwable failure) {
    boolean hasSucceeded() {
      return failure == null;
    }

    @Override
    public String toString() {
      return (hasKey ? "a keyed" : "a plain") + " command of " + Episode.time(at) + " ended after "
          + TimeUnit.NANOSECONDS.toMillis(end - at) + " ms and " + requests + " requests with "
          + (failure == null ? "index " + index : failure);
    }
  }
}
