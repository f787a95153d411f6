// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.feature;

import io.quorate.message.types.ServerMessage.Ping;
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

  private static final String WAY =
      "Upgrade all servers to preview 10 first, or stop them all and start this release.";

  /** The newest answered ping, or the end of the process. Answers to earlier pings do not count. */
  private record Answer(long since, boolean isRunning, boolean hasRun) {}

  private final NodeId self;
  private final NodeId id;
  private volatile Answer answer;

  /** The running member has lately told a release that is too old. */
  private volatile boolean isRefused;

  private long reportedAt;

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

  boolean isRefused() {
    return isRefused;
  }

  /** Notes a message that is neither a ping nor an answer. */
  void onOtherMessage() {
    if (!hasSpoken) {
      hasSpoken = true;
    }
  }

  /** Takes a ping of the member. */
  void onPing(int protocol, long now) {
    isRefused = protocol < Ping.LAST_PROTOCOL;
    reportedAt = now;
    hasReported = true;
    roundsWithoutPing = 0;
  }

  /** Takes the member's answer to a ping of this server. */
  void onAnswer(long sentAt, int protocol, long now) {
    if (sentAt >= answer.since && sentAt <= now) {
      answer = new Answer(sentAt, /* isRunning= */ true, /* hasRun= */ true);
      onPing(protocol, now);
    }
  }

  void onProcessEnded(long now) {
    answer = new Answer(now, /* isRunning= */ false, answer.hasRun);
    isRefused = false;
    hasReported = false;
    roundsWithoutPing = 0;
  }

  /**
   * Ends the time between two pings. Only a process whose pings have never arrived is reported,
   * because a congested link can hold them back for minutes.
   */
  void endRound(long now) {
    if (now - reportedAt >= VALID_NANOS) {
      isRefused = false;
    }
    roundsWithoutPing =
        hasSpoken && !hasReported ? Math.min(roundsWithoutPing + 1, ROUNDS_WITHOUT_PING) : 0;
    hasSpoken = false;
  }

  /** Returns why this server cannot work with the member, or null. */
  @Nullable
  Finding finding() {
    if (isRefused) {
      return finding(self + " refuses " + id + ", whose release is too old.", WAY);
    } else if (roundsWithoutPing == ROUNDS_WITHOUT_PING) {
      return finding(
          self + " gets messages from " + id + ", but no pings, so a server whose state"
              + " has diverged would go on answering reads.",
          "Let the transports of both carry every message; see docs/use/own-parts.md. If " + id
              + " runs preview 9 or earlier, its release is too old. " + WAY);
    }
    return null;
  }

  private Finding finding(String problem, String advice) {
    return new Finding(FindingKind.INCOMPATIBLE.id(), id, problem, advice);
  }
}
