// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.core.api.CoreStatus;
import io.quorate.message.types.SeedReport;
import io.quorate.message.types.ServerMessage.GroupDataResponse;
import io.quorate.message.types.ServerMessage.GroupDataResponse.State;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The groups that have started on this server without data. Decides which of them are left out of
 * the server's readiness: those that {@link WaitingGroup} finds to be new, except at the first
 * start of a cluster.
 *
 * <p>The first start ends when each group so far has had a leader, and groups that start after that
 * are later ones. It is no first start at all if a group has found a log on the disk, or has got
 * one from an existing cluster.
 *
 * <p>Safe for use by any thread. The loops call it with the lock of their core, so it asks a core
 * only outside of its own lock.
 *
 * <p>Design: {@code docs/design/membership.md}.
 */
public final class WaitingGroups {
  private static final long QUESTION_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final Workers workers;
  private final Map<GroupId, CoreHandle> running = new ConcurrentHashMap<>();

  // The following fields are guarded by this object.
  private final Map<GroupId, WaitingGroup> waiting = new TreeMap<>();

  /** Groups of the first start that have had no leader yet. */
  private final Set<GroupId> firstGroups = new HashSet<>();

  private boolean isFirstStart = true;
  private boolean hasHadLeader;
  private WaitingGroup.Server server = new WaitingGroup.Server(null, /* hasJoined= */ false);
  private long nextQuestion;

  public WaitingGroups(Workers workers) {
    this.workers = workers;
  }

  /**
   * Notes a node before it gets its first message.
   *
   * @param electionTimeout election timeout of the node in nanoseconds
   * @param hasRunBefore whether an earlier node of the group has left a log, even an empty one
   */
  public void onStarted(CoreHandle coreHandle, long electionTimeout, boolean hasRunBefore) {
    running.put(coreHandle.id(), coreHandle);
    ClusterView view = coreHandle.view();
    boolean hasEntries = coreHandle.status().last().index() > 0;
    synchronized (this) {
      if (hasEntries) {
        endFirstStart();
      } else if (isFirstStart) {
        firstGroups.add(coreHandle.id());
      }
      if (view.isNew()) {
        waiting.put(
            coreHandle.id(),
            new WaitingGroup(view, electionTimeout, hasRunBefore, workers.nanoTime()));
      }
    }
  }

  public synchronized void onClosed(GroupId group) {
    running.remove(group);
    waiting.remove(group);
    firstGroups.remove(group);
    isFirstStart &= !hasHadLeader || !firstGroups.isEmpty();
  }

  /** Notes that another configuration of a group has taken effect. */
  public synchronized void onConfiguration(GroupId group, CoreStatus status) {
    WaitingGroup one = waiting.get(group);
    if (one != null && status.last().index() == 0) {
      one.onFirstConfiguration(status.configuration(), workers.nanoTime());
    } else if (one != null && !one.isFounder()) {
      waiting.remove(group);
      server = new WaitingGroup.Server(server.readySince(), /* hasJoined= */ true);
      endFirstStart();
    }
  }

  /** Notes that a group knows its members and a leader. */
  public synchronized void onLeader(GroupId group) {
    hasHadLeader = true;
    WaitingGroup one = waiting.get(group);
    if (one != null) {
      one.onLeader();
    }
    if (firstGroups.remove(group)) {
      waiting.remove(group);
      isFirstStart = !firstGroups.isEmpty();
    }
  }

  private void endFirstStart() {
    isFirstStart = false;
    firstGroups.clear();
  }

  /** Notes what another server, or the transport in its name, reports to the node of a group. */
  public synchronized void onReport(SeedReport report) {
    note(
        report.from(),
        report.group(),
        stateOf(report.from(), report.configuration(), report.isFormed()));
  }

  public synchronized void onResponse(GroupDataResponse response) {
    response.groups().forEach(group -> note(response.from(), group.id(), group.state()));
  }

  private void note(NodeId from, GroupId group, State state) {
    WaitingGroup one = waiting.get(group);
    if (one != null) {
      one.onReport(from, state, workers.nanoTime());
    }
  }

  /** Returns the state of a group on this server, or null if it does not run. */
  @Nullable
  State stateOf(GroupId group) {
    CoreHandle core = running.get(group);
    ClusterView view = core == null ? null : core.view();
    return view == null ? null : stateOf(view.self(), view.configuration(), isFormed(view));
  }

  private static State stateOf(NodeId server, ClusterConfiguration seeds, boolean isFormed) {
    if (isFormed) {
      return State.FORMED;
    }
    return seeds.isVoter(server) ? State.WAITING : State.MISSING;
  }

  private static boolean isFormed(ClusterView view) {
    return !view.isNew() || view.cluster().isKnown();
  }

  synchronized List<NodeId> seedsToAsk(GroupId group) {
    WaitingGroup one = waiting.get(group);
    return one == null || isFirstStart || running.size() == 1 ? List.of() : one.seedsToAsk();
  }

  /** Returns the groups about which to ask each seed, at most once a second. */
  synchronized Map<NodeId, List<GroupId>> takeDueQuestions() {
    long now = workers.nanoTime();
    if (waiting.isEmpty() || now - nextQuestion < 0) {
      return Map.of();
    }
    nextQuestion = now + QUESTION_NANOS;
    waiting.values().removeIf(one -> one.isEstablished(now));
    Map<NodeId, List<GroupId>> questions = new TreeMap<>();
    for (GroupId group : waiting.keySet()) {
      for (NodeId seed : seedsToAsk(group)) {
        questions.computeIfAbsent(seed, _ -> new ArrayList<>()).add(group);
      }
    }
    return Collections.unmodifiableMap(questions);
  }

  /**
   * Returns whether the server may be ready although this group is not. The group may remember the
   * answer and the time of the call, and later answers depend on both.
   */
  public boolean isLeftOut(GroupId group) {
    CoreHandle core = running.get(group);
    if (core == null || core.status().stopReason() != null) {
      return false;
    }
    boolean isFormed = isFormed(core.view());
    synchronized (this) {
      WaitingGroup one = waiting.get(group);
      return one != null && !isFirstStart && one.isLeftOut(isFormed, server, workers.nanoTime());
    }
  }

  /** Notes that a group is ready. It counts from now on. */
  public synchronized void onReady(GroupId group) {
    waiting.remove(group);
  }

  /** Notes that the server has reported that it is ready, with at least one group. */
  public synchronized void onServerReady() {
    if (server.readySince() == null) {
      server = new WaitingGroup.Server(workers.nanoTime(), server.hasJoined());
    }
  }
}
