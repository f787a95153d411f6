// SPDX-License-Identifier: Apache-2.0
package io.quorate.core;

import io.quorate.core.api.ChangeRequest;
import io.quorate.core.progress.CatchUp;
import io.quorate.model.ClusterConfiguration;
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

  /** Returns whether a configuration remains until the next change. */
  static boolean isFinal(ClusterConfiguration configuration) {
    return !configuration.isJoint() || !configuration.autoLeave();
  }
}
