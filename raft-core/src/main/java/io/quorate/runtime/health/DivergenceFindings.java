// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import io.quorate.core.api.CoreStatus.FollowerStatus;
import io.quorate.core.api.DigestVerdicts;
import io.quorate.message.types.Ruling.Blame;
import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.model.StateDifference;
import io.quorate.text.FindingKind;
import org.jspecify.annotations.Nullable;

/** The findings about states that differ. */
public final class DivergenceFindings {
  private static final String CAUTION = "Stop any rolling upgrade, and delete no data before you"
      + " know which state is right: after a bad upgrade or a change of the JDK, it is that of the last old server.";

  private DivergenceFindings() {}

  /** Returns the finding of a diverged server about itself. */
  public static Finding ofSelf(NodeId self, Blame reason) {
    return diverged(self, problem(self, reason) + ".");
  }

  /** Returns the finding of a leader about a follower, or null. */
  static @Nullable Finding ofFollower(
      NodeId leader, FollowerStatus follower, DigestVerdicts verdicts) {
    NodeId id = follower.id();
    Blame reason = verdicts.followers().getOrDefault(id, Blame.NONE);
    StateDifference difference = follower.difference();
    if (reason != Blame.NONE) {
      boolean isRangeKnown = difference != null && !verdicts.isMarkedDiverged();
      return diverged(id, problem(id, reason) + (isRangeKnown ? " since " + difference : "") + ".");
    }
    // Every right state differs from that of a diverged leader.
    if (difference == null || verdicts.isMarkedDiverged()) {
      return null;
    }
    return finding(
        id,
        "The state of " + id + " differs from that of " + leader + " since " + difference + ".",
        "No majority shows which one is right. " + CAUTION + " Correct the state machine, then"
            + " empty the data directory of the wrong server.");
  }

  /** Returns the reason why a server is marked as diverged, as a sentence without its full stop. */
  public static String problem(NodeId server, Blame reason) {
    return reason == Blame.OUTVOTED
        ? "The state of " + server + " differs from that of the majority"
        : server + " has restarted, and its state differs from that of another voter";
  }

  private static Finding diverged(NodeId server, String problem) {
    return finding(
        server,
        problem,
        CAUTION + " If " + server + " is wrong, restart it with the right release, and empty its"
            + " data directory if it still differs. If it is right, back it up by name, transfer"
            + " the leadership to it, and repair the others one by one.");
  }

  private static Finding finding(NodeId server, String problem, String advice) {
    return new Finding(FindingKind.STATE_DIFFERS.id(), server, problem, advice);
  }
}
