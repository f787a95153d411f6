// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.invariant;

import io.quorate.core.api.CoreStatus;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.util.HashMap;
import java.util.Map;

/**
 * A leader steps down if no quorum answers it for a few election timeouts, measured by its own
 * clock (dissertation §6.2). Otherwise its clients would wait in vain.
 */
public final class QuorumContact {
  /** Number of election timeouts after which a leader without a quorum must have stepped down. */
  private static final int MAX_TIMEOUTS = 3;

  /** Times of the answers that a leader has received in its term. */
  private static final class Contact {
    final long term;
    final long configurationIndex;
    final long since;
    final Map<NodeId, Long> answers = new HashMap<>();
    long observed;

    Contact(CoreStatus status, long since) {
      this.term = status.term();
      this.configurationIndex = status.configurationIndex();
      this.since = since;
      this.observed = since;
    }
  }

  private final long electionTimeout;
  private final Map<NodeId, Long> timeouts = new HashMap<>();
  private final Map<NodeId, Contact> leaders = new HashMap<>();

  /**
   * Creates a check.
   *
   * @param electionTimeout election timeout, in nanoseconds, of servers for which {@link #started}
   *     was not called
   */
  public QuorumContact(long electionTimeout) {
    this.electionTimeout = electionTimeout;
  }

  /** Sets the election timeout, in nanoseconds, of a server that starts. */
  public void started(NodeId server, long timeout) {
    timeouts.put(server, timeout);
  }

  /**
   * Records an answer of this term that has reached a leader.
   *
   * @param now time on the clock of the leader
   */
  public void received(NodeId leader, NodeId from, long term, long now) {
    Contact contact = leaders.get(leader);
    if (contact != null && contact.term == term) {
      contact.answers.put(from, now);
    }
  }

  /** Records that the answers of a follower may wait behind a large message on a slow link. */
  public void busyLink(NodeId leader, NodeId follower, long now) {
    Contact contact = leaders.get(leader);
    if (contact != null) {
      contact.answers.put(follower, now);
    }
  }

  /** Forgets a server whose process has ended. */
  public void died(NodeId server) {
    leaders.remove(server);
  }

  /**
   * Checks the status of a server that has handled all answers it received.
   *
   * @param now time on the clock of the server
   */
  public void observed(CoreStatus status, long now) {
    if (status.role() != RaftRole.LEADER || isQuiescent(status)) {
      leaders.remove(status.self());
      return;
    }
    long timeout = timeouts.getOrDefault(status.self(), electionTimeout);
    Contact contact = leaders.get(status.self());
    if (contact == null
        || contact.term != status.term()
        || contact.configurationIndex != status.configurationIndex()
        || now - contact.observed > timeout) {
      // New members need time to answer. After a pause of the leader, all members need time.
      leaders.put(status.self(), new Contact(status, now));
      return;
    }
    contact.observed = now;
    long limit = now - MAX_TIMEOUTS * timeout;
    if (contact.since < limit
        && !CommittedIsDurable.isQuorum(
            status.configuration(),
            node ->
                node.equals(status.self()) || contact.answers.getOrDefault(node, 0L) >= limit)) {
      throw new InvariantViolation(
          Property.LOST_QUORUM,
          status.self() + " leads term " + status.term() + ", but no quorum has answered for "
              + MAX_TIMEOUTS + " election timeouts");
    }
  }

  /**
   * Returns whether the leader sends no heartbeats because its group is idle. It then relies on the
   * heartbeats of the servers.
   */
  private static boolean isQuiescent(CoreStatus leader) {
    return leader.progress().stream().anyMatch(follower -> follower.heardAt() == Long.MAX_VALUE);
  }
}
