// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.durable;

import static io.quorate.runtime.SteppedNode.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.SnapshotPolicy;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.runtime.SteppedServer;
import io.quorate.runtime.metrics.SyncMeter;
import io.quorate.runtime.pace.BackgroundPace;
import io.quorate.runtime.pace.NodePace;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The limits of the log that the groups of a server keep for a learner that does not answer. */
class RetainedLogTest {
  private static final long RESERVE = 256 << 20;
  private static final int COMMAND_BYTES = 10_000;
  private static final RaftConfig CONFIG = RaftConfig.builder()
      .snapshots(
          SnapshotPolicy.builder().everyBytes(4 * COMMAND_BYTES).adaptive(true).build())
      .build();

  private final FaultyStorage disk = FaultyStorage.over(MemoryLogStorage.create());
  private final SteppedServer server =
      new SteppedServer(disk, MemorySnapshotStore.create(), CONFIG, 1 << 30);

  RetainedLogTest() throws IOException {}

  private RaftNode<String, String> leadWithAbsentLearner(long group) throws IOException {
    RaftNode<String, String> node = server.lead(group, new Journal());
    complete(node.change(change -> change.addLearner(B)));
    return node;
  }

  private void complete(CompletableFuture<?> future) {
    server.workers.runAll();
    assertThat(future).isCompleted();
  }

  private void write(RaftNode<String, String> node, int commands) {
    for (int i = 0; i < commands; i++) {
      complete(node.propose("x".repeat(COMMAND_BYTES)));
    }
    pass(Duration.ofSeconds(7)); // A snapshot first waits for the features of the learner.
  }

  private void setSpareBytes(long bytes) {
    disk.setSpareBytes(bytes);
    pass(Duration.ofSeconds(15));
  }

  private void pass(Duration time) {
    server.workers.pass(time.toNanos());
  }

  private static boolean hasWholeLog(RaftNode<?, ?> node) {
    return node.status().firstIndex() == 1;
  }

  @Test
  void anIdleGroupGivesWayWhenOtherFilesFillTheDisk() throws IOException {
    RaftNode<String, String> node = leadWithAbsentLearner(0);
    write(node, 20);
    assertThat(hasWholeLog(node)).isTrue();

    setSpareBytes(RESERVE + 4 * 10 * COMMAND_BYTES);
    assertThat(hasWholeLog(node)).isFalse();
    assertThat(node.status().diskFull()).isFalse();
  }

  @Test
  void aSmallDiskKeepsNothing() throws IOException {
    setSpareBytes(RESERVE);
    RaftNode<String, String> node = leadWithAbsentLearner(0);
    write(node, 7);
    assertThat(hasWholeLog(node)).isFalse();
  }

  @Test
  void theGroupsShareAQuarterOfTheFreeSpace() throws IOException {
    setSpareBytes(RESERVE + 4 * 30 * COMMAND_BYTES);
    RaftNode<String, String> first = leadWithAbsentLearner(0);
    write(first, 15);
    RaftNode<String, String> second = leadWithAbsentLearner(1);
    write(second, 25); // Alone, the second group would keep these.

    assertThat(hasWholeLog(first)).isTrue();
    assertThat(hasWholeLog(second)).isFalse();
  }

  @Test
  void aRequestedSnapshotCompactsTheLog() throws IOException {
    RaftNode<String, String> node = leadWithAbsentLearner(0);
    write(node, 20);
    complete(node.snapshot());
    assertThat(hasWholeLog(node)).isFalse();
  }

  @Test
  void aStorageThatDoesNotKnowItsFreeSpaceKeepsNothing() {
    BackgroundPace pace = new BackgroundPace(
        server.workers, new SyncMeter("a", server.workers), () -> Long.MAX_VALUE);
    assertThat(new NodePace(pace).retainLog(1)).isFalse();
  }

  @Test
  void aLargeDiskKeepsOneGibibyteAndAClosedNodeReturnsItsShare() {
    BackgroundPace pace =
        new BackgroundPace(server.workers, new SyncMeter("a", server.workers), () -> 1L << 40);
    NodePace first = new NodePace(pace);
    NodePace second = new NodePace(pace);
    assertThat(first.retainLog(600 << 20)).isTrue();
    assertThat(second.retainLog(424 << 20)).isTrue();
    assertThat(second.retainLog(425 << 20)).isFalse();
    assertThat(first.retainLog(1 << 30)).isTrue();

    first.close();
    assertThat(first.retainLog(1)).isFalse();
    assertThat(second.retainLog(1 << 30)).isTrue();
  }
}
