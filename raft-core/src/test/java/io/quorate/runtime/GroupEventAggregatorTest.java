// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.model.StateDifference;
import io.quorate.runtime.context.NodeEvent;
import io.quorate.text.SafeLogger;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class GroupEventAggregatorTest {
  private final SteppedWorkers workers = new SteppedWorkers();
  private final GroupEventAggregator events = GroupEventAggregator.on(NodeId.of("n1"), workers);
  private final List<String> summaries = new ArrayList<>();

  private boolean isNews(long group, String event) {
    return events.isNews(new GroupId(group), event, summaries::add);
  }

  private void pass(long seconds) {
    workers.pass(TimeUnit.SECONDS.toNanos(seconds));
  }

  @Test
  @DisplayName("an event of 3,000 groups gives one line at once, and one summary")
  void summarizes() {
    events.start();
    assertThat(isNews(1, "lost n2")).isTrue();
    for (long group = 2; group <= 3_000; group++) {
      assertThat(isNews(group, "lost n2")).isFalse();
    }
    assertThat(isNews(5, "lost n3")).isTrue();

    pass(60);
    assertThat(summaries)
        .singleElement()
        .asString()
        .startsWith("n1: lost n2. That also happened in 2,999 groups: 2, 3,")
        .endsWith("21 and 2,979 more");
    assertThat(isNews(2, "lost n2")).isTrue();
  }

  @Test
  @DisplayName("a group that repeats its own event is logged each time")
  void sameGroup() {
    events.start();
    assertThat(isNews(1, "lost n2")).isTrue();
    assertThat(isNews(1, "lost n2")).isTrue();
    pass(60);
    assertThat(summaries).isEmpty();
  }

  @Test
  @DisplayName("closing the server writes the open summaries")
  void close() {
    events.start();
    assertThat(List.of(isNews(1, "stopped"), isNews(2, "stopped"))).containsExactly(true, false);
    events.close();
    assertThat(summaries).containsExactly("n1: stopped. That also happened in group 2");
    assertThat(List.of(isNews(3, "stopped"), isNews(4, "stopped"))).containsExactly(true, true);
  }

  /** Passes an event to the log of each group, and returns the lines. */
  private List<String> logged(LongStream groups, LongFunction<NodeEvent> event) {
    List<String> lines = new ArrayList<>();
    events.start();
    SafeLogger.redirect(lines::add, () -> {
      groups.forEach(
          group -> new EventLog("n1", new GroupId(group), events).on(event.apply(group)));
      events.close();
    });
    return lines;
  }

  @Test
  @DisplayName("the summary of an error names all its groups")
  void namesAllStopped() {
    LongStream groups = LongStream.rangeClosed(1, 3_000).filter(group -> group != 2_999);
    assertThat(logged(groups, group -> new NodeEvent.Failed("broken")))
        .hasSize(2)
        .last()
        .asString()
        .endsWith("2,998 groups: 2-2998 and 3000");
  }

  @Test
  @DisplayName("each group logs the entries since which its state differs")
  void logsEachDifference() {
    assertThat(logged(
            LongStream.of(1, 2),
            group ->
                new NodeEvent.StateDiffers(NodeId.of("n2"), new StateDifference(group, group))))
        .hasSize(2)
        .allMatch(line -> line.contains("differs since"));
  }
}
