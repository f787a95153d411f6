// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.model.Finding;
import io.quorate.model.NodeId;
import io.quorate.text.FindingKind;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * What the pings have shown about one other member. Only the worker of {@link MemberPings} calls
 * the methods that take a ping or end a round, and any thread may call the others.
 */
final class PingedMember {
  /** Time for which an answer counts after its ping, and a refusal after its cause. */
  static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(3);

  /** Number of rounds with other messages after which a missing first ping is reported. */
  static final int ROUNDS_WITHOUT_PING = 10;

  private static final String STEP = "On preview 9, let the transport and the log of each server"
      + " support extensions until the finding no-extensions is gone, and upgrade only then.";

  /** The newest answered ping, or the end of the process. Answers to earlier pings do not count. */
  private record Answer(long since, boolean isRunning, boolean hasRun) {}

  private final NodeId self;
  private final NodeId id;
  private volatile Answer answer;

  /** Required features that the running member has lately said it lacks. */
  private volatile long missing;

  private long reportedAt;
  private volatile boolean hasVersion5;
  private volatile boolean hasUnfinishedGroup;

  /** A ping or an answer of any process has arrived. */
  private volatile boolean isKnown;

  /** A ping or an answer of the present process has arrived. */
  private boolean hasReported;

  /** Another message has arrived in this round. */
  private volatile boolean hasSpoken;

  private volatile int roundsWithoutPing;

  PingedMember(NodeId self, NodeId id, long now) {
    this.self = self;
    this.id = id;
    this.answer = new Answer(now, /* isRunning= */ false, /* hasRun= */ false);
  }

  boolean answers(long now) {
    Answer last = answer;
    return last.isRunning && now - last.since < VALID_NANOS;
  }

  boolean isAbsent(long now) {
    return answer.hasRun && !answers(now);
  }

  boolean hasVersion5() {
    return hasVersion5;
  }

  boolean hasUnfinishedGroup() {
    return hasUnfinishedGroup;
  }

  boolean isKnown() {
    return isKnown;
  }

  boolean isRefused() {
    return missing != 0;
  }

  /** Notes a message that is neither a ping nor an answer. */
  void onOtherMessage() {
    if (!hasSpoken) {
      hasSpoken = true;
    }
  }

  /** Takes a ping of the member. */
  void onPing(Ping ping, long now) {
    missing = ping.missing();
    hasVersion5 = (ping.features() & Ping.VERSION_5) != 0;
    hasUnfinishedGroup = (ping.features() & Ping.UNFINISHED) != 0;
    isKnown = true;
    reportedAt = now;
    hasReported = true;
    roundsWithoutPing = 0;
  }

  /** Takes the member's answer to a ping of this server. */
  void onAnswer(Ping answered, long now) {
    if (answered.sentAt() >= answer.since && answered.sentAt() <= now) {
      answer = new Answer(answered.sentAt(), /* isRunning= */ true, /* hasRun= */ true);
      onPing(answered, now);
    }
  }

  void onProcessEnded(long now) {
    answer = new Answer(now, /* isRunning= */ false, answer.hasRun);
    missing = 0;
    hasUnfinishedGroup = false;
    hasReported = false;
    roundsWithoutPing = 0;
  }

  /**
   * Ends the time between two pings. Only a process whose pings have never arrived is reported,
   * because a congested link can hold them back for minutes.
   */
  void endRound(long now) {
    if (now - reportedAt >= VALID_NANOS) {
      missing = 0;
      hasUnfinishedGroup = false;
    }
    roundsWithoutPing =
        hasSpoken && !hasReported ? Math.min(roundsWithoutPing + 1, ROUNDS_WITHOUT_PING) : 0;
    hasSpoken = false;
  }

  /** Returns why this server cannot work with the member, or null. */
  @Nullable
  Finding finding() {
    long lacking = missing;
    if (lacking == Ping.OF_THE_LOG) {
      return finding(self + " refuses " + id + ", whose log does not support extensions.", STEP);
    } else if (lacking != 0) {
      return finding(
          self + " refuses " + id + ", whose release is too old.",
          "Upgrade all servers to preview 9 first, or stop them all and start this release.");
    } else if (roundsWithoutPing == ROUNDS_WITHOUT_PING) {
      return finding(
          self + " gets messages from " + id + ", but no ExtensionMessage, so a server whose state"
              + " has diverged would go on answering reads.",
          "Let the transports of both carry every message; see docs/use/own-parts.md. If " + id
              + " has an earlier release, take this step first: " + STEP);
    }
    return null;
  }

  private Finding finding(String problem, String advice) {
    return new Finding(FindingKind.INCOMPATIBLE.id(), id, problem, advice);
  }
}
