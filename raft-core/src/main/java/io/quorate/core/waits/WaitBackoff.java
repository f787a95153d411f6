// SPDX-License-Identifier: Apache-2.0
package io.quorate.core.waits;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.core.api.CoreOptions;
import io.quorate.core.api.WaitLimits;
import io.quorate.model.NodeId;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Limits how often a follower helps to replace a slow leader. If all servers are slow, the next
 * leader is no better. So the third leader in a row stays until there was a calm time, which
 * doubles with each replacement. The second one may be replaced, because the degraded server can
 * have won the election.
 *
 * <p>The calm time begins at one request timeout, and grows to at most 64.
 */
public final class WaitBackoff {
  /** Number of leaders in a row that this server helps to replace without a calm time. */
  private static final int MAX_MOVES = 2;

  /** Number of election timeouts within which the election of a challenger should have ended. */
  private static final int ELECTION = 4;

  private final CoreOptions options;
  private final WaitLimits limits;

  // The last leader that this server has helped to replace, and the calm time that must follow.
  private @Nullable NodeId replaced;
  private long replacedAt = NEVER;
  private long neededCalm;

  // The last known leader, and how often it has changed since the last calm time.
  private @Nullable NodeId lastLeader;
  private int moves;

  public WaitBackoff(CoreOptions options, WaitLimits limits) {
    this.options = options;
    this.limits = limits;
  }

  /** Notes the present leader, and the time for which all work has been prompt. */
  public void update(@Nullable NodeId leader, long calmFor, long now) {
    if (leader != null && !leader.equals(lastLeader)) {
      moves += lastLeader == null ? 0 : 1;
      lastLeader = leader;
    }
    // An idle group that adopts the verdict of another one was calm before its replacement too.
    if (Math.min(calmFor, now - replacedAt) >= Math.max(neededCalm, limits.slow())) {
      moves = 0;
    }
  }

  public boolean allowsReplacement(Predicate<NodeId> isLeader, long now) {
    boolean isBack = replaced != null && isLeader.test(replaced);
    return moves < MAX_MOVES || (isBack && now - replacedAt >= neededCalm);
  }

  /** Notes that this server helps to replace its present leader. */
  public void onReplacement(@Nullable NodeId leader, long now) {
    boolean isRelapse = now - replacedAt < 2 * limits.longestBackoff();
    neededCalm = isRelapse ? Math.min(2 * neededCalm, limits.longestBackoff()) : limits.timeout();
    replaced = leader;
    replacedAt = now;
  }

  public @Nullable NodeId leaderReplacedAt(long time) {
    return time == replacedAt ? replaced : null;
  }

  public boolean hasJustReplaced(NodeId server, long now) {
    return server.equals(replaced) && now - replacedAt < ELECTION * options.electionTimeout();
  }
}
