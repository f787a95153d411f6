// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.status;

import io.quorate.model.GroupId;
import io.quorate.text.FindingKind;
import io.quorate.transport.netty.overview.Overview;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The overviews of the last seconds, which give each group its {@link Baseline}. */
public final class ReportHistory {
  /** Time for which work may wait without progress. It outlasts a usual pause of a JVM. */
  static final long TIMEOUT_MILLIS = 3_000;

  private record Look(Overview overview, long endedAt) {}

  private final Deque<Look> recent = new ArrayDeque<>();
  private @Nullable Look old;
  private long now;

  /** Adds an overview that was collected between two times, in milliseconds. */
  public void add(Overview overview, long begunAt, long endedAt) {
    now = begunAt;
    while (!recent.isEmpty() && now - recent.getFirst().endedAt >= TIMEOUT_MILLIS) {
      old = recent.removeFirst();
    }
    recent.add(new Look(overview, endedAt));
  }

  public Baseline baselineOf(GroupId group) {
    return old == null ? Baseline.NONE : baseline(old, group, now - old.endedAt);
  }

  /**
   * Judges the groups of the newest overview.
   *
   * @param disagreement how the given addresses lead to different clusters, or null
   */
  public ServiceSummary summary(@Nullable String disagreement) {
    Overview overview = recent.getLast().overview;
    Map<GroupId, Availability> groups = new TreeMap<>();
    overview
        .groups()
        .forEach((id, reports) -> groups.put(id, Availability.of(reports, baselineOf(id))));
    boolean isSplit = overview.groups().values().stream()
        .flatMap(reports -> Diagnosis.of(reports, overview.silent()).stream())
        .anyMatch(finding -> FindingKind.TWO_CLUSTERS.is(finding.kind()));
    return new ServiceSummary(groups, isSplit || disagreement != null);
  }

  /**
   * Returns whether it is too early for a summary, because work of the first look is unfinished,
   * and the summary would change if it stayed so.
   */
  public boolean needsAnotherLook() {
    return old == null
        && recent.getLast().overview.groups().entrySet().stream().anyMatch(group -> {
          Availability hoped = Availability.of(group.getValue(), Baseline.NONE);
          Availability feared = Availability.of(
              group.getValue(), baseline(recent.getFirst(), group.getKey(), TIMEOUT_MILLIS));
          return hoped.isServing() && !feared.equals(hoped);
        });
  }

  private static Baseline baseline(Look look, GroupId group, long ageMillis) {
    return new Baseline(look.overview.groups().getOrDefault(group, List.of()), ageMillis);
  }
}
