// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.SnapshotPolicy;
import io.quorate.model.Announcement;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.GroupId;
import io.quorate.model.Member;
import io.quorate.model.NodeId;
import io.quorate.runtime.trigger.SnapshotTrigger.Backlog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Applies commands of 256 bytes in batches, and records the indexes of the snapshots. */
class AdaptiveScheduleTest {
  private static final List<NodeId> SERVERS =
      List.of(NodeId.of("a"), NodeId.of("b"), NodeId.of("c"));
  private static final ClusterConfiguration VOTERS = ClusterConfiguration.ofVoters(SERVERS);
  private static final int WEIGHT = 256 + 96;
  private static final int BATCH = 100;
  private static final long LARGE = 64 << 20;

  record Fixed(long snapshotBytes, double phase, boolean hasAmpleSpace)
      implements AdaptiveSchedule.Facts {
    Fixed(long snapshotBytes, double phase) {
      this(snapshotBytes, phase, true);
    }
  }

  private static SnapshotTrigger trigger(
      SnapshotPolicy policy, long group, NodeId self, long size) {
    GroupId id = new GroupId(group);
    return new SnapshotTrigger(
        SnapshotStagger.of(policy, id),
        self,
        new Fixed(size, SnapshotStagger.phase(id, self, VOTERS)),
        new Backlog(0, 0, 0, 0),
        0);
  }

  /** Returns the indexes of ten snapshots after a snapshot at this index. */
  private static List<Long> snapshots(SnapshotTrigger trigger, long first) {
    List<Long> indexes = new ArrayList<>();
    for (long index = first + BATCH; indexes.size() < 10; index += BATCH) {
      trigger.onApplied(BATCH, BATCH * WEIGHT);
      if (trigger.isDue(index, 0)) {
        trigger.onBegun(0);
        trigger.onTaken();
        indexes.add(index);
      }
    }
    return indexes;
  }

  private static List<Long> gaps(List<Long> indexes) {
    return IntStream.range(1, indexes.size())
        .mapToObj(i -> indexes.get(i) - indexes.get(i - 1))
        .toList();
  }

  private static List<Long> gaps(SnapshotPolicy policy, long size) {
    return gaps(snapshots(trigger(policy, 0, SERVERS.get(1), size), 0));
  }

  @Test
  @DisplayName("a small state gets a snapshot every 100,000 entries")
  void smallState() {
    assertThat(gaps(SnapshotPolicy.DEFAULT, 1000)).containsOnly(100_000L);
  }

  @Test
  @DisplayName("a large state waits until the log has grown by about its size")
  void largeState() {
    assertThat(gaps(SnapshotPolicy.DEFAULT, LARGE))
        .allSatisfy(gap -> assertThat(gap * WEIGHT).isBetween(LARGE * 7 / 10, LARGE));
  }

  @Test
  @DisplayName("a huge state waits for at most ten times the limits")
  void hugeState() {
    assertThat(gaps(SnapshotPolicy.DEFAULT, 1L << 40))
        .allSatisfy(gap -> assertThat(gap).isBetween(700_000L, 1_000_000L));
  }

  @ParameterizedTest(name = "after index {0}")
  @ValueSource(longs = {0, 12_345, 777_777})
  @DisplayName("servers take turns, also after they have all taken a snapshot at one index")
  void takeTurns(long common) {
    List<Long> all = SERVERS.stream()
        .flatMap(
            self -> snapshots(trigger(SnapshotPolicy.DEFAULT, 0, self, LARGE), common).stream())
        .sorted()
        .toList();

    assertThat(gaps(all)).allSatisfy(gap -> assertThat(gap * WEIGHT).isGreaterThan(LARGE / 5));
    assertThat((all.get(0) - common) * WEIGHT).isGreaterThanOrEqualTo(LARGE / 2 - WEIGHT);
    assertThat((all.get(2) - common) * WEIGHT).isLessThanOrEqualTo(LARGE * 3 / 2);
  }

  @Test
  @DisplayName("groups with equal load and size take their snapshots at different indexes")
  void groups() {
    assertThat(IntStream.range(0, 5)
            .mapToObj(group -> trigger(SnapshotPolicy.DEFAULT, group, SERVERS.get(0), LARGE))
            .map(trigger -> snapshots(trigger, 0).get(0)))
        .doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("a witness has no turn")
  void witness() {
    ClusterConfiguration withWitness =
        VOTERS.with(SERVERS.get(0), new Announcement("", new TreeMap<>(), Member.EVERY_VERSION));

    assertThat(SnapshotStagger.phase(GroupId.FIRST, SERVERS.get(2), withWitness))
        .isEqualTo(0.5);
  }

  @Test
  @DisplayName("entries that become larger end the wait for the turn")
  void growingEntries() {
    SnapshotTrigger trigger = trigger(SnapshotPolicy.DEFAULT, 0, SERVERS.get(0), 0);
    trigger.onApplied(60_000, 60_000 * WEIGHT);
    assertThat(trigger.isDue(60_000, 0)).isFalse();

    trigger.onApplied(400, 400 << 20);
    assertThat(trigger.isDue(60_400, 0)).isTrue();
  }

  @Test
  @DisplayName("a diverged server keeps its log for four adapted intervals")
  void farOverdue() {
    SnapshotTrigger trigger = trigger(SnapshotPolicy.DEFAULT, 0, SERVERS.get(0), LARGE);
    trigger.onApplied(700_000, 4 * LARGE - 1);
    assertThat(trigger.isFarOverdue()).isFalse();

    trigger.onApplied(1, 1);
    assertThat(trigger.isFarOverdue()).isTrue();
  }

  @Test
  @DisplayName("on a disk that is short of space, the limits hold, also for a diverged server")
  void shortOfSpace() {
    SnapshotTrigger trigger = new SnapshotTrigger(
        SnapshotPolicy.DEFAULT,
        SERVERS.get(0),
        new Fixed(1L << 31, 0, false),
        new Backlog(0, 0, 0, 0),
        0);
    assertThat(gaps(snapshots(trigger, 0))).containsOnly(100_000L);

    trigger.onApplied(400_000, 400_000 * WEIGHT);
    assertThat(trigger.isFarOverdue()).isTrue();
  }

  @Test
  @DisplayName("limits that a user sets are exact, unless the user asks to adapt them")
  void explicitLimits() {
    SnapshotPolicy exact = SnapshotPolicy.builder().everyEntries(100_000).build();
    assertThat(snapshots(trigger(exact, 0, SERVERS.get(1), LARGE), 0))
        .startsWith(100_000L, 200_000L);

    assertThat(List.of(
            exact.toBuilder().keep(3),
            SnapshotPolicy.builder().everyBytes(1),
            SnapshotPolicy.builder().every(Duration.ofHours(1)),
            SnapshotPolicy.builder().adaptive(false),
            SnapshotPolicy.builder().adaptive(true).designated(SERVERS)))
        .noneMatch(policy -> policy.build().isAdaptive());
    assertThat(List.of(
            SnapshotPolicy.DEFAULT.toBuilder().keep(3), exact.toBuilder().adaptive(true)))
        .allMatch(policy -> policy.build().isAdaptive());
  }
}
