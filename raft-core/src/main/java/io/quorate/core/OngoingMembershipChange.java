// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.ChangeProgress;
import io.quorate.core.api.ChangeProgress.NewVoter;
import io.quorate.core.api.ChangeRequest;
import io.quorate.core.progress.CatchUp;
import io.quorate.core.progress.Progress;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.MembershipChange;
import io.quorate.model.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A membership change that the leader is carrying out. */
final class OngoingMembershipChange {
  /** The steps of a change. */
  enum Stage {
    /** The new voters receive the log, or members announce their versions or answer the check. */
    CATCHING_UP,
    /** The log contains the configuration of the change. */
    APPENDED,
    /** The learners that this change had added are being removed. */
    GIVING_UP
  }

  final ChangeRequest request;
  Stage stage = Stage.APPENDED;

  /** New voters, which have to catch up first. */
  List<CatchUp> catchingUp = List.of();

  /** The question to the members, or null before the check of the change has begun. */
  @Nullable
  MemberProbe memberProbe;

  /** Time until which members can announce that they support the version of this change. */
  long announceUntil;

  /** Servers that this change has added as learners, so that they can catch up. */
  List<NodeId> added = List.of();

  /** Reason for which the leader gives up the change, or null. */
  @Nullable
  String failure;

  OngoingMembershipChange(ChangeRequest request) {
    this.request = request;
  }

  /** Returns the servers that are still learners, and that this change will give a vote. */
  private List<NodeId> newVoters() {
    return stage == Stage.CATCHING_UP
        ? catchingUp.stream().map(each -> each.learner).toList()
        : List.of();
  }

  /** Returns whether another change removes new voters of this one, and does nothing else. */
  boolean isCancelledBy(MembershipChange other) {
    MembershipChange removal = MembershipChange.NONE;
    for (NodeId node : other.nodes(MembershipChange.Kind.REMOVE)) {
      removal = newVoters().contains(node) ? removal.remove(node) : removal;
    }
    return !removal.steps().isEmpty()
        && other.equals(new MembershipChange(
            removal.steps(), removal.addresses(), removal.priorities(), other.procedure(), 0));
  }

  /** Returns this change and the way to end it, for the refusal of another one. */
  String describe() {
    List<NodeId> waiting = newVoters();
    return request.change()
        + (waiting.isEmpty()
            ? ". It cannot be cancelled, so wait for its end"
            : ". Wait for its end, or remove " + waiting.get(0) + " to cancel it");
  }

  ChangeProgress progress(List<Progress> followers, long term, long lastIndex) {
    List<NodeId> waiting = newVoters();
    List<NewVoter> voters = followers.stream()
        .filter(follower -> waiting.contains(follower.id))
        .map(follower -> new NewVoter(
            follower.id,
            follower.matchIndex(),
            follower.snapshot.receivedBytes(),
            follower.snapshot.bytes()))
        .toList();
    return new ChangeProgress(request.change(), term, lastIndex, voters);
  }

  /** Returns whether a configuration remains until the next change. */
  static boolean isFinal(ClusterConfiguration configuration) {
    return !configuration.isJoint() || !configuration.autoLeave();
  }
}
