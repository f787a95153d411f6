// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.message.types.SeedReport;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.Fork;
import io.quorate.model.GroupId;
import io.quorate.model.LogId;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.handshake.HandshakeAcceptor.CallingNode;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.handshake.SeedCallers;
import io.quorate.transport.netty.proto.AskGroup;
import io.quorate.transport.netty.proto.Lane;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * The questions to a peer that has connected to this server, about the groups in which this server
 * is a seed without data. They keep a seed that has lost its disk from forming a second cluster.
 * Confined to the event loop.
 *
 * <p>Suppose that A was the only seed of groups 1 and 2, both have moved on to further members, and
 * A restarts with an empty disk. To A, both groups look new. The member D calls, and its handshake
 * shows that group 1 has a cluster. But handshakes end as soon as one group knows its cluster
 * secret, and D need not send any message of group 2. A would form group 2 again, with an empty
 * log. So A asks D about each such group, and <em>holds</em> the group meanwhile:
 * {@link SeedCallers#hold} keeps it from forming a cluster for three seconds.
 *
 * <pre>
 *   from        to          when
 *   (none)      asked       {@link #ask}, if the peer is no seed of the group
 *   asked       held        two checks pass without an answer
 *   held        held        every ten checks, which renew the hold and repeat the question
 *   either      (none)      {@link #onNoCluster}: the peer has no cluster, so the group may form one
 *   either      (none)      the group is no empty seed any more, as after a member's answer
 * </pre>
 *
 * <p>A group is in {@link #unanswered} while it is asked or held. If this server is not in the
 * group's configuration, or the peer has stored the group and does not run it, no answer comes and
 * the group stays held.
 *
 * <p>A peer that is a seed of the group itself holds nothing, and is asked only once. If it has
 * neither data nor a node of the group, {@link #onMissing} reports that for the readiness of this
 * server.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
final class SeedProbes {
  /**
   * Time between two checks. The first hold comes after two of them. That must be less than the
   * time for which an empty seed listens for members before it forms a cluster, which
   * {@link SeedCallers#atLeastMinimum} keeps at 300 ms or more.
   */
  private static final long CHECK_MILLIS = 100;

  /** Number of checks after which a hold is renewed. A hold lasts for three seconds. */
  private static final int CHECKS_PER_HOLD = 10;

  private final Connection connection;
  private final CallingNode peer;
  private final LocalEnd local;

  /** Groups about which the peer has not answered, each with the check that holds it next. */
  private final Map<GroupId, Long> unanswered = new HashMap<>();

  private long checks;
  private boolean isCheckScheduled;

  SeedProbes(Connection connection, CallingNode peer, LocalEnd local) {
    this.connection = connection;
    this.peer = peer;
    this.local = local;
  }

  /** Asks about a group in which this server is a seed without data. */
  void ask(GroupId group) {
    boolean answers = peer.proved() && peer.lane() == Lane.LANE_CONSENSUS;
    if (answers && waits(group)) {
      // A hold cannot be taken back, so a group that is really new gets time for the answer.
      unanswered.put(group, checks + 2);
      send(group);
      scheduleCheck();
    } else if (answers) {
      send(group);
    }
  }

  /**
   * Returns whether a group waits for the peer. It does not if the peer is a seed too, which sends
   * its own report. The voters of an empty seed's configuration are the seeds.
   */
  private boolean waits(GroupId group) {
    GroupView own = local.clusters().view(group);
    return own != null && own.isEmptySeed() && !own.view().configuration().isVoter(peer.id());
  }

  boolean awaitsAnswer(GroupId group) {
    return unanswered.containsKey(group);
  }

  /** Notes that the peer has no cluster for this group. */
  void onNoCluster(GroupId group) {
    unanswered.remove(group);
  }

  /** Notes that the peer has neither data nor a node of this group. */
  void onMissing(GroupView own) {
    if (peer.proved() && own.isEmptySeed() && own.view().configuration().isVoter(peer.id())) {
      LogId log = new LogId(own.group(), Fork.NONE);
      local
          .receiver()
          .receive(
              new SeedReport(log, peer.id(), local.self(), 0, ClusterConfiguration.EMPTY, false));
    }
  }

  private void send(GroupId group) {
    connection.writeAndFlush(
        FrameType.ASK_GROUP, AskGroup.newBuilder().setGroup(group.value()).build());
  }

  private void scheduleCheck() {
    if (!isCheckScheduled && !unanswered.isEmpty() && connection.channel().isOpen()) {
      isCheckScheduled = true;
      Future<?> _ = connection
          .channel()
          .eventLoop()
          .schedule(this::check, CHECK_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Holds the groups that still wait, and asks again, because the peer's view may change. */
  private void check() {
    checks++;
    unanswered.keySet().removeIf(group -> !waits(group));
    isCheckScheduled = false;
    scheduleCheck();
    for (Map.Entry<GroupId, Long> question : unanswered.entrySet()) {
      if (question.getValue() <= checks) {
        question.setValue(checks + CHECKS_PER_HOLD);
        SeedCallers.hold(local, peer.id(), question.getKey());
        send(question.getKey());
      }
    }
  }
}
