// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.health;

import static io.quorate.core.api.WaitLimits.NEVER;

import io.quorate.message.Message;
import io.quorate.message.types.CheckMessage.Wait;
import io.quorate.message.types.CoreMessage.Replaced;
import io.quorate.model.NodeId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The signs of slowness that any group of a server has seen. One group can take its server from a
 * load balancer, so three groups that judged alone could take three. Safe for use by any thread.
 */
public final class SharedWaits {
  /** Number of servers above which all are forgotten. Those that wait soon say so again. */
  private static final int MAX_SERVERS = 1024;

  private static final long CALM_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int QUESTIONS_AT_ONCE = 100;
  private static final long QUESTION_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  private final Map<NodeId, Long> waitingAt = new ConcurrentHashMap<>();
  private final Map<NodeId, Long> replacedAt = new ConcurrentHashMap<>();
  private volatile long groupSlowAt = NEVER;

  /** Time at which the allowance for questions is full again. Guarded by this. */
  private long refilledAt = NEVER;

  /**
   * Returns whether a message of a core may leave. The plain questions of a thousand groups would
   * fill a thin link, and those of a few tell as much about the server.
   */
  public boolean admits(Message message, long now) {
    if (message instanceof Replaced) {
      // An idle group is calm even if all links are thin, and its former leader must stay ready
      // then.
      return now - groupSlowAt >= CALM_NANOS && admitsQuestion(now);
    }
    return !(message instanceof Wait wait && wait.signal() == Wait.Signal.WAITING)
        || admitsQuestion(now);
  }

  synchronized boolean admitsQuestion(long now) {
    if (refilledAt - now >= QUESTIONS_AT_ONCE * QUESTION_NANOS) {
      return false;
    }
    refilledAt = Math.max(refilledAt, now) + QUESTION_NANOS;
    return true;
  }

  void onWaiting(NodeId server, long now) {
    note(waitingAt, server, now);
  }

  void onReplaced(NodeId leader, long now) {
    note(replacedAt, leader, now);
  }

  private static void note(Map<NodeId, Long> times, NodeId server, long now) {
    if (times.size() > MAX_SERVERS) {
      times.clear();
    }
    times.put(server, now);
  }

  /** Returns whether this server has helped to replace a slow leader after this time. */
  boolean wasReplaced(NodeId leader, long since) {
    return replacedAt.getOrDefault(leader, NEVER) > since;
  }

  /** Returns whether another server has said after this time that it waits. */
  boolean mayWait(NodeId server, long since) {
    return waitingAt.getOrDefault(server, NEVER) > since;
  }

  void onGroupSlow(long now) {
    groupSlowAt = now;
  }

  /** Returns the last time at which a group of this server was slow although it had a leader. */
  long groupSlowAt() {
    return groupSlowAt;
  }
}
