// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.multigroup;

import io.quorate.core.api.CoreStatus;
import io.quorate.message.SeedReport;
import io.quorate.model.ClusterView;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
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
  private boolean wasReady;
  private long nextQuestion;

  public WaitingGroups(Workers workers) {
    this.workers = workers;
  }

  /**
   * Notes a node before it gets its first message.
   *
   * @param electionTimeout election timeout of the node in nanoseconds
   */
  public void onStarted(CoreHandle group, long electionTimeout) {
    running.put(group.id(), group);
    ClusterView view = group.view();
    boolean hasEntries = group.status().last().index() > 0;
    synchronized (this) {
      if (hasEntries) {
        endFirstStart();
      } else if (isFirstStart) {
        firstGroups.add(group.id());
      }
      if (view.isNew()) {
        waiting.put(group.id(), new WaitingGroup(view, electionTimeout, workers.nanoTime()));
      }
    }
  }

  public synchronized void onClosed(GroupId group) {
    running.remove(group);
    waiting.remove(group);
    firstGroups.remove(group);
  }

  /** Notes that another configuration of a group has taken effect. */
  public synchronized void onConfiguration(GroupId group, CoreStatus status) {
    WaitingGroup one = waiting.get(group);
    if (one != null && status.last().index() == 0) {
      one.onFirstConfiguration(status.configuration(), workers.nanoTime());
    } else if (one != null && !one.isFounder()) {
      waiting.remove(group);
      endFirstStart();
    }
  }

  /** Notes that a group knows its members and a leader. */
  public synchronized void onLeader(GroupId group) {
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
    note(report.from(), List.of(report.group()), report.isFormed());
  }

  synchronized void onAnswer(NodeId from, GroupDataMessage answer) {
    note(from, answer.empty(), /* isFormed= */ false);
    note(from, answer.formed(), /* isFormed= */ true);
  }

  private void note(NodeId from, List<GroupId> groups, boolean isFormed) {
    for (GroupId group : groups) {
      WaitingGroup one = waiting.get(group);
      if (one != null) {
        one.onReport(from, isFormed, workers.nanoTime());
      }
    }
  }

  /** Returns whether this server knows a group to have formed, or null if it does not run it. */
  @Nullable
  Boolean isFormed(GroupId group) {
    CoreHandle core = running.get(group);
    return core == null ? null : isFormed(core.view());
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
        questions.computeIfAbsent(seed, any -> new ArrayList<>()).add(group);
      }
    }
    return questions;
  }

  /** Returns whether the server may be ready although this group is not. */
  public boolean isLeftOut(GroupId group) {
    CoreHandle core = running.get(group);
    if (core == null || core.status().stopReason() != null) {
      return false;
    }
    boolean isFormed = isFormed(core.view());
    synchronized (this) {
      WaitingGroup one = waiting.get(group);
      return one != null && !isFirstStart && one.isLeftOut(isFormed, wasReady, workers.nanoTime());
    }
  }

  /** Notes that a group is ready. It counts from now on. */
  public synchronized void onReady(GroupId group) {
    waiting.remove(group);
  }

  /** Notes that the server has reported that it is ready, with at least one group. */
  public synchronized void onServerReady() {
    wasReady = true;
  }
}
