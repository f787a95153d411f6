// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.OngoingMembershipChange.Stage;
import io.quorate.core.Reconfiguration.Impossible;
import io.quorate.core.Role.Leader;
import io.quorate.core.api.ChangeOutcome;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.api.Effect;
import io.quorate.core.progress.CatchUp;
import io.quorate.core.progress.Progress;
import io.quorate.core.quorum.Quorum;
import io.quorate.message.types.TimeoutNow;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Member;
import io.quorate.model.MembershipChange;
import io.quorate.model.MembershipChange.Form;
import io.quorate.model.MembershipChange.Kind;
import io.quorate.model.NodeId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Membership changes (dissertation §4): one voter at a time, or several through a joint
 * configuration. A configuration takes effect as soon as it is in the log, and one change is under
 * way at a time. New voters first receive the log as learners, and {@link MembershipChangeCheck}
 * asks the members before the voters change.
 */
record Membership(NodeState state, LeaderLog leaderLog, MemberDetails details) {
  /** Number of election timeouts without progress after which the leader gives up a learner. */
  private static final int MAX_IDLE_TIMEOUTS = 10;

  /** Number of election timeouts for which the leader waits until members support a version. */
  private static final int TIMEOUTS_FOR_VERSIONS = 2;

  void onChange(ChangeRequest request) {
    if (!(state.role instanceof Leader leader)) {
      end(request, new ChangeOutcome.NotLeader());
      return;
    }
    if (!leaderLog.mayAppend()) {
      leader.earlyChanges.add(request);
      return;
    }
    boolean numbered =
        state.configuration().cluster().equals(state.committedConfiguration().cluster());
    if (!state.hasCommittedInTerm() || !numbered) {
      // Before its first commit, a leader cannot be sure that it knows the newest configuration.
      // Two leaders could then each change their own one, with majorities that do not overlap
      // (Ongaro 2015).
      leader.earlyChanges.add(request);
      return;
    }
    if (leader.change == null && !isSettled()) {
      // This leader is completing the change of an earlier one, or correcting details of members.
      leader.earlyChanges.add(request);
      return;
    }
    MembershipChange change = request.change();
    try {
      OngoingMembershipChange pending = leader.change;
      if (pending != null && pending.isCancelledBy(change)) {
        cancel(leader, pending, request);
        return;
      }
      requireNothingPending(leader, change);
      if (change.procedure().form() == Form.LEAVE) {
        start(
            leader,
            new OngoingMembershipChange(request),
            Reconfiguration.leave(state.configuration()));
      } else {
        begin(leader, request);
      }
    } catch (Impossible e) {
      end(request, new ChangeOutcome.Refused(e.reason()));
    }
  }

  /** Returns whether the configuration is committed and stays until the next change. */
  private boolean isSettled() {
    return state.isConfigurationCommitted()
        && OngoingMembershipChange.isFinal(state.configuration());
  }

  private void requireNothingPending(Leader leader, MembershipChange change) throws Impossible {
    if (leader.change != null) {
      throw new Impossible("another change is under way: " + leader.change.describe());
    }
    boolean joint = state.configuration().isJoint();
    if (joint != (change.procedure().form() == Form.LEAVE)) {
      throw new Impossible(
          joint
              ? "the joint configuration has to be left first: " + state.configuration()
              : "there is no joint configuration to leave");
    }
    requireExpected(change);
  }

  private void requireExpected(MembershipChange change) throws Impossible {
    ClusterConfiguration expected = change.procedure().expected();
    if (expected != null && !expected.hasSameMembers(state.configuration())) {
      throw new Impossible("the change was made for the configuration ["
          + expected
          + "], but the current one, at index "
          + state.log.configurationIndex()
          + ", is ["
          + state.configuration()
          + "]");
    }
  }

  /**
   * Replaces a change by the removal of its new voters. Its caller learns that before the commit,
   * because it would otherwise repeat the change if this leader failed.
   */
  private void cancel(Leader leader, OngoingMembershipChange pending, ChangeRequest removal)
      throws Impossible {
    if (!state.isConfigurationCommitted()) {
      leader.earlyChanges.add(removal);
      return;
    }
    requireExpected(removal.change());
    List<NodeId> gone = new ArrayList<>(removal.change().nodes(Kind.REMOVE));
    end(
        pending.request,
        new ChangeOutcome.GivenUp("the change was cancelled by the removal of " + gone));
    gone.addAll(pending.added);
    leader.change = new OngoingMembershipChange(removal);
    leaderLog.append(leader, Reconfiguration.withoutLearners(state.configuration(), gone));
  }

