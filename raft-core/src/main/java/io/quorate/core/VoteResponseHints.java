// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.Role.Follower;
import io.quorate.core.Role.PreCandidate;
import io.quorate.message.types.CoreMessage.Call;
import io.quorate.model.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;

/**
 * What the answers to requests for votes tell a server besides the votes: which voters run, which
 * have lost their disks, and whether the cluster has removed this server.
 */
final class VoteResponseHints {
  /**
   * An answer to a request for votes.
   *
   * @param diskId id of the disk that the voter used
   */
  private record Answer(long at, long diskId) {}

  /** Number of timeouts after which questions get that much rarer, because each wakes a leader. */
  private static final int PROMPT_QUESTIONS = 8;

  private final NodeState state;

  /**
   * Index of the newest committed configuration without this server, by the server that reported
   * it.
   */
  private final Map<NodeId, Long> removals = new TreeMap<>();

  /** The last answers of the other voters to requests for votes. */
  private final Map<NodeId, Answer> answers = new TreeMap<>();

  VoteResponseHints(NodeState state) {
    this.state = state;
  }

  void note(NodeId voter, long diskId) {
    answers.put(voter, new Answer(state.now, diskId));
  }

  /** Returns the voters that have lost their disks, as far as this candidate knows. */
  List<NodeId> lostDisks() {
    return votersWhose((voter, answer) -> !state.configuration().acceptsDisk(voter, answer.diskId));
  }

  /** Returns the other voters that have answered a request for votes in the last few timeouts. */
  List<NodeId> answering() {
    return votersWhose(
        (voter, answer) -> state.now - answer.at < 4 * state.options.electionTimeout());
  }

  private List<NodeId> votersWhose(BiPredicate<NodeId, Answer> answerMatches) {
    List<NodeId> others = state.otherVoters();
    return answers.entrySet().stream()
        .filter(answer -> others.contains(answer.getKey()))
        .filter(answer -> answerMatches.test(answer.getKey(), answer.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /**
   * Asks the voters and the last leader whether this server was removed, if its log leaves that
   * open. Silence alone proves nothing, because the link or the leader may have failed in a
   * catch-up.
   */
  void askAboutRemoval() {
    if (!state.isMissing() || state.isRemoved()) {
      return;
    }
    if (!state.options.electionTimers()) {
      state.timer.restart();
    }
    if (state.timer.timeouts() > PROMPT_QUESTIONS
        && state.timer.timeouts() % PROMPT_QUESTIONS != 0) {
      return;
    }
    Set<NodeId> asked = new TreeSet<>(state.otherVoters());
    NodeId leader = state.admission.leader();
    if (leader != null) {
      asked.add(leader);
    }
    // The current term may come from a lost election of this server, and would depose the leader.
    long term = state.log.last().term();
    asked.forEach(other -> state.send(new Call(state.logId, state.self, other, term)));
  }

  /**
   * Notes that this server was removed while it could not be reached (M20). A majority of the other
   * voters must report that, because a single one may belong to another cluster by now. If the
   * cluster adds this server again, the server accepts its leader as usual.
   */
  void noteRemoval(NodeId from, long removedAt) {
    if (removedAt > 0) {
      removals.put(from, removedAt);
    } else {
      removals.remove(from);
    }
    List<NodeId> others = state.otherVoters();
    long admitted = state.isMissing() ? state.admission.index() : 0;
    long own = Math.max(Math.max(1, admitted), state.log.configurationIndex());
    long agree =
        others.stream().filter(voter -> removals.getOrDefault(voter, 0L) >= own).count();
    if (removedAt >= own && isSilentLeader(from)) {
      state.removedAt = removedAt;
      state.become(new Follower(null));
    } else if (agree > others.size() / 2) {
      state.removedAt = removedAt;
      if (state.role instanceof PreCandidate) {
        state.become(new Follower(null));
      }
    }
  }

  /**
   * Returns whether a server is the leader, whose news of this server's removal then suffices. A
   * server without election timers asks for no pre-votes, and so learns it in no other way. The
   * news is outdated if the leader still sends heartbeats.
   */
  private boolean isSilentLeader(NodeId server) {
    NodeId leader = state.isMissing() ? state.admission.leader() : state.role.leader();
    return server.equals(leader)
        && !state.contact.isHeardWithin(state.options.electionTimeout(), state.now);
  }
}
