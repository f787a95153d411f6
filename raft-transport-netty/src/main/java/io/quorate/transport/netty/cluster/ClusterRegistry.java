// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.cluster;

import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterNumber;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * This server's knowledge about the clusters of all its groups.
 *
 * <p>Until a node tells the first view, this server assumes that it and the given servers are the
 * voters of a new cluster.
 *
 * <p>Safe for use by any thread.
 */
public final class ClusterRegistry {
  private final NodeId self;
  private final Map<GroupId, GroupView> views = new ConcurrentHashMap<>();
  private final ClusterSecretRequests secretRequests = new ClusterSecretRequests(this::isMember);
  private final OtherClusters others;

  // The following fields are guarded by this object.
  private final Map<NodeId, CommonGroups> members = new HashMap<>();
  private boolean isAssumed = true;

  /** Groups in which this server waits to be added. */
  private final SortedSet<GroupId> waiting = new TreeSet<>();

  /** Groups in which this server is a seed without data. */
  private final SortedSet<GroupId> emptySeeds = new TreeSet<>();

  /**
   * The groups that have another server as a member.
   *
   * @param withSecret those groups whose cluster secrets this server knows
   */
  private record CommonGroups(SortedSet<GroupId> all, SortedSet<GroupId> withSecret) {}

  /** Creates an object that knows only the given servers. */
  public ClusterRegistry(NodeId self, Collection<NodeId> given) {
    this.self = self;
    this.others = new OtherClusters(self);
    SortedSet<NodeId> voters = new TreeSet<>(given);
    voters.add(self);
    ClusterView view = new ClusterView(
        self, ClusterNumber.UNKNOWN, 0, ClusterConfiguration.ofVoters(List.copyOf(voters)));
    views.put(GroupId.FIRST, new GroupView(GroupId.FIRST, view, true));
  }

  public ClusterSecretRequests secretRequests() {
    return secretRequests;
  }

  public OtherClusters others() {
    return others;
  }

  /** Returns the views of the groups in which this server is a seed without data. */
  public synchronized List<GroupView> emptySeeds() {
    return emptySeeds.stream().map(this::known).toList();
  }

  /** Returns the view of a group, or null if this server does not have the group. */
  @Nullable
  public GroupView view(GroupId group) {
    return views.get(group);
  }

  /** Returns the number of groups on this server. */
  public int size() {
    return views.size();
  }

  /** Returns whether no node has told its view yet. */
  public synchronized boolean isAssumed() {
    return isAssumed;
  }

  public boolean hasAnySecret() {
    return views.values().stream().anyMatch(GroupView::hasSecret);
  }

  /** Sets the view of a group. Returns whether this server has just learned the cluster secret. */
  public synchronized boolean update(GroupId group, ClusterView view) {
    GroupView present = new GroupView(group, view, false);
    GroupView former = views.put(group, present);
    if (isAssumed && !group.equals(GroupId.FIRST)) {
      views.remove(GroupId.FIRST);
    }
    isAssumed = false;
    removeFromMembers(former);
    if (view.configuration().isEmpty()) {
      waiting.add(group);
    }
    if (present.isEmptySeed()) {
      emptySeeds.add(group);
    }
    for (NodeId member : view.configuration().members()) {
      CommonGroups common =
          members.computeIfAbsent(member, _ -> new CommonGroups(new TreeSet<>(), new TreeSet<>()));
      common.all.add(group);
      if (present.hasSecret()) {
        common.withSecret.add(group);
      }
    }
    return present.hasSecret() && (former == null || !former.hasSecret());
  }

  /** Removes a group, and returns its view or null. */
  public synchronized @Nullable GroupView remove(GroupId group) {
    GroupView former = views.remove(group);
    others.forget(group);
    removeFromMembers(former);
    return former;
  }

  private void removeFromMembers(@Nullable GroupView former) {
    if (former == null || former.isAssumed()) {
      return;
    }
    waiting.remove(former.group());
    emptySeeds.remove(former.group());
    for (NodeId member : former.view().configuration().members()) {
      CommonGroups common = members.get(member);
      if (common != null) {
        common.all.remove(former.group());
        common.withSecret.remove(former.group());
        if (common.all.isEmpty()) {
          members.remove(member);
        }
      }
    }
  }

  private synchronized boolean isMember(NodeId node) {
    return members.containsKey(node);
  }

  /**
   * Chooses the group for a handshake with another server. Prefers a group whose secret this server
   * can prove.
   *
   * @param last group of the last successful handshake with the other server, or null
   */
  public synchronized GroupView commonWith(NodeId other, @Nullable GroupId last) {
    GroupView used = last == null ? null : views.get(last);
    CommonGroups common = members.get(other);
    if (used != null && (used.hasSecret() || common == null || common.withSecret.isEmpty())) {
      return used;
    }
    if (common != null) {
      return known((common.withSecret.isEmpty() ? common.all : common.withSecret).first());
    }
    // The other server may know a group in which this one waits.
    List<GroupId> added = added();
    return waiting.isEmpty()
        ? any(views.keySet())
        : known(added.isEmpty() ? waiting.first() : added.get(0));
  }

  /**
   * Chooses any group that may be common, after the other server has refused a handshake about one.
   */
  public synchronized GroupView anyCommonWith(NodeId other) {
    List<GroupId> added = added();
    // Among thousands of waiting groups, chance would seldom find the few that have been added.
    // The others keep a share, because the other server need not be in any of these.
    if (!added.isEmpty() && ThreadLocalRandom.current().nextInt(8) > 0) {
      return any(added);
    }
    CommonGroups common = members.get(other);
    if (common != null && (waiting.isEmpty() || ThreadLocalRandom.current().nextBoolean())) {
      return any(common.all);
    }
    return any(waiting.isEmpty() ? views.keySet() : waiting);
  }

  /**
   * Returns the waiting groups whose secrets a member has told, because it has added this server.
   */
  private List<GroupId> added() {
    return waiting.stream().filter(group -> known(group).hasSecret()).toList();
  }

  private GroupView any(Collection<GroupId> groups) {
    int skipped = groups.isEmpty() ? 0 : ThreadLocalRandom.current().nextInt(groups.size());
    return known(groups.stream().skip(skipped).findFirst().orElse(GroupId.FIRST));
  }

  private GroupView known(GroupId group) {
    GroupView view = views.get(group);
    return view == null ? new GroupView(group, ClusterView.ofNewServer(self), true) : view;
  }

  /**
   * Returns whether a connection without a proof must be replaced: because this server can now ask
   * for a proof, or because it did not know its own disk at the time of the handshake.
   *
   * @param own view with which this server performed the handshake
   */
  public synchronized boolean mustReplace(NodeId other, GroupView own) {
    GroupView now = views.get(own.group());
    CommonGroups common = members.get(other);
    return now == null
        || now.hasSecret()
        || now.view().diskId() != own.view().diskId()
        || (common != null && !common.withSecret.isEmpty());
  }
}
