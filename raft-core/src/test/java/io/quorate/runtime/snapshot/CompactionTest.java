// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.SnapshotPolicy;
import io.quorate.model.ClusterConfiguration;
import io.quorate.model.EntryId;
import io.quorate.model.SnapshotMetadata;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedWorkers;
import io.quorate.runtime.context.CoreHandle;
import io.quorate.runtime.context.LoopTask;
import io.quorate.runtime.worker.Workers;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Number of entries that stay in the log before a snapshot. */
class CompactionTest {
  private static final SnapshotPolicy POLICY =
      SnapshotPolicy.builder().trailingEntries(100).build();

  private final SteppedWorkers workers = new SteppedWorkers();
  private final List<LoopTask> loopTasks = new ArrayList<>();
  private final Compaction compaction = new Compaction(core(), POLICY);

  private CoreHandle core() {
    Workers.Worker<LoopTask> loop = workers.worker("loop");
    loop.start(
        tasks -> {
          loopTasks.addAll(tasks);
          return Long.MAX_VALUE;
        },
        (failure, tasks) -> {});
    return SteppedNode.emptyGroup(loop);
  }

  private long compactedBy(int entries, int bytes) {
    return compactedBy(1, entries, bytes);
  }

  /** Applies the entries from the first to the last, and takes a snapshot. */
  private long compactedBy(int first, int last, int bytes) {
    for (int i = first; i <= last; i++) {
      compaction.onApplied(i, 1, bytes + 96);
    }
    compaction.onSnapshot(
        new SnapshotMetadata(new EntryId(last, 1), ClusterConfiguration.EMPTY, 0));
    workers.runAll();
    return loopTasks.stream()
        .map(LoopTask.Step.class::cast)
        .filter(step -> step.input() instanceof io.quorate.core.api.Input.Compact)
        .mapToLong(step -> ((io.quorate.core.api.Input.Compact) step.input()).upTo())
        .sum();
  }

  @Test
  @DisplayName("if entries are small, the log keeps as many as the policy says")
  void byNumber() {
    assertThat(compactedBy(1_000, 10)).isEqualTo(900);
  }

  @Test
  @DisplayName("if entries are large, the log keeps a tenth of the bytes between snapshots")
  void byBytes() {
    long trailing = 1_000 - compactedBy(1_000, 1 << 20);
    assertThat(trailing * (1 << 20)).isBetween(POLICY.trailingBytes() / 2, POLICY.trailingBytes());
  }

  @Test
  @DisplayName("entries from before the start count against the bytes like the later ones")
  void afterRestart() {
    assertThat(1_000 - compactedBy(991, 1_000, 1 << 20)).isEqualTo(25);
  }

  @Test
  @DisplayName("a snapshot directly after the start of a state on disk keeps the limit of bytes")
  void stateOnDisk() {
    compaction.onStart(200, 200 << 20);
    assertThat(1_000 - compactedBy(1_001, 1_000, 0)).isEqualTo(25);
  }
}