  private void begin(Leader leader, ChangeRequest request) throws Impossible {
    MembershipChange change = request.change();
    ClusterConfiguration now = state.configuration();
    if (lacksVersions(now, change)) {
      // Members announce their versions soon after they have started and found a leader.
      OngoingMembershipChange waiting = new OngoingMembershipChange(request);
      waiting.stage = Stage.CATCHING_UP;
      waiting.announceUntil = state.now + TIMEOUTS_FOR_VERSIONS * state.options.electionTimeout();
      leader.change = waiting;
      tell(waiting, "waiting until all members support version " + change.version());
      return;
    }
    ClusterConfiguration target = target(leader, now, request);
    ClusterConfiguration first = firstStep(leader, change, now, target);
    if (target.equals(now)) {
      end(request, new ChangeOutcome.Done(now));
      return;
    }
    OngoingMembershipChange ongoing = new OngoingMembershipChange(request);
    List<NodeId> newVoters =
        target.voters().stream().filter(node -> !now.isVoter(node)).toList();
    // A voter whose disk nobody knows could return with an empty disk unnoticed.
    boolean known = newVoters.stream()
        .map(node -> target.member(node).diskId())
        .allMatch(disk -> disk != 0 && disk != Member.RETURNING);
    boolean catchesUp = change.procedure().catchesUp();
    boolean supported = newVoters.stream().allMatch(node -> supportsVersion(target, node));
    if (newVoters.isEmpty() || (known && supported && !catchesUp)) {
      start(leader, ongoing, first);
      return;
    }
    ongoing.stage = Stage.CATCHING_UP;
    ongoing.added = newVoters.stream().filter(node -> !now.isMember(node)).toList();
    leader.change = ongoing;
    if (!ongoing.added.isEmpty()) {
      leaderLog.append(leader, Reconfiguration.target(now, asLearners(change, ongoing.added)));
    }
    long last = state.log.lastIndex();
    ongoing.catchingUp =
        newVoters.stream().map(node -> new CatchUp(node, last, state.now)).toList();
    for (NodeId node : newVoters) {
      Progress follower = leader.follower(node);
      if (follower != null) {
        follower.startCatchingUp(state.now);
      }
    }
    tell(ongoing, (catchesUp ? "sending the log to " : "waiting for an answer from ") + newVoters);
  }

  /** Starts a change for which no server has to catch up. */
  private void start(Leader leader, OngoingMembershipChange change, ClusterConfiguration next) {
    leader.change = change;
    if (MembershipChangeCheck.isNeeded(change.request, state.configuration(), next)) {
      change.stage = Stage.CATCHING_UP;
    } else {
      leaderLog.append(leader, next);
    }
  }

  /**
   * Returns whether a change only raises the version, and some members have not announced that they
   * support it.
   */
  private static boolean lacksVersions(ClusterConfiguration now, MembershipChange change) {
    return change.steps().isEmpty()
        && change.version() > now.version()
        && now.members().stream().anyMatch(node -> now.member(node).version() < change.version());
  }

  /** Returns whether a new voter has announced that it supports the version of the commands. */
  static boolean supportsVersion(ClusterConfiguration configuration, NodeId node) {
    int version = configuration.version();
    return version == 1 || configuration.member(node).version() >= version;
  }

  private static ClusterConfiguration target(
      Leader leader, ClusterConfiguration now, ChangeRequest request) throws Impossible {
    requireVoterWithState(leader, now, request.change());
    return Reconfiguration.withDiskIds(
        Reconfiguration.target(now, request.change()), request.knownDisks());
  }

  /**
   * Refuses a change after which only witnesses would vote. This includes witnesses that have
   * announced themselves, but that the configuration does not mark yet.
   */
  private static void requireVoterWithState(
      Leader leader, ClusterConfiguration now, MembershipChange change) throws Impossible {
    Reconfiguration.target(leader.withWitnesses(now), change);
  }

  /** Returns the first configuration on the way to the target. */
  private static ClusterConfiguration firstStep(
      Leader leader, MembershipChange change, ClusterConfiguration now, ClusterConfiguration target)
      throws Impossible {
    ClusterConfiguration first = Reconfiguration.enter(now, target, change.procedure());
    requireDisks(leader, change, List.of(first, target));
    return first;
  }

