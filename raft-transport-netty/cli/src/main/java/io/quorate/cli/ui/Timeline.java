// SPDX-License-Identifier: Apache-2.0
package io.quorate.cli.ui;

import static io.quorate.cli.ui.PageJson.object;

import io.quorate.model.NodeId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last minutes in detail, and the whole time in spans that grow, so that both are bounded. */
final class Timeline {
  static final int MAX_SPANS = 240;

  /**
   * A stretch of time. A merged span keeps the highest lag and every pause.
   *
   * @param leads for each leader, the milliseconds of its leadership, averaged over the groups
   * @param unseen milliseconds in which the tool did not watch
   */
  record Span(
      long from,
      long to,
      long commits,
      long lag,
      boolean isPaused,
      Map<NodeId, Double> leads,
      long unseen) {
    static Span unseen(long from, long to) {
      return new Span(from, to, 0, 0, false, Map.of(), to - from);
    }

    static Span between(ClusterSample before, ClusterSample now) {
      Map<NodeId, Double> leads = new TreeMap<>();
      long lag = 0;
      for (GroupView group : now.groups().values()) {
        lag = Math.max(lag, group.lag());
        if (group.leader() != null) {
          leads.merge(
              group.leader(),
              (double) (now.time() - before.time()) / now.groups().size(),
              Double::sum);
        }
      }
      return new Span(
          before.time(),
          now.time(),
          now.commitsSince(before),
          lag,
          !now.paused().isEmpty(),
          leads,
          0);
    }

    Span plus(Span next) {
      Map<NodeId, Double> sum = new TreeMap<>(leads);
      next.leads.forEach((server, millis) -> sum.merge(server, millis, Double::sum));
      return new Span(
          from,
          next.to,
          commits + next.commits,
          Math.max(lag, next.lag),
          isPaused || next.isPaused,
          sum,
          unseen + next.unseen);
    }

    Map<String, @Nullable Object> toJson() {
      double millis = (double) Math.max(1, to - from - unseen);
      Map<NodeId, Long> percent = new TreeMap<>();
      leads.forEach((server, led) -> percent.put(server, Math.round(100 * led / millis)));
      var json = object("from", from, "to", to, "lag", lag, "isPaused", isPaused, "leads", percent);
      json.put("rate", 1_000 * commits / millis);
      json.put("unseen", unseen);
      return json;
    }
  }

  private final Deque<Span> recent = new ArrayDeque<>();
  private final Deque<Span> whole = new ArrayDeque<>();
  private long roundsPerSpan = 1;
  private long rounds;

  void add(Span span) {
    recent.add(span);
    if (recent.size() > MAX_SPANS) {
      recent.removeFirst();
    }
    if (rounds == MAX_SPANS * roundsPerSpan) {
      for (int i = 0; i < MAX_SPANS / 2; i++) {
        whole.add(whole.removeFirst().plus(whole.removeFirst()));
      }
      roundsPerSpan *= 2;
    }
    whole.add(rounds++ % roundsPerSpan == 0 ? span : whole.removeLast().plus(span));
  }

  List<Span> recent() {
    return List.copyOf(recent);
  }

  List<Span> whole() {
    return List.copyOf(whole);
  }
}
