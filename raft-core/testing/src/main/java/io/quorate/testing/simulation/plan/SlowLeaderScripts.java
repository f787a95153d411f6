// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing.simulation.plan;

import io.quorate.model.NodeId;
import java.util.List;

/**
 * Scripts in which commands wait for a leader whose heartbeats still arrive. Its followers then
 * elect another one without a pre-vote, while the old leader may hold a lease.
 */
final class SlowLeaderScripts {
  /** Number of election timeouts after which a new cluster usually has a leader. */
  private static final int FIRST_START = 4;

  private final PlanDraft draft;
  private final long timeout;

  /** Time for which commands must wait until their server distrusts the leader. */
  private final long late;

  private SlowLeaderScripts(PlanDraft draft) {
    this.draft = draft;
    this.timeout = draft.timeout();
    Settings settings = draft.settings();
    this.late = lateMillis(settings.electionMillis(), settings.requestMillis()) * PlanDraft.MILLI;
  }

  private static long lateMillis(long electionMillis, long requestMillis) {
    return Math.max(2 * electionMillis, requestMillis / 2);
  }

  /**
   * Returns the time at the beginning of a run that has no other faults. Among them, few leaders
   * last long enough to be challenged.
   */
  static long reservedMillis(List<RunFeature> features, long electionMillis, long requestMillis) {
    return features.contains(RunFeature.SLOW_LEADER)
        ? (FIRST_START + 4) * electionMillis + lateMillis(electionMillis, requestMillis)
        : 0;
  }

  static void draw(PlanDraft draft) {
    SlowLeaderScripts scripts = new SlowLeaderScripts(draft);
    scripts.episode(FIRST_START * draft.timeout());
    draft.repeat(draft.times(0.5, 1), () -> scripts.episode(draft.anyTime()));
    if (draft.settings().has(RunFeature.REVERSALS) && draft.settings().seed() % 2 == 1) {
      scripts.recoverDuringChallenge((FIRST_START + 1) * draft.timeout() + scripts.late);
    }
  }

  private void episode(long start) {
    long end = start + late + 6 * timeout;
    draft.burst(start - 2 * timeout, draft.times(0.5, 30), timeout, Action.LEADER);
    slowDown(start, end);
    call(start, end);
    changeMembers(start, end);
    disturbElection(start + late);
    draft.repairAll(end);
  }

  private NodeId anyFirstVoter() {
    return Settings.server(1 + draft.random().nextInt(draft.settings().voters()));
  }

  /** Degrades the links from the leader, or those to it. */
  private void slowDown(long start, long end) {
    boolean isOutgoing = draft.chance(0.6);
    boolean loses = draft.chance(0.7);
    NodeId leader = loses ? Action.LEADER : anyFirstVoter();
    if (!loses) {
      draft.at(start - timeout / 2, new Action.Transfer(leader));
    }
    for (NodeId other : draft.servers()) {
      NodeId from = isOutgoing ? leader : other;
      NodeId to = isOutgoing ? other : leader;
      if (loses) {
        draft.at(start, new Action.LoseLarge(from, to, Action.LoseLarge.BELOW_ANY_COMMAND));
      } else {
        // The delay grows in small steps, so that no election timer or quorum check sees a gap.
        for (long delay = timeout / 2; start + delay < end - 3 * timeout; delay += timeout / 2) {
          draft.at(start + delay, new Action.SlowLink(from, to, delay));
        }
      }
    }
    if (draft.chance(0.3)) {
      draft.at(start, new Action.Weather(0.02, 0.1, 0.1, timeout / 20));
    }
  }

  /** Adds requests on all servers, or on only one, for which a third voter may offer to lead. */
  private void call(long start, long end) {
    List<NodeId> callers = draft.chance(0.2) ? List.of(anyFirstVoter()) : draft.servers();
    int group = draft.random().nextInt(draft.settings().groups() + 1);
    for (long time = start; time < end; time += timeout) {
      for (NodeId caller : callers) {
        draft.burst(time, 1, timeout, caller);
        if (group > 0) {
          draft.at(time, new Action.ProposeToGroup(group, caller, draft.anySeed()));
        }
      }
      draft.at(time, new Action.Read(Action.LEADER, Freshness.LEASE, draft.anySeed()));
    }
  }

  /** May begin a change so shortly before the fault that only its first entry arrives. */
  private void changeMembers(long start, long end) {
    if (draft.chance(0.5)) {
      NodeId member = anyFirstVoter();
      long time = draft.chance(0.7) ? start - draft.shortDelay() : start + draft.someDelay();
      draft.at(time, draft.change().demoted(member).joint().build());
      draft.at(end + timeout, draft.change().promoted(member).build());
    }
  }

  /** Mostly hides the election from the old leader, so that only time can end its lease. */
  private void disturbElection(long from) {
    if (draft.chance(0.7)) {
      draft.atMoment(from, Moment.CAMPAIGNS, 0, new Action.Partition(List.of(Action.LEADER)));
      draft.atMoment(from, Moment.CAMPAIGNS, 2 * timeout, new Action.Mend());
    }
    if (draft.chance(0.2)) {
      long delay = draft.shortDelay();
      draft.atMoment(
          from, Moment.CAMPAIGNS, delay, new Action.Crash(anyFirstVoter(), draft.keep()));
      draft.atMoment(from, Moment.CAMPAIGNS, delay + 1, new Action.RestartAll());
    }
  }

  /** While its support travels, a challenger trusts the leader again or loses its vote. */
  private void recoverDuringChallenge(long from) {
    draft.atMoment(from, Moment.CHALLENGES, 0, new Action.Mend());
    for (NodeId voter : draft.settings().firstVoters()) {
      draft.atMoment(
          from, Moment.CHALLENGES, 1, new Action.SlowLink(voter, Action.IT, timeout * 9 / 20));
    }
    draft.atMoment(from, Moment.CHALLENGES, 2, new Action.SlowLink(Action.LEADER, Action.IT, 1));
    if (draft.chance(0.5)) {
      draft.atMoment(
          from, Moment.CHALLENGES, 2, draft.change().demoted(Action.IT).build());
    }
  }
}