  /**
   * Refuses a configuration that needs a server which has lost its disk. Such a server does not
   * count, so the configuration would never be committed, and nobody could be elected in it.
   */
  private static void requireDisks(
      Leader leader, MembershipChange change, List<ClusterConfiguration> steps) throws Impossible {
    List<NodeId> lost = leader.followers.stream()
        .filter(follower -> follower.disk.isLost())
        .map(follower -> follower.id)
        .toList();
    boolean enough =
        steps.stream().allMatch(step -> Quorum.isReached(step, node -> !lost.contains(node)));
    if (!enough
        || change.nodes(Kind.ADD_VOTER).stream().anyMatch(lost::contains)
        || change.nodes(Kind.PROMOTE).stream().anyMatch(lost::contains)) {
      throw new Impossible(lost + " have lost their disks and do not count:"
          + " remove them first, one at a time, and then add them again");
    }
  }

  private static MembershipChange asLearners(MembershipChange change, List<NodeId> nodes) {
    MembershipChange learners = MembershipChange.NONE;
    for (NodeId node : nodes) {
      String address = change.addresses().get(node);
      learners = address == null ? learners.addLearner(node) : learners.addLearner(node, address);
    }
    return learners;
  }

  /** Takes the next step of a change once the last one is committed. */
  void flush(Leader leader) {
    if (!state.isConfigurationCommitted() || !state.hasCommittedInTerm()) {
      return;
    }
    ClusterConfiguration configuration = state.configuration();
    if (!OngoingMembershipChange.isFinal(configuration)) {
      // Until both majorities have committed the joint configuration, the old majority alone could
      // still elect a leader that does not know the change (§4.3).
      leaderLog.append(leader, Reconfiguration.leave(configuration));
      return;
    }
    if (details.lacksNumber() && !configuration.isJoint()) {
      // Append the number at once. Otherwise a server could stop without it, and later bring its
      // old entries into a new cluster with the same server names.
      leaderLog.append(leader, details.withDiskIds(leader, state.configuration()));
      return;
    }
    if (!leader.earlyChanges.isEmpty()) {
      List<ChangeRequest> early = List.copyOf(leader.earlyChanges);
      leader.earlyChanges.clear();
      early.forEach(this::onChange);
    }
    OngoingMembershipChange change = leader.change;
    if (change == null) {
      details.raiseVersion(leader);
      return;
    }
    if (!state.isConfigurationCommitted()) {
      return;
    }
    switch (change.stage) {
      case CATCHING_UP -> catchUp(leader, change);
      case APPENDED -> finish(leader, change, new ChangeOutcome.Done(configuration));
      case GIVING_UP ->
        finish(leader, change, new ChangeOutcome.GivenUp(String.valueOf(change.failure)));
    }
  }

  private void finish(Leader leader, OngoingMembershipChange change, ChangeOutcome outcome) {
    leader.change = null;
    end(change.request, outcome);
  }

  private void catchUp(Leader leader, OngoingMembershipChange change) {
    if (lacksVersions(state.configuration(), change.request.change())
        && state.now - change.announceUntil < 0) {
      return;
    }
    boolean catchesUp = change.request.change().procedure().catchesUp();
    boolean all = true;
    for (CatchUp catchUp : change.catchingUp) {
      Progress follower = leader.reliable(catchUp.learner);
      if (follower == null) {
        giveUp(leader, change, catchUp.learner + " has lost its disk since it was added");
        return;
      }
      ClusterConfiguration now = state.configuration();
      boolean supported = supportsVersion(now, catchUp.learner);
      int version = now.member(catchUp.learner).version();
      if (!supported && version > 0) {
        giveUp(
            leader,
            change,
            catchUp.learner + " supports only version " + version
                + " of the commands, but the cluster uses version " + now.version()
                + ": install a later release on it");
        return;
      }
      all &= supported;
      long match = follower.matchIndex();
      if (catchUp.onMatch(
          match, state.log.lastIndex(), state.now, state.options.electionTimeout())) {
        tell(change, catchUp.describe(match));
      }
      all &= catchesUp ? catchUp.isDone() : follower.disk.id() != 0;
    }
    if (all) {
      promote(leader, change);
    }
  }

