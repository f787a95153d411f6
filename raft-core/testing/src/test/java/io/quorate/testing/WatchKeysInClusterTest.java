// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.DurableStateMachine;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.StatePosition;
import io.quorate.WatchKeys;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Watches with keys on a follower whose state is in a database. All servers share one thread. */
class WatchKeysInClusterTest {
  private static final Duration SECONDS = Duration.ofSeconds(5);

  /** A set of bits, each of which is a key. Readers see only what a batch has committed. */
  private static final class Bits implements DurableStateMachine<Long, Long> {
    long written;
    long committed;
    boolean wasRestored;
    StatePosition position = StatePosition.NONE;

    @Override
    public Long apply(Entry<Long> entry) {
      WatchKeys.changed(entry.command());
      return written |= 1L << entry.command();
    }

    Optional<Long> find(long bit) {
      WatchKeys.waitFor(bit);
      return (committed >> bit & 1) == 1 ? Optional.of(bit) : Optional.empty();
    }

    @Override
    public StatePosition position() {
      return position;
    }

    @Override
    public void endBatch(StatePosition last) {
      committed = written;
      position = last;
    }

    @Override
    public void sync() {}

    @Override
    public Capture snapshot(StatePosition position) {
      long copy = committed;
      return out -> new DataOutputStream(out).writeLong(copy);
    }

    @Override
    public void restore(InputStream in, StatePosition restored) throws IOException {
      written = new DataInputStream(in).readLong();
      endBatch(restored);
      wasRestored = true;
    }
  }

  private final TestCluster<Long, Long, Bits> cluster = TestCluster.start(
      3,
      1,
      RaftConfig.builder()
          .snapshots(SnapshotPolicy.ON_DEMAND.toBuilder()
              .everyEntries(10)
              .trailingEntries(0)
              .build())
          .build(),
      Bits::new,
      Codec.int64());
  private final NodeId leader = cluster.leader();
  private final NodeId follower =
      cluster.servers().stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  @DisplayName("a condition runs after the batch that has named its key")
  void afterBatch() {
    var watch = watch(3);
    cluster.propose(3L);
    cluster.advance(SECONDS);
    assertThat(watch).isCompletedWithValue(Optional.of(3L));
  }

  @Test
  @DisplayName("a snapshot from the leader counts as a change of all keys")
  void snapshot() {
    var inSnapshot = watch(3);
    var later = watch(4);
    cluster.isolate(follower);
    cluster.propose(3L);
    for (int i = 0; i < 30; i++) {
      cluster.propose(1L);
      cluster.advance(Duration.ofSeconds(1));
    }
    cluster.heal();
    cluster.settle();
    cluster.advance(SECONDS);
    assertThat(cluster.stateMachine(follower).wasRestored).isTrue();
    assertThat(inSnapshot).isCompletedWithValue(Optional.of(3L));
    assertThat(later).isNotDone();

    cluster.propose(4L);
    cluster.advance(SECONDS);
    assertThat(later).isCompletedWithValue(Optional.of(4L));
  }

  private CompletableFuture<Optional<Long>> watch(long bit) {
    Bits bits = cluster.stateMachine(follower);
    var watch = cluster.node(follower).readWhen(() -> bits.find(bit), Duration.ofHours(1));
    cluster.advance(SECONDS);
    return watch;
  }
}
