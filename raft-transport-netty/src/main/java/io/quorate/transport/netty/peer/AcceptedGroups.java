// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.peer;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.ClusterView.Verdict;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.text.LogLimit;
import io.quorate.text.SafeLogger;
import io.quorate.transport.netty.cluster.GroupView;
import io.quorate.transport.netty.codec.FrameType;
import io.quorate.transport.netty.connection.Connection;
import io.quorate.transport.netty.handshake.HandshakeAcceptor.CallingNode;
import io.quorate.transport.netty.handshake.LocalEnd;
import io.quorate.transport.netty.proto.AskGroup;
import io.quorate.transport.netty.proto.GroupIntroduction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The groups whose messages this server accepts on one connection. Confined to the event loop.
 *
 * <p>The sender introduces each group before its first message, and again after each change. This
 * server judges the introduction as if the group had its own connection. If it has no introduction
 * of a group, it drops the message and asks for one. For example, the node of the group may start
 * after the sender.
 *
 * <p>A connection without a proof was judged in its handshake. So the group of the handshake needs
 * no introduction. Other groups are accepted only while neither server knows their secret.
 */
final class AcceptedGroups {
  private static final SafeLogger LOG = SafeLogger.of(AcceptedGroups.class);

  private static final LogLimit OTHER_CLUSTERS = new LogLimit();

  private final Connection connection;
  private final CallingNode caller;
  private final LocalEnd local;

  /**
   * This end accepts messages about the whole server. Without a proof, only a server whose clusters
   * are all new accepts them.
   */
  private final boolean hearsServer;

  private final PerGroup<Judgement> judgements;
  private final SeedProbes seedProbes;

  /**
   * The decision about a group.
   *
   * @param told introduction of the group, or null if this server has not received any
   * @param own view with which this server has decided, or null if it has not decided yet
   */
  private record Judgement(
      @Nullable GroupIntroduction told, @Nullable GroupView own, boolean isHeard) {}

  AcceptedGroups(Connection connection, CallingNode caller, LocalEnd local) {
    this.connection = connection;
    this.caller = caller;
    this.local = local;
    this.hearsServer = caller.proved() || !local.clusters().hasAnySecret();
    this.judgements = new PerGroup<>(local.clusters());
    this.seedProbes = new SeedProbes(connection, caller, local);
    if (!caller.proved()) {
      judgements.put(caller.own().group(), new Judgement(null, caller.own(), true));
    }
  }

  /** Remembers the introduction of a group, if this server has the group. */
  void introduce(GroupIntroduction told) {
    GroupId group = new GroupId(told.getGroup());
    GroupView own = local.clusters().view(group);
    if (own == null) {
      return;
    }
    judgements.put(group, new Judgement(told, null, false));
    if (told.getDisk() == 0) {
      seedProbes.onMissing(own);
    }
    if (seedProbes.awaitsAnswer(group)) {
      ClusterView others = viewOf(told);
      if (!others.cluster().isKnown()) {
        seedProbes.onNoCluster(group);
      } else if (own.view().isToldBy(others)) {
        local.receiver().clusterTold(group, others.cluster());
      }
    }
  }

  /** Asks the sender whether it has a cluster for a group in which this server is an empty seed. */
  void onEmptySeed(GroupId group) {
    seedProbes.ask(group);
  }

  /** Returns whether this server accepts messages of this group. */
  boolean hears(GroupId group) {
    if (group.equals(GroupId.OF_SERVER)) {
      return hearsServer;
    }
    GroupView own = local.clusters().view(group);
    if (own == null || (own.isAssumed() && caller.proved())) {
      // The node of the group may be about to start. This connection must not remember the
      // introductions of unknown groups, so the sender repeats them.
      ask(group);
      return false;
    }
    Judgement last = judgements.get(group);
    if (last == null || !isValid(last, own)) {
      GroupIntroduction told = last == null ? null : last.told;
      last = new Judgement(told, own, told != null && judge(own, told));
      judgements.put(group, last);
      if (told == null) {
        ask(group);
      }
    }
    if (!last.isHeard && last.told != null) {
      local.clusters().others().compare(caller.id(), viewOf(last.told).cluster().hash(), own);
    }
    return last.isHeard;
  }

  private void ask(GroupId group) {
    connection.writeAndFlush(
        FrameType.ASK_GROUP, AskGroup.newBuilder().setGroup(group.value()).build());
  }

  private boolean isValid(Judgement last, GroupView own) {
    if (own.equals(last.own)) {
      return true;
    }
    // Without a proof, the sender cannot tell a new secret. The connection is replaced soon. Until
    // then it stays accepted, unless the group has got another replica on this server.
    return !caller.proved()
        && last.isHeard
        && last.own != null
        && last.own.view().diskId() == own.view().diskId();
  }

  private boolean judge(GroupView own, GroupIntroduction told) {
    ClusterView view = own.view();
    ClusterView others = viewOf(told);
    Verdict verdict = others.judge(view) == Verdict.OTHER_CLUSTER
        ? Verdict.OTHER_CLUSTER // The other server would not accept messages of this one.
        : view.judge(others);
    return switch (verdict) {
      case HEARD -> true;
      case OTHER_CLUSTER -> {
        OTHER_CLUSTERS.log(end -> LOG.warn(
            "{}: dropped a message of {} from {}, which belongs to another cluster{}",
            local.self(),
            own.group(),
            caller.id(),
            end));
        yield false;
      }
      case NUMBER_MISSING -> caller.proved() && (isTold(own, others) || others.isToldBy(view));
    };
  }

  private boolean isTold(GroupView own, ClusterView member) {
    boolean told = own.view().isToldBy(member);
    if (told) {
      local.receiver().clusterTold(own.group(), member.cluster());
    }
    return told;
  }

  /** Returns the part of the other server's view that concerns this server. */
  private ClusterView viewOf(GroupIntroduction told) {
    ClusterNumber cluster = caller.proved()
        ? new ClusterNumber(told.getClusterHigh(), told.getClusterLow())
        : ClusterNumber.UNKNOWN;
    ClusterConfiguration members = ClusterConfiguration.EMPTY;
    if (told.getKnowsReceiver()) {
      NodeId self = local.self();
      Member member = Member.UNKNOWN.withDiskId(told.getKnownDisk());
      members = ClusterConfiguration.ofVoters(List.of(self))
          .withDetails(new TreeMap<>(Map.of(self, member)));
    } else if (told.getHasMembers()) {
      members = ClusterConfiguration.ofVoters(List.of(caller.id()));
    }
    return new ClusterView(caller.id(), cluster, told.getDisk(), members, told.getIsNew());
  }

  /** Returns the number of groups about which this connection remembers something. */
  int size() {
    return judgements.size();
  }
}