  private void promote(Leader leader, OngoingMembershipChange change) {
    try {
      ClusterConfiguration next = next(leader, change.request);
      if (MembershipChangeCheck.isNeeded(change.request, state.configuration(), next)) {
        if (change.memberProbe == null) {
          change.memberProbe = MembershipChangeCheck.ask(state, leader);
        }
        if (!new MembershipChangeCheck(state, change.memberProbe).allows(next)) {
          return;
        }
      }
      change.stage = Stage.APPENDED;
      leaderLog.append(leader, next);
    } catch (Impossible e) {
      giveUp(leader, change, e.reason());
    }
  }

  /** Returns the configuration with which a change takes effect. */
  private ClusterConfiguration next(Leader leader, ChangeRequest request) throws Impossible {
    if (request.change().procedure().form() == Form.LEAVE) {
      return Reconfiguration.leave(state.configuration());
    }
    // The configuration has changed since the request, but only by this change itself.
    ClusterConfiguration now = details.withDiskIds(leader, state.configuration());
    ClusterConfiguration target = details.withDiskIds(leader, target(leader, now, request));
    return firstStep(leader, request.change(), now, target);
  }

  /** Gives up a change whose learners have made no progress for too long. */
  void onTime(Leader leader) {
    OngoingMembershipChange change = leader.change;
    if (change == null) {
      details.learnDiskIds(leader);
    } else if (change.stage == Stage.CATCHING_UP
        && state.isConfigurationCommitted()
        && leaderLog.mayAppend()) {
      String failure = failure(leader, change);
      if (failure != null) {
        giveUp(leader, change, failure);
      }
    }
  }

  private @Nullable String failure(Leader leader, OngoingMembershipChange change) {
    long maxIdleNanos = MAX_IDLE_TIMEOUTS * state.options.electionTimeout();
    for (CatchUp catchUp : change.catchingUp) {
      Progress follower = leader.follower(catchUp.learner);
      long match = follower == null ? 0 : follower.matchIndex();
      if (catchUp.isTooSlow()) {
        return catchUp.learner + " does not keep up with the log: " + catchUp.describe(match);
      }
      boolean isReady = catchUp.isDone() && supportsVersion(state.configuration(), catchUp.learner);
      if (!isReady && follower != null && state.now - follower.progressAt() >= maxIdleNanos) {
        if (catchUp.isDone()) {
          return catchUp.learner + " has not announced that it supports version "
              + state.configuration().version() + " of the commands: install a later release on it";
        }
        String address = state.configuration().member(catchUp.learner).address();
        return catchUp.learner
            + (address.isEmpty() ? "" : " at " + address)
            + (match == 0 ? " has not answered for " : " has made no progress for ")
            + maxIdleNanos / 1_000_000
            + " ms: "
            + catchUp.describe(match)
            + (match == 0
                ? ". Check that it runs, and that one of its seeds is still a member"
                : "");
      }
    }
    return null;
  }

  private void giveUp(Leader leader, OngoingMembershipChange change, String why) {
    change.failure = why;
    change.stage = Stage.GIVING_UP;
    if (!change.added.isEmpty()) {
      leaderLog.append(
          leader, Reconfiguration.withoutLearners(state.configuration(), change.added));
    }
  }

  /**
   * Stops sending to removed members, once their removal is committed and they have heard of it. If
   * this leader was removed, it hands over and steps down (§4.2.2).
   */
  void afterSending(Leader leader) {
    if (!state.isConfigurationCommitted()) {
      return;
    }
    leader.removeLeaving(state);
    leader.forgetSenders(state.log.base().index());
    ClusterConfiguration configuration = state.configuration();
    if (!state.isVoter() && state.hasCommittedInTerm()) {
      NodeId successor = LeadershipTransfer.best(state, leader);
      if (successor != null) {
        state.send(new TimeoutNow(state.logId, state.self, successor, state.currentTerm));
      }
      state.stepDown("it is not a voter any more: " + configuration);
      state.removedAt = state.removalOf(state.self);
    }
  }

  private void tell(OngoingMembershipChange change, String what) {
    state.outbox.add(new Effect.ChangeProgressed(change.request, what));
  }

  private void end(ChangeRequest request, ChangeOutcome outcome) {
    state.outbox.add(new Effect.ChangeEnded(request, outcome));
  }
}
