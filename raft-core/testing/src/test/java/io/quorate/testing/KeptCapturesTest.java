// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader sends the files of a checkpoint, which takes ten seconds of virtual time. */
@Tag("slow")
class KeptCapturesTest {
  private final Path home;
  private TestCluster<Long, Long, FileCounter> cluster;
  private NodeId leader;
  private NodeId follower;
  private NodeId other;
  private FileCounter sender;
  private long sum;

  KeptCapturesTest(@TempDir Path home) {
    this.home = home;
    start(home, SnapshotPolicy.ON_DEMAND.toBuilder());
  }

  private void start(Path directory, SnapshotPolicy.Builder policy) {
    RaftConfig config = RaftConfig.builder()
        .snapshots(policy
            .everyEntries(10)
            .trailingEntries(0)
            .maxBytesPerSecond(FileCounter.TABLE_BYTES / 10)
            .build())
        .build();
    cluster = TestCluster.startOnDisk(3, 1, config, directory, FileCounter::new, Codec.int64());
    leader = cluster.leader();
    List<NodeId> rest =
        cluster.servers().stream().filter(id -> !id.equals(leader)).toList();
    follower = rest.get(0);
    other = rest.get(1);
    sender = cluster.stateMachine(leader);
    pass(3);
    cluster.isolate(follower);
    add(25);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private void add(int times) {
    for (int i = 0; i < times; i++) {
      sum = cluster.propose(1L).result();
      cluster.advance(Duration.ofMillis(100));
    }
  }

  private void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private void transferFor(int seconds) {
    cluster.heal();
    cluster.runUntil(() -> sender.captures > 0);
    pass(seconds);
    assertThat(sender.checkpoints()).hasSize(1);
    assertThat(cluster.stateMachine(follower).restores).isZero();
  }

  private void awaitCatchUp(NodeId server) {
    cluster.runUntil(() -> cluster.stateMachine(server).value == sum);
    assertThat(cluster.stateMachine(server).restores).isEqualTo(1);
    assertThat(cluster.stateMachine(server).table())
        .hasBinaryContent(new byte[FileCounter.TABLE_BYTES]);
  }

  private NodeId addLearner() {
    NodeId added = cluster.join();
    cluster.await(cluster.node(leader).changeUnchecked(change -> change.addLearner(added)));
    return added;
  }

  private Path backUp(String name) {
    cluster.await(cluster.node(leader).backup(home.resolve(name)));
    return home.resolve(name);
  }

  @Test
  @DisplayName("a transfer outlasts compactions of the database and the log, and frees its files")
  void compactions() throws IOException {
    transferFor(1);
    sender.compact((byte) 1);
    add(60);
    awaitCatchUp(follower);
    pass(1);
    assertThat(sender.captures).isEqualTo(1);
    assertThat(sender.checkpoints()).isEmpty();
  }

  @Test
  @DisplayName("after the release, the next follower of an idle group gets a new capture")
  void nextFollower() {
    transferFor(1);
    awaitCatchUp(follower);
    pass(1);
    assertThat(sender.checkpoints()).isEmpty();
    NodeId added = addLearner();
    pass(3);
    assertThat(sender.checkpoints()).hasSize(1);
    awaitCatchUp(added);
    assertThat(sender.captures).isEqualTo(2);
  }

  @Test
  @DisplayName("a transfer resumes, although another follower has finished the same capture")
  void resumes() {
    transferFor(7);
    cluster.isolate(follower);
    awaitCatchUp(addLearner());
    pass(35);
    cluster.heal();
    pass(7);
    assertThat(cluster.stateMachine(follower).value).isEqualTo(sum);
    assertThat(sender.captures).isEqualTo(1);
  }

  @Test
  @DisplayName("a follower that stays away does not pin the files, and gets a fresh capture later")
  void abandoned() {
    transferFor(3);
    cluster.crash(follower);
    pass(95);
    assertThat(sender.checkpoints()).isEmpty();
    cluster.restart(follower);
    awaitCatchUp(follower);
    assertThat(sender.captures).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"changed", "cut", "deleted"})
  @DisplayName("a follower never restores a file that has changed, but a fresh capture")
  void changedFile(String how) throws IOException {
    transferFor(1);
    sender.compact((byte) 0);
    Path table = sender.checkpoints().get(0).toPath().resolve("table");
    switch (how) {
      case "changed" -> Files.writeString(table, "x".repeat(FileCounter.TABLE_BYTES));
      case "cut" -> Files.writeString(table, "x");
      default -> Files.delete(table);
    }
    pass(12);
    assertThat(sender.captures).isEqualTo(2);
    awaitCatchUp(follower);
    assertThat(sender.captures).isEqualTo(2);
  }

  @Test
  @DisplayName("after a power failure of all servers, the files are gone and the state is whole")
  void powerFailure() {
    transferFor(3);
    cluster.servers().forEach(cluster::crash);
    cluster.servers().forEach(cluster::restart);
    assertThat(cluster.stateMachine(leader).checkpoints()).isEmpty();
    assertThat(cluster.stateMachine(leader).value).isEqualTo(sum);
    awaitCatchUp(follower);
  }

  @Test
  @DisplayName("a new leader sends its own capture, and the former one releases its files")
  void changeOfLeader() {
    transferFor(3);
    cluster.await(cluster.node(leader).transferLeadership(other));
    awaitCatchUp(follower);
    pass(60);
    assertThat(cluster.servers())
        .allMatch(id -> cluster.stateMachine(id).checkpoints().isEmpty());
  }

  @Test
  @DisplayName("a node closes its captures before its database")
  void closing() {
    transferFor(1);
    cluster.node(leader).close();
    pass(1);
    assertThat(sender.checkpointsAtClose).isZero();
  }

  @Test
  @DisplayName("snapshot() stores a copy with the same bytes, which outlasts a kept capture")
  void requestedCopy() {
    Path ofFiles = backUp("of-files");
    assertThat(sender.checkpoints()).hasSize(1);
    cluster.await(cluster.node(leader).snapshot());
    assertThat(backUp("of-copy")).hasSameBinaryContentAs(ofFiles);
    pass(65);
    assertThat(sender.checkpoints()).isEmpty();
    cluster.heal();
    awaitCatchUp(follower);
    assertThat(sender.captures).isEqualTo(3);
  }

  @Test
  @DisplayName("a row of backups pins few checkpoints, and none after a minute")
  void manyBackups() {
    for (int i = 0; i < 12; i++) {
      add(i % 2);
      backUp("backup" + i);
    }
    pass(7);
    assertThat(sender.checkpoints()).hasSizeBetween(1, 3);
    pass(55);
    assertThat(sender.checkpoints()).isEmpty();
  }

  @Test
  @DisplayName("a wrapped capture is copied")
  void wrapped() {
    sender.wrapsCaptures = true;
    cluster.heal();
    awaitCatchUp(follower);
    awaitCatchUp(addLearner());
    assertThat(sender.captures).isEqualTo(1);
  }

  @Test
  @DisplayName("a group with periodic copies also gets a copy for a backup")
  void periodicCopies() {
    List<NodeId> all = List.copyOf(cluster.servers());
    cluster.close();
    start(home.resolve("designated"), SnapshotPolicy.ON_DEMAND.toBuilder().designated(all));
    add(80);
    backUp("first");
    add(1);
    backUp("second");
    assertThat(sender.checkpoints()).isEmpty();
  }
}
