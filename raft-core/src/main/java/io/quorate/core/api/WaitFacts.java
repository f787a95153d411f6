// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.api;

import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/** What a server knows about the work that waits in its group, as of the last flush. */
public interface WaitFacts {
  /** Returns for how many nanoseconds an entry of this log has waited for its commit. */
  long forCommit();

  /** Returns for how many nanoseconds this server has lacked an entry that is committed. */
  long forEntries();

  /** Returns the longest wait of an entry for its commit, its arrival or the state machine. */
  long ofSlowestStep();

  /** Returns the last time at which commits or heartbeats were slow, or no leader was known. */
  long groupSlowAt();

  /** Returns the last time at which this server learned of a new commit. */
  long committedAt();

  /** Returns the last time at which a voter has answered that it serves. */
  long otherServedAt();

  /** Returns the slow leader that this server has helped to replace at this time, or null. */
  @Nullable
  NodeId leaderReplacedAt(long time);
}
