// SPDX-License-Identifier: Apache-2.0
package io.quorate.runtime.read;

import static io.quorate.runtime.SteppedNode.A;
import static io.quorate.runtime.SteppedNode.B;
import static io.quorate.runtime.SteppedNode.C;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Applied;
import io.quorate.OverloadedException;
import io.quorate.RaftConfig;
import io.quorate.ReadConsistency;
import io.quorate.fixtures.FaultyStorage;
import io.quorate.model.Bytes;
import io.quorate.model.EntryId;
import io.quorate.model.EntryKind;
import io.quorate.model.LogEntry;
import io.quorate.runtime.SteppedNode;
import io.quorate.runtime.SteppedNode.TrackedRequest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Reads that wait for entries that do not exist yet. */
@Tag("slow")
class WaitingReadsTest {
  @Test
  @Timeout(60) // A search through all reads for each new one would take many minutes.
  @DisplayName("a node works normally while the maximum number of reads wait")
  @Tag("thorough")
  void manyReads() {
    SteppedNode node = new SteppedNode(A).leading();
    List<TrackedRequest<Integer>> reads = new ArrayList<>();
    while (reads.isEmpty() || reads.getLast().failure() == null) {
      reads.add(SteppedNode.track(
          "a read", node.node.read(node.applied::size, ReadConsistency.atLeast(3))));
    }
    assertThat(reads.removeLast().failure()).isInstanceOf(OverloadedException.class);
    assertThat(reads).hasSizeGreaterThan(100_000);
    node.workers.runAll();
    assertThat(reads).noneMatch(read -> read.future().isDone());

    node.workers.pass(SteppedNode.CONFIG.requestTimeout().toNanos() * 2);
    assertThat(reads).allMatch(read -> read.failure() != null);
    TrackedRequest<Applied<String>> first = node.propose("x");
    node.workers.runAll();
    assertThat(first.result().index()).isEqualTo(3);
  }

  @Test
  @DisplayName("ended reads count as long as a hanging state machine keeps them in memory")
  void hangingStateMachine() {
    RaftConfig small = SteppedNode.CONFIG.toBuilder()
        .maxPendingBytes(2560)
        .maxCommandBytes(100)
        .build();
    SteppedNode node = new SteppedNode(small, FaultyStorage.inMemory(), A).leading();
    node.workers.runAll();
    for (int i = 0; i < 10; i++) {
      assertThat(local(node).future()).isNotDone();
    }
    node.workers.run("loop");
    node.workers.stall(small.requestTimeout().toNanos() * 2);
    node.workers.run("loop");
    node.workers.run("events");
    assertThat(local(node).failure()).isInstanceOf(OverloadedException.class);

    node.workers.runAll();
    TrackedRequest<Integer> later = local(node);
    node.workers.runAll();
    assertThat(later.result()).isZero();
  }

  private static TrackedRequest<Integer> local(SteppedNode node) {
    return SteppedNode.track("a read", node.node.read(node.applied::size, ReadConsistency.LOCAL));
  }

  @Test
  @DisplayName("each read is answered as soon as its index is applied, in any order")
  void inOrder() {
    SteppedNode node = new SteppedNode(A, B, C);
    TrackedRequest<Integer> later = atLeast(node, 3);
    TrackedRequest<Integer> sooner = atLeast(node, 2);
    commit(node, 1);
    assertThat(sooner.future()).isNotDone();

    commit(node, 2);
    assertThat(sooner.result()).isEqualTo(2);
    assertThat(later.future()).isNotDone();

    commit(node, 3);
    assertThat(later.result()).isEqualTo(3);
  }

  private static void commit(SteppedNode node, long index) {
    EntryId before = index == 1 ? EntryId.NONE : new EntryId(index - 1, 1);
    node.append(B, 1, before, index, new LogEntry(index, 1, EntryKind.COMMAND, Bytes.utf8("x")));
    node.workers.runAll();
  }

  private static TrackedRequest<Integer> atLeast(SteppedNode node, long index) {
    return SteppedNode.track(
        "a read", node.node.read(node.applied::size, ReadConsistency.atLeast(index)));
  }
}
