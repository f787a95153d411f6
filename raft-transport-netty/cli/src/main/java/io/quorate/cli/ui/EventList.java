// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import io.quorate.cli.console.GroupFormat;
import io.quorate.cli.status.ServiceSummary;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The last changes of leaders, silences of servers, findings and pauses of writes, in words. */
final class EventList {
  static final int MAX_EVENTS = 50;
  private static final String WELL = "All is well.";

  /** A pause begins with the last commit if that is this recent, since its cause shows later. */
  private static final long BUSY_MILLIS = 8_000;

  /** Rounds in a row that must see commits. A few renewals of leases can fill two by chance. */
  private static final int BUSY_ROUNDS = 4;

  /** Equal events this close become one, so that a flapping server does not fill the list. */
  private static final long REPEAT_MILLIS = 10_000;

  /** Time for which a finding must last, because each restart causes some brief ones. */
  private static final long FINDING_MILLIS = 2_000;

  record Event(long time, String text, long times) {}

  private final Deque<Event> events = new ArrayDeque<>();
  private final Map<String, Long> findingsDueAt = new HashMap<>();
  private final Map<GroupId, NodeId> leaders = new HashMap<>();

  /** The time of the last commits, or one long past if the cluster was not busy then. */
  private long busyAt = -BUSY_MILLIS;

  private long roundsWithCommits;
  private long pausedAt;
  private int mostPaused;
  private boolean isPauseCertain;

  /** Whether the pause had begun when the tool began to watch. */
  private boolean isPauseLonger;

  private Level level = Level.GOOD;
  private boolean isReplaced;

  /** Notes a time without samples, across which nothing is compared but the leaders and members. */
  void addGap(ClusterSample before, ClusterSample now) {
    if (mostPaused > 0) {
      isPauseLonger = true;
      endPause(before, before);
    }
    busyAt = -BUSY_MILLIS;
    findingsDueAt.values().removeIf(dueAt -> dueAt > before.time());
    note(now, "This tool did not watch for " + (now.time() - before.time()) / 1_000 + " s.");
    addMembers(before, now);
    addLeaders(before, now);
  }

  /** Notes a change of the headline. */
  void addVerdict(ClusterSample now, Level next, boolean replaced) {
    if (replaced && !isReplaced) {
      note(now, "The cluster was replaced.");
    } else if (next == Level.GOOD
        && level != Level.GOOD
        && (events.isEmpty() || !events.getFirst().text.equals(WELL))) {
      note(now, WELL);
    }
    level = next;
    isReplaced = replaced;
  }

  private void addMembers(ClusterSample before, ClusterSample now) {
    Set<NodeId> former = before.members();
    Set<NodeId> present = now.members();
    if (!former.isEmpty() && !present.isEmpty()) {
      present.stream()
          .filter(id -> !former.contains(id))
          .forEach(id -> note(now, id + " was added."));
      former.stream()
          .filter(id -> !present.contains(id))
          .forEach(id -> note(now, id + " was removed."));
    }
  }

  void add(ClusterSample before, ClusterSample now) {
    addMembers(before, now);
    for (NodeId server : now.servers()) {
      boolean isSilent = now.silentSince().containsKey(server);
      if (isSilent != before.silentSince().containsKey(server)) {
        String silence =
            before.servers().contains(server) ? " fell silent." : " has not answered yet.";
        note(now, server + (isSilent ? silence : " answers again."));
      }
    }
    addFindings(before, now);
    addLeaders(before, now);
    addPause(before, now);
  }

  private void addFindings(ClusterSample before, ClusterSample now) {
    Set<String> present = problemsOf(now);
    findingsDueAt.keySet().retainAll(present);
    for (String problem : present) {
      long dueAt = findingsDueAt.computeIfAbsent(problem, _ -> now.time() + FINDING_MILLIS);
      if (before.time() < dueAt && dueAt <= now.time()) {
        note(now, "New finding: " + problem + ".");
      }
    }
  }

  private static Set<String> problemsOf(ClusterSample sample) {
    Set<String> problems = new TreeSet<>();
    sample.groups().values().stream()
        .flatMap(group -> group.findings().stream())
        .filter(finding -> !sample.silentSince().containsKey(finding.server()))
        .forEach(finding -> problems.add(finding.kind() + " on " + finding.server()));
    return problems;
  }

  private void addLeaders(ClusterSample before, ClusterSample now) {
    leaders.keySet().retainAll(now.groups().keySet());
    Map<String, List<GroupId>> changes = new TreeMap<>();
    for (GroupView group : now.groups().values()) {
      GroupView earlier = before.groups().get(group.id());
      if (earlier != null && earlier.leader() != null) {
        leaders.put(group.id(), earlier.leader());
      }
      NodeId former = leaders.get(group.id());
      if (group.leader() != null && former != null && !former.equals(group.leader())) {
        changes
            .computeIfAbsent(group.leader() + " took over from " + former, _ -> new ArrayList<>())
            .add(group.id());
      }
    }
    isPauseCertain |= mostPaused > 0 && !changes.isEmpty();
    changes.forEach((change, groups) -> note(
        now,
        change
            + (groups.size() == 1 && now.groups().size() > 1
                ? " in " + GroupFormat.describe(groups)
                : where(groups.size(), now))
            + "."));
  }

  private void addPause(ClusterSample before, ClusterSample now) {
    List<GroupView> paused = now.paused();
    if (!paused.isEmpty()) {
      if (mostPaused == 0) {
        isPauseLonger = before.groups().isEmpty() || !before.paused().isEmpty();
        pausedAt = before.time() - busyAt < BUSY_MILLIS ? busyAt : before.time();
        pausedAt = before.groups().isEmpty() ? now.time() : pausedAt;
      }
      mostPaused = Math.max(mostPaused, paused.size());
      isPauseCertain |= paused.stream().anyMatch(group -> group.level() == Level.BAD);
    } else if (mostPaused > 0 && !now.groups().isEmpty()) {
      endPause(before, now);
    }
    roundsWithCommits = now.commitsSince(before) > 0 ? roundsWithCommits + 1 : 0;
    if (roundsWithCommits > 0) {
      busyAt = roundsWithCommits >= BUSY_ROUNDS ? now.time() : -BUSY_MILLIS;
    }
  }

  private void endPause(ClusterSample lastPaused, ClusterSample now) {
    long seconds = isPauseLonger
        ? (lastPaused.time() - pausedAt) / 1_000
        : Math.max(1, Math.round((now.time() - pausedAt) / 1_000.0));
    if (seconds > 0) {
      note(
          now,
          (isPauseCertain ? "Writes paused" : "Writes may have paused")
              + (isPauseLonger ? " for at least " : " for about ") + seconds + " s"
              + where(mostPaused, now) + ".");
    }
    mostPaused = 0;
    isPauseCertain = false;
  }

  private static String where(int groups, ClusterSample now) {
    return now.groups().size() == 1 ? "" : " in " + ServiceSummary.count(groups, "group", "groups");
  }

  private void note(ClusterSample now, String text) {
    var same = events.stream()
        .filter(event -> event.text.equals(text) && now.time() - event.time < REPEAT_MILLIS)
        .findFirst();
    same.ifPresent(events::remove);
    events.addFirst(new Event(now.time(), text, same.map(Event::times).orElse(0L) + 1));
    if (events.size() > MAX_EVENTS) {
      events.removeLast();
    }
  }

  /** Returns the events, the newest first. */
  List<Event> events() {
    return List.copyOf(events);
  }
}
