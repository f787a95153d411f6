// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.runtime.health.GroupIdSummary;
import io.quorate.runtime.worker.Workers;
import io.quorate.text.SafeLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Merges equal events of a server's groups for the log, because one failed link or disk causes the
 * same event in thousands of groups. The first group logs its event at once. The others appear in
 * one summary a few seconds later. Safe for use by any thread.
 */
final class GroupEventAggregator {
  private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** Bounds the memory if all events differ. Then only the limit of the logger applies. */
  private static final int MAX_WINDOWS = 1_000;

  /** The groups that have repeated the event of the first one. */
  private record Window(
      GroupId first,
      long endsAt,
      Consumer<String> log,
      Function<GroupIdSummary, String> names,
      GroupIdSummary others) {}

  private final NodeId self;
  private final Workers workers;
  private final Workers.Worker<Window> timer;

  /** The open windows by their events, the oldest first. */
  private final Map<String, Window> windows = new LinkedHashMap<>();

  private boolean isMerging;

  private GroupEventAggregator(NodeId self, Workers workers) {
    this.self = self;
    this.workers = workers;
    this.timer = workers.worker("event-log");
  }

  /** Creates an object that merges nothing until {@link #start}. */
  static GroupEventAggregator on(NodeId self, Workers workers) {
    return new GroupEventAggregator(self, workers);
  }

  synchronized void start() {
    // Only a broken logger can throw here.
    timer.start(opened -> endWindows(workers.nanoTime()), (failure, tasks) -> stopMerging());
    // The trace of a simulation shows every event, and the timer would change the run.
    isMerging = !SafeLogger.isRedirected();
  }

  /**
   * Returns whether the caller must log this event itself. Otherwise a summary will name its group.
   *
   * @param event text that is equal for all groups, so without terms and indexes
   * @param log writes the summary at the level of the event
   */
  boolean isNews(GroupId group, String event, Consumer<String> log) {
    return isNews(group, event, log, GroupIdSummary::toString);
  }

  /**
   * Does the same as {@link #isNews}, but the summary names all groups, since each needs repair.
   */
  boolean isNewError(GroupId group, String event, Consumer<String> log) {
    return isNews(group, event, log, GroupIdSummary::inFull);
  }

  private boolean isNews(
      GroupId group, String event, Consumer<String> log, Function<GroupIdSummary, String> names) {
    Window window;
    synchronized (this) {
      if (!isMerging) {
        return true;
      }
      window = windows.get(event);
      if (window != null) {
        if (window.first.equals(group)) {
          return true;
        }
        window.others.add(group);
        return false;
      }
      if (windows.size() == MAX_WINDOWS) {
        return true;
      }
      window =
          new Window(group, workers.nanoTime() + WINDOW_NANOS, log, names, new GroupIdSummary());
      windows.put(event, window);
    }
    timer.post(window);
    return true;
  }

  /** Writes the summaries that are due, and returns the time of the next one. */
  private long endWindows(long now) {
    List<Map.Entry<String, Window>> ended = new ArrayList<>();
    long next = Long.MAX_VALUE;
    synchronized (this) {
      for (Map.Entry<String, Window> open : windows.entrySet()) {
        if (open.getValue().endsAt > now) {
          next = open.getValue().endsAt;
          break;
        }
        ended.add(Map.entry(open.getKey(), open.getValue()));
      }
      ended.forEach(window -> windows.remove(window.getKey()));
    }
    ended.forEach(window -> summarize(window.getKey(), window.getValue()));
    return next;
  }

  private void summarize(String event, Window window) {
    if (window.others.size() > 0) {
      window.log.accept(
          self + ": " + event + ". That also happened in " + window.names.apply(window.others));
    }
  }

  private synchronized void stopMerging() {
    isMerging = false;
  }

  /** Writes all open summaries. Later events are not merged. */
  void close() {
    stopMerging();
    timer.close(Duration.ZERO);
    endWindows(Long.MAX_VALUE);
  }
}
