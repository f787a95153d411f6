// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftStatus;
import io.quorate.ReadConsistency;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.Bytes;
import io.quorate.model.NodeId;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots and large commands on links with a limited bandwidth. n1 leads. */
@Tag("slow")
class SlowLinksTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");
  private static final int KB = 1000;

  /** Counts commands, and has snapshots of a chosen size. */
  private static final class Counter implements StateMachine<Bytes, Long> {
    private final int snapshotBytes;
    long count;
    int snapshots;
    int restores;

    Counter(int snapshotBytes) {
      this.snapshotBytes = snapshotBytes;
    }

    @Override
    public Long apply(Entry<Bytes> entry) {
      return ++count;
    }

    @Override
    public Capture snapshot() {
      snapshots++;
      long copy = count;
      return out -> {
        new DataOutputStream(out).writeLong(copy);
        out.write(new byte[snapshotBytes]);
      };
    }

    @Override
    public void restore(InputStream in) throws IOException {
      count = new DataInputStream(in).readLong();
      in.transferTo(OutputStream.nullOutputStream());
      restores++;
    }
  }

  @SuppressWarnings("NullAway.Init") // Each test starts the cluster with its own settings.
  private TestCluster<Bytes, Long, Counter> cluster;

  private void start(RaftConfig.Builder config, int snapshotBytes) {
    cluster =
        TestCluster.start(3, 5, config.build(), () -> new Counter(snapshotBytes), Codec.bytes());
    cluster.propose(command(1));
    cluster.await(cluster.node(cluster.leader()).transferLeadership(N1));
    cluster.propose(command(1));
    cluster.settle();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static Bytes command(int bytes) {
    return Bytes.wrap(new byte[bytes]);
  }

  private static RaftConfig.Builder with(SnapshotPolicy.Builder policy) {
    return RaftConfig.builder().snapshots(policy.trailingEntries(0).build());
  }

  /** Lets n3 miss entries that the leader removes, and gives it a link of this bandwidth. */
  private void returnBehindLink(long bytesPerSecond) {
    cluster.crash(N3);
    cluster.propose(command(1));
    cluster.await(cluster.node(N1).snapshot());
    cluster.network().throttle(N1, N3, bytesPerSecond);
    cluster.restart(N3);
  }

  private void throttleAll(long bytesPerSecond) {
    for (NodeId from : cluster.servers()) {
      cluster.servers().forEach(to -> cluster.network().throttle(from, to, bytesPerSecond));
    }
  }

  /** Writes 20 kB/s for some seconds. Returns the largest number of entries in the leader's log. */
  private long write(int seconds) {
    long longest = 0;
    for (int i = 0; i < 5 * seconds; i++) {
      cluster.propose(command(4 * KB));
      cluster.advance(Duration.ofMillis(200));
      RaftStatus leader = cluster.node(N1).status();
      longest = Math.max(longest, leader.lastIndex() - leader.firstIndex());
    }
    return longest;
  }

  @ParameterizedTest
  @ValueSource(ints = {20 * KB, 400 * KB})
  @DisplayName("S7: a snapshot takes about as long as the link needs, and no chunk is sent twice")
  void snapshot(int bytesPerSecond) {
    int size = 10 * bytesPerSecond;
    start(with(SnapshotPolicy.builder()), size);
    returnBehindLink(bytesPerSecond);

    cluster.advance(Duration.ofSeconds(12));

    assertThat(cluster.stateMachine(N3).count).isEqualTo(3);
    assertThat(cluster.network().bytesSent(N1, N3)).isLessThan(size + 20L * KB);
  }

  @Test
  @DisplayName("S7: a chunk that a broken connection has lost is sent again")
  void lostChunk() {
    start(with(SnapshotPolicy.builder()), 500 * KB);
    returnBehindLink(100 * KB);
    cluster.advance(Duration.ofSeconds(2));
    cluster.cut(N1, N3);
    cluster.advance(Duration.ofSeconds(5));
    cluster.heal();

    cluster.advance(Duration.ofSeconds(3));

    assertThat(cluster.stateMachine(N3).count).isEqualTo(3);
  }

  @Test
  @DisplayName("M16: a new voter is added although the largest chunk would take half a minute")
  void newVoter() {
    start(with(SnapshotPolicy.builder()), 1100 * KB);
    cluster.await(cluster.node(N1).snapshot());
    NodeId fourth = cluster.join();
    cluster.network().throttle(N1, fourth, 30 * KB);

    assertThat(cluster.change(change -> change.addVoter(fourth)).voters()).contains(fourth);
  }

  @Test
  @DisplayName("S10: a follower whose link is faster than the writes catches up with one snapshot")
  void catchesUp() {
    start(smallWindow(), 200 * KB);
    returnBehindLink(35 * KB);

    write(20);

    assertThat(cluster.stateMachine(N3).restores).isEqualTo(1);
    assertThat(cluster.stateMachine(N1).count - cluster.stateMachine(N3).count).isLessThan(3);
  }

  @Test
  @DisplayName("S10: a follower whose link is slower than the writes does not make the log grow")
  void gainsNothing() {
    start(smallWindow(), 10 * KB);
    returnBehindLink(8 * KB);

    assertThat(write(60)).as("longest log, of 300 entries").isLessThan(90);
  }

  @Test
  @DisplayName("S10: a snapshot that only trickles does not make the log grow")
  void trickle() {
    start(smallWindow(), 60 * KB);
    returnBehindLink(3 * KB);

    assertThat(write(30)).as("longest log, of 150 entries").isLessThan(90);
  }

  @Test
  @DisplayName("S10: a follower catches up although snapshots are limited to less than the writes")
  void limitedSnapshot() {
    start(with(SnapshotPolicy.builder().everyBytes(40 * KB).maxBytesPerSecond(2 * KB)), 30 * KB);
    returnBehindLink(1000 * KB);

    write(20);

    assertThat(cluster.stateMachine(N3).restores).isEqualTo(1);
  }

  private static RaftConfig.Builder smallWindow() {
    return with(SnapshotPolicy.builder().everyBytes(40 * KB))
        .maxBatchBytes(5 * KB)
        .maxInflightBytes(10 * KB);
  }

  @ParameterizedTest
  @ValueSource(strings = {"n1", "n2"})
  @DisplayName("a command that takes several election timeouts is sent once, and the leader stays")
  void largeCommand(String proposer) {
    start(RaftConfig.builder(), 0);
    RaftStatus before = cluster.node(N1).status();
    throttleAll(200 * KB);

    cluster.await(
        cluster.node(NodeId.of(proposer)).propose(command(1000 * KB), Duration.ofSeconds(12)));
    cluster.advance(Duration.ofSeconds(3));

    assertThat(cluster.node(N1).status().term()).isEqualTo(before.term());
    assertThat(cluster.network().bytesSent(N1, N3)).isLessThan(1050 * KB);
    assertThat(cluster.network().bytesSent(N2, N1)).isLessThan(1050 * KB);
  }

  @Test
  @DisplayName("a follower that returns receives a large entry once")
  void largeEntryInProbe() {
    start(RaftConfig.builder(), 0);
    cluster.crash(N3);
    cluster.propose(command(1000 * KB));
    cluster.network().throttle(N1, N3, 200 * KB);
    cluster.network().slow(N3, N1, Duration.ofMillis(300).toNanos());
    cluster.restart(N3);

    cluster.settle();

    assertThat(cluster.network().bytesSent(N1, N3)).isLessThan(1050 * KB);
  }

  @Test
  @DisplayName("the bytes of an incomplete message confirm neither a lease nor a read")
  void noLeaseByBytes() {
    start(RaftConfig.builder().leaseReads(true), 0);
    RaftNode<Bytes, Long> leader = cluster.node(N1);
    throttleAll(200 * KB);
    CompletableFuture<?> write = leader.propose(command(1000 * KB));
    cluster.advance(Duration.ofSeconds(2));

    CompletableFuture<?> byLease = leader.read(() -> 1, ReadConsistency.LEASE);
    CompletableFuture<?> byQuorum = leader.read(() -> 1);
    cluster.advance(Duration.ofSeconds(2));
    assertThat(byLease).isNotDone();
    assertThat(byQuorum).isNotDone();

    cluster.await(CompletableFuture.allOf(write, byLease, byQuorum));
  }

  @Test
  @DisplayName("a leader that dies in the middle of a large message is replaced as usual")
  void leaderDies() {
    start(RaftConfig.builder(), 0);
    throttleAll(200 * KB);
    var _ = cluster.node(N1).propose(command(2000 * KB));
    cluster.advance(Duration.ofSeconds(3));
    long term = cluster.latestTermLed();

    cluster.isolate(N1);
    cluster.advance(Duration.ofSeconds(4));

    assertThat(cluster.latestTermLed()).isGreaterThan(term);
  }

  @Test
  @DisplayName("the followers take the snapshots of a designated leader")
  void designatedLeader() {
    SnapshotPolicy policy =
        SnapshotPolicy.builder().everyEntries(100).designated(List.of(N1)).build();
    start(RaftConfig.builder().snapshots(policy), 0);

    for (int i = 0; i < 500; i++) {
      cluster.propose(command(1));
      cluster.advance(Duration.ofMillis(2));
    }

    assertThat(cluster.stateMachine(N1).snapshots).isGreaterThanOrEqualTo(4);
    assertThat(cluster.stateMachine(N2).snapshots).isZero();
    assertThat(cluster.stateMachine(N3).snapshots).isZero();
  }
}
