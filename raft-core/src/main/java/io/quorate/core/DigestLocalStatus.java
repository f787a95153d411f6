// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.Effect;
import io.quorate.message.types.Ruling;
import io.quorate.model.ClusterConfiguration;

/**
 * The status of this server's own state: whether it counts as wrong, and whether a majority has
 * agreed with it since the start. Nothing of this is stored, because a restart may change the
 * state, which is then compared anew.
 */
final class DigestLocalStatus {
  private enum Phase {
    /** This process began the log together with the other voters. */
    FOUNDER,
    /** This process has restarted or joined, so it may run another release than the others. */
    RESTARTED,
    /** A majority has agreed with a state that this process has computed. */
    CONFIRMED
  }

  private final NodeState state;
  private Phase phase;
  private Ruling ruling = Ruling.NONE;

  /** Lowest index at which an agreement confirms this process, or -1 before the first ruling. */
  private long confirmsFrom = -1;

  /** Index of the last configuration that {@link #checkJoining} has seen. */
  private long configurationIndex = -1;

  /**
   * Term in which an operator wants this server to lead although it is marked as diverged, or 0.
   */
  private long chosenInTerm;

  DigestLocalStatus(NodeState state) {
    this.state = state;
    this.phase = state.log.lastIndex() > 0 ? Phase.RESTARTED : Phase.FOUNDER;
  }

  Ruling ruling() {
    return ruling;
  }

  boolean isMarkedDiverged() {
    return ruling.blames();
  }

  /**
   * Returns whether this state is marked as diverged, and no operator has chosen this server as
   * leader. The server then refuses requests, and no other server may get its state.
   */
  boolean isDivergedAndNotChosen() {
    return isMarkedDiverged()
        && !(state.role instanceof Role.Leader && state.currentTerm == chosenInTerm);
  }

  /** Returns whether this server has restarted or joined since a majority last agreed with it. */
  boolean hasRestarted() {
    return phase == Phase.RESTARTED;
  }

  /** Notices that an empty server has joined a cluster, or has replaced a lost disk. */
  void checkJoining() {
    if (phase == Phase.FOUNDER && configurationIndex != state.log.configurationIndex()) {
      configurationIndex = state.log.configurationIndex();
      ClusterConfiguration configuration = state.configuration();
      if (!configuration.isEmpty() && (!configuration.isVoter(state.self) || state.hasLostDisk())) {
        phase = Phase.RESTARTED;
      }
    }
  }

  /**
   * Accepts a ruling about a digest of this process, unless a later digest has one.
   *
   * @param end index that the leader's log has reached. An agreement in the middle of the replay
   *     proves nothing, because the command that this release applies differently may still come.
   */
  void onRuling(Ruling next, long end) {
    if (confirmsFrom < 0) {
      confirmsFrom = end;
    }
    if (next.digest().index() < ruling.digest().index()) {
      return;
    }
    if (next.blame() != ruling.blame()) {
      state.outbox.add(new Effect.DivergenceChanged(next.blame()));
    }
    ruling = next;
    if (!next.blames()) {
      chosenInTerm = 0;
      phase = next.digest().index() >= confirmsFrom ? Phase.CONFIRMED : phase;
    }
  }

  /**
   * Notes that an operator wants this server to lead a term, or none for 0. That excuses no later
   * divergence.
   */
  void onChosen(long term) {
    if (isMarkedDiverged()) {
      chosenInTerm = term;
    }
  }
}
