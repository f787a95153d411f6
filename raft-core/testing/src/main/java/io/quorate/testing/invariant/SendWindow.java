// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.message.types.AppendEntries;
import io.quorate.model.LogEntry;
import io.quorate.model.NodeId;
import java.util.HashMap;
import java.util.Map;

/**
 * A leader limits the messages and bytes that it sends to a follower without an answer
 * (dissertation §10.2.1). Only new entries count, not repeated ones.
 */
public final class SendWindow {
  private record Link(NodeId from, NodeId to) {}

  /** New entries sent since the last answer. */
  private static final class Unanswered {
    long term;
    long session;
    long highest;
    long appends;
    long bytes;
  }

  private final long maxAppends;
  private final long maxBytes;
  private final Map<Link, Unanswered> links = new HashMap<>();

  /**
   * Creates a check with these limits.
   *
   * @param maxBytes size of the unanswered entries, including those of a probe. The last message
   *     may exceed the limit.
   */
  public SendWindow(long maxAppends, long maxBytes) {
    this.maxAppends = maxAppends;
    this.maxBytes = maxBytes;
  }

  /** Checks a message that a leader sends. */
  public void sent(AppendEntries append) {
    Unanswered unanswered =
        links.computeIfAbsent(new Link(append.from(), append.to()), _ -> new Unanswered());
    // A member that is removed and added again gets a new session, and a new window.
    if (unanswered.term != append.term() || unanswered.session != append.session()) {
      unanswered.term = append.term();
      unanswered.session = append.session();
      clear(unanswered);
      unanswered.highest = 0;
    }
    long bytes = 0;
    for (LogEntry entry : append.entries()) {
      if (entry.index() > unanswered.highest) {
        unanswered.highest = entry.index();
        bytes += entry.weight();
      }
    }
    if (bytes > 0) {
      unanswered.appends++;
      unanswered.bytes += bytes;
      if (unanswered.appends > maxAppends || unanswered.bytes - bytes > maxBytes) {
        throw new InvariantViolation(
            Property.RESOURCES,
            append.from() + " has sent " + append.to() + " " + unanswered.appends + " appends with "
                + unanswered.bytes + " bytes without an answer");
      }
    }
  }

  /** Records that a leader has received an answer from a follower. */
  public void received(NodeId leader, NodeId follower) {
    Unanswered unanswered = links.get(new Link(leader, follower));
    if (unanswered != null) {
      clear(unanswered);
    }
  }

  private static void clear(Unanswered unanswered) {
    unanswered.appends = 0;
    unanswered.bytes = 0;
  }
}
