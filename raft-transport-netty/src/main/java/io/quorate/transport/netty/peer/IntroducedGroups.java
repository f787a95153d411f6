// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.model.GroupId;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.FrameEncoder.Payload;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.handshake.CallingEnd;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.proto.GroupIntroduction;

/**
 * The groups that this server has introduced on a connection that it has opened.
 * {@link AcceptedGroups} is the other end. Confined to the event loop.
 *
 * <p>On a connection without a proof, this server never tells a secret. It carries no messages of a
 * group that has a secret, unless the group was introduced before.
 */
final class IntroducedGroups {
  private final Connection connection;
  private final CallingEnd.Node caller;
  private final PerGroup<GroupView> introduced;
  private boolean willClose;

  IntroducedGroups(Connection connection, CallingEnd.Node caller) {
    this.connection = connection;
    this.caller = caller;
    this.introduced = new PerGroup<>(caller.local().clusters());
    if (!caller.own().hasSecret()) {
      introduced.put(caller.own().group(), caller.own());
    }
  }

  /**
   * Introduces a group if its view has changed since the last introduction. Returns whether
   * messages of the group may be sent.
   */
  boolean introduce(GroupId group) {
    if (group.equals(GroupId.OF_SERVER)) {
      return true;
    }
    GroupView view = caller.local().clusters().view(group);
    if (view == null) {
      return false;
    }
    GroupView last = introduced.get(group);
    if (view.equals(last)) {
      return true;
    }
    if (!caller.own().hasSecret()) {
      if (last != null) {
        return true;
      }
      if (view.hasSecret()) {
        return false;
      }
    }
    connection.write(FrameType.GROUP, view.groupIntroductionTo(caller.target()), Payload.NONE);
    introduced.put(group, view);
    return true;
  }

  /**
   * Answers the other server's question about a group; see {@link SeedProbes}. The group is also
   * introduced again before its next message, because the other server may not have it yet.
   *
   * <p>The connection proves the secret of only one group, so only a member learns that of another.
   * Any other server gets no answer, because a denial would let a removed seed form a second
   * cluster. For the same reason, there is no answer about a stored group that does not run. The
   * seed repeats its question.
   */
  void onAsked(GroupId group) {
    introduced.remove(group);
    LocalEnd.GroupState state = caller.local().stateOf(group);
    GroupView view = state.view();
    boolean isWithheld =
        view != null && view.hasSecret() && !view.view().configuration().isMember(caller.target());
    if (caller.own().hasSecret() && !isWithheld && !state.isStopped()) {
      // An introduction without a disk tells AcceptedGroups that this server lacks the group.
      connection.writeAndFlush(
          FrameType.GROUP,
          view == null
              ? GroupIntroduction.newBuilder().setGroup(group.value()).build()
              : view.groupIntroductionTo(caller.target()));
    }
  }

  /**
   * Returns whether a group has a secret that this connection cannot tell. The connection then
   * closes after a while, so that the next one can have a proof.
   */
  boolean awaitsProof(GroupId group) {
    if (caller.own().hasSecret() || introduced.get(group) != null) {
      return false;
    }
    GroupView view = caller.local().clusters().view(group);
    boolean awaits = view != null && view.hasSecret();
    if (awaits && !willClose) {
      willClose = true;
      connection.closeAfter(
          caller.local().settings().proofTimeout(), "a group needs a connection with a proof");
    }
    return awaits;
  }
}
