// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;

import io.quorate.cli.status.ChangeSummary;
import io.quorate.model.GroupId;
import io.quorate.transport.netty.overview.ListedIdentities;
import io.quorate.transport.netty.overview.LiveOverview;
import io.quorate.transport.netty.overview.Overview;
import io.quorate.transport.netty.overview.RelayRound;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Asks the servers at its own pace, and gives every page the result of the last round. */
public final class ClusterMonitor {
  private static final int MAX_NOTICES = 100;

  /** Number of groups up to which there are two rounds a second, and not one. */
  private static final int FEW_GROUPS = 100;

  /** Time between two rounds from which on the tool does not claim to have watched. */
  private static final long GAP_MILLIS = 5_000;

  /** The result of a round, which never changes. */
  private record Frame(
      Overview overview,
      ClusterSample sample,
      Map<String, @Nullable Object> json,
      List<Timeline.Span> recent,
      List<Timeline.Span> whole) {}

  private final String cluster;
  private final LiveOverview live;
  private final ListedIdentities identities;
  private final boolean allowsStopped;
  private final Stopwatch stopwatch = new Stopwatch(System::nanoTime, System::currentTimeMillis);
  private final GroupTracker tracker = new GroupTracker();
  private final Timeline timeline = new Timeline();
  private final EventList events = new EventList();
  private final LockLists locks;
  private long dueAt;

  /** Time of the last round with an answer, or -1. */
  private long answeredAt = -1;

  private volatile Frame frame;

  /**
   * Carries out the rounds that a first summary needs.
   *
   * @param allowsStopped whether a group that no server runs is no problem
   */
  public ClusterMonitor(
      String cluster, LiveOverview live, ListedIdentities identities, boolean allowsStopped)
      throws InterruptedException {
    this.cluster = cluster;
    this.live = live;
    this.identities = identities;
    this.allowsStopped = allowsStopped;
    this.locks = new LockLists(live.servers(), this::now);
    this.frame = round(null);
    while (tracker.needsAnotherLook()) {
      refreshWhenDue();
    }
  }

  /** Waits until the next round is due, and carries it out. */
  public void refreshWhenDue() throws InterruptedException {
    Thread.sleep(Math.max(50, dueAt - now()));
    dueAt = now() + 1_000; // This holds if the round fails.
    frame = round(frame.sample);
  }

  /** Returns the sources of the page's JSON by their paths. Any thread may use them. */
  public Map<String, PageServer.Route> routes() {
    return Map.of(
        "state",
        this::state,
        "locks",
        query -> locks.of(frame.overview, frame.sample.paused(), groupIn(query)));
  }

  private Frame round(@Nullable ClusterSample before) throws InterruptedException {
    long begunAt = now();
    RelayRound.Result result = live.next(tracker.configurations());
    if (now() - begunAt
        > GAP_MILLIS) { // This process has paused, so the answers are of no one time.
      begunAt = now();
      result = live.next(tracker.configurations());
    }
    Overview overview = result.overview();
    boolean isAfterGap = before != null && begunAt - before.time() > GAP_MILLIS;
    if (isAfterGap) {
      tracker.onGap();
    }
    ClusterSample sample = tracker.next(overview, begunAt, now());
    dueAt = begunAt + (sample.groups().size() <= FEW_GROUPS ? 500 : 1_000);
    if (before != null && isAfterGap) {
      timeline.add(Timeline.Span.unseen(before.time(), sample.time()));
      events.addGap(before, sample);
    } else if (before != null) {
      timeline.add(Timeline.Span.between(before, sample));
      events.add(before, sample);
    }
    if (!overview.addresses().isEmpty()) {
      answeredAt = begunAt;
    }
    if (!overview.groups().isEmpty()) {
      Set<GroupId> known = overview.known();
      known.addAll(sample.groups().keySet());
      identities.retain(known);
    }
    var json = describe(result, sample);
    json.put("refreshMillis", now() - begunAt);
    return new Frame(overview, sample, json, timeline.recent(), timeline.whole());
  }

  private Map<String, @Nullable Object> describe(RelayRound.Result result, ClusterSample sample) {
    Collection<GroupView> groups = sample.groups().values();
    List<Notice> notices =
        new ArrayList<>(Notice.ofGroups(groups, result.overview().silent()));
    if (groups.isEmpty()) {
      result.overview().unanswered().forEach(given -> notices.add(Notice.of(given)));
    }
    notices.addAll(Notice.ofView(result, identities.disagreement(null), allowsStopped));
    for (ChangeSummary change : ChangeSummary.of(result.overview())) {
      notices.add(new Notice(
          Level.INFO,
          "pending-change",
          change.progress(),
          change.advice(),
          List.copyOf(change.groups().keySet())));
    }
    notices.sort(Comparator.comparing(Notice::level));
    Headline headline = Headline.of(cluster, groups, notices);
    boolean isReplaced =
        identities.areReplacements(result.overview().addresses().values());
    if (isReplaced) {
      notices.clear();
      notices.add(Notice.REPLACED);
      headline = new Headline(
          Level.BAD, cluster + " was replaced by another cluster.", headline.summary());
    }
    events.addVerdict(sample, headline.level(), isReplaced);
    var json = object("cluster", cluster, "time", sample.time(), "answeredAt", answeredAt);
    json.put("level", headline.level());
    json.put("sentence", headline.sentence());
    json.put("serving", headline.summary().isServing());
    json.put("spare", headline.summary().spare());
    json.put("findings", notices.stream().limit(MAX_NOTICES).map(Notice::toJson).toList());
    json.put("findingCount", notices.size());
    json.put("silentSince", sample.silentSince());
    json.put("silentLonger", tracker.silentLonger());
    json.put(
        "events",
        events.events().stream()
            .map(
                event -> object("time", event.time(), "text", event.text(), "times", event.times()))
            .toList());
    json.put("groupCount", groups.size());
    json.put("grid", GroupGrid.of(sample));
    if (!groups.isEmpty()) {
      json.put("firstGroup", PageJson.idOf(sample.groups().firstKey()));
      json.put("identity", identities.of(sample.groups().firstKey()));
    }
    return json;
  }

  /** Returns the time, and the state unless the page has it. The default group is the worst. */
  private Object state(Map<String, String> query) {
    Frame last = frame;
    if (String.valueOf(last.sample.time()).equals(query.get("known"))) {
      return object("now", now());
    }
    Map<String, @Nullable Object> json = new LinkedHashMap<>(last.json);
    Optional.ofNullable(groupIn(query))
        .map(id -> last.sample.groups().get(id))
        .or(() ->
            last.sample.groups().values().stream().min(Comparator.comparing(GroupView::level)))
        .ifPresent(group -> json.put("group", group.toJson()));
    var spans = "whole".equals(query.get("range")) ? last.whole : last.recent;
    json.put("timeline", spans.stream().map(Timeline.Span::toJson).toList());
    return object("now", now(), "state", json);
  }

  private static @Nullable GroupId groupIn(Map<String, String> query) {
    try {
      return new GroupId(Long.parseLong(query.getOrDefault("group", "")));
    } catch (IllegalArgumentException _) {
      return null; // The page says that it shows another group than the typed one.
    }
  }

  private long now() {
    return stopwatch.millis();
  }
}
