// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.trigger;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import io.quorate.runtime.trigger.SnapshotTrigger.Backlog;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class SnapshotTriggerTest {
  private static final Backlog NO_BACKLOG = new Backlog(0, 0, 0, 0);
  private static final AdaptiveSchedule.Facts NO_FACTS = new AdaptiveScheduleTest.Fixed(0, 0);
  private static final SnapshotPolicy EVERY_100 =
      SnapshotPolicy.ON_DEMAND.toBuilder().everyEntries(100).build();

  private static void apply(SnapshotTrigger trigger, int entries) {
    trigger.onApplied(entries, 100L * entries);
  }

  @Test
  @DisplayName("entries that are applied during a snapshot count for the next one")
  void byEntries() {
    SnapshotTrigger trigger = new SnapshotTrigger(EVERY_100, A, NO_FACTS, NO_BACKLOG, 0);
    apply(trigger, 99);
    assertThat(trigger.isDue(0, 0)).isFalse();
    apply(trigger, 1);
    assertThat(trigger.isDue(0, 0)).isTrue();

    trigger.onBegun(0);
    apply(trigger, 60);
    trigger.onTaken();
    assertThat(trigger.isDue(0, 0)).isFalse();
    apply(trigger, 40);
    assertThat(trigger.isDue(0, 0)).isTrue();
  }

  @Test
  @DisplayName("after a failure, the server tries again in ten seconds")
  void afterFailure() {
    SnapshotTrigger trigger = new SnapshotTrigger(EVERY_100, A, NO_FACTS, NO_BACKLOG, 0);
    apply(trigger, 100);
    trigger.onBegun(5);
    trigger.onFailed(5);
    long retryAt = 5 + Duration.ofSeconds(10).toNanos();
    assertThat(trigger.isDue(0, retryAt - 1)).isFalse();
    assertThat(trigger.deadline(0)).isEqualTo(retryAt);
    assertThat(trigger.isDue(0, retryAt)).isTrue();
  }

  @Test
  @DisplayName("a server takes a snapshot if all designated ones before it are late")
  void designated() {
    SnapshotPolicy policy = EVERY_100.toBuilder()
        .designated(List.of(B, C))
        .every(Duration.ofHours(1))
        .build();
    long entries = 0;
    for (NodeId server : List.of(B, C, A)) {
      entries += 100;
      SnapshotTrigger trigger = new SnapshotTrigger(policy, server, NO_FACTS, NO_BACKLOG, 0);
      apply(trigger, (int) entries - 1);
      long hours = Duration.ofHours(entries / 100).toNanos();
      assertThat(trigger.isDue(0, hours - 1)).as("%s early", server).isFalse();
      assertThat(trigger.isDue(0, hours)).as("%s by time", server).isTrue();
      apply(trigger, 1);
      assertThat(trigger.isDue(0, 0)).as("%s by entries", server).isTrue();
    }
  }

  @Test
  @DisplayName("a server takes no snapshots if the interval between them is endless")
  void noSnapshot() {
    SnapshotTrigger trigger = new SnapshotTrigger(
        SnapshotPolicy.builder().every(Duration.ofSeconds(Long.MAX_VALUE)).build(),
        A,
        NO_FACTS,
        NO_BACKLOG,
        5);
    trigger.onApplied(1, 100);

    assertThat(trigger.isDue(0, 6)).isFalse();
    assertThat(trigger.deadline(0)).isGreaterThan(Duration.ofDays(36_500).toNanos());
  }
}
