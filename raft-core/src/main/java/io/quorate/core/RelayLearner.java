// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.message.types.CopiedEntries;
import io.quorate.message.types.CopyEntries;
import io.quorate.model.EntryId;
import io.quorate.model.LogId;
import io.quorate.model.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * Lets a learner get committed entries from a member other than the leader. The leader still sends
 * heartbeats, which tell the learner what it may apply. It sends the entries itself as soon as the
 * learner no longer says that somebody else does.
 *
 * <p>The source is a local setting, because the learner notices its loss first. One batch is in
 * flight at a time, which limits throughput, and an entry is applied about one round trip to the
 * leader after it arrives. After a long outage, a snapshot crosses the WAN link once for each
 * learner. A source may itself use a relay. It does not act as a leader, because only one server
 * may send appends in a term. Nor does it decide what the learner applies, or a client could see a
 * success for a command that counts as failed.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
final class RelayLearner {
  private final NodeState state;

  /** Last entry that the source has sent. */
  private EntryId relayed = EntryId.NONE;

  /** Log that contains this entry. */
  private LogId log;

  private long askedAt;
  private long heardAt;

  RelayLearner(NodeState state) {
    this.state = state;
    this.log = state.logId;
    this.askedAt = state.now - state.options.heartbeatInterval();
    this.heardAt = state.now;
  }

  /** Returns whether the source sends the entries, so that the leader need not do that. */
  boolean isUnderWay() {
    return source() != null && state.now - heardAt < state.options.electionTimeout();
  }

  /** Returns the member that relays the entries, or null if the leader sends the entries. */
  private @Nullable NodeId source() {
    NodeId source = state.options.relayFrom();
    return source == null
            || source.equals(state.role.leader())
            || state.diskFull
            || !state.configuration().isMember(source)
            || state.isVoter()
        ? null
        : source;
  }

  /**
   * Returns the index up to which the log is known to be that of the leader, because every leader
   * has all committed entries.
   */
  long verified() {
    return log.equals(state.logId) && state.log.holds(relayed) ? relayed.index() : 0;
  }

  /** Returns the last entry that is known to be committed. */
  private EntryId known() {
    long commit = state.commitIndex;
    return verified() > commit ? relayed : new EntryId(commit, state.log.termAt(commit));
  }

  /** Asks the source regularly, because messages can be lost. Called when the leader is heard. */
  void onLeader() {
    if (state.now - askedAt >= state.options.heartbeatInterval()) {
      ask();
    }
  }

  private void ask() {
    NodeId source = source();
    if (source != null) {
      askedAt = state.now;
      state.send(new CopyEntries(state.logId, state.self, source, state.currentTerm, known()));
    }
  }

  /** Returns whether these entries come from the source and continue what this server has. */
  boolean accepts(CopiedEntries answer) {
    if (!answer.from().equals(source())) {
      return false;
    }
    heardAt = state.now;
    return !answer.entries().isEmpty() && answer.previous().index() <= known().index();
  }

  /** Notes that the log contains these entries, and asks for the next ones. */
  void onRelayed(CopiedEntries answer) {
    EntryId last = answer.entries().getLast().id();
    if (last.index() > verified()) {
      relayed = last;
      log = state.logId;
      ask();
    }
  }
}
