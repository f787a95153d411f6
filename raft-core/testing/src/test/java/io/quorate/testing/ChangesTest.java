// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.CompactedException;
import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.SnapshotPolicy;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The change feed of a cluster, compared with the commands that its state machines applied. */
@Tag("slow")
class ChangesTest {
  /** Keeps a line for each applied command, also in snapshots. Cannot apply bad commands. */
  private static final class Journal implements StateMachine<String, String> {
    private final int version;
    private final List<String> lines = new ArrayList<>();

    Journal(int version) {
      this.version = version;
    }

    static String line(Entry<String> entry) {
      return entry.index() + " " + entry.term() + " " + entry.time() + " v" + entry.version() + " "
          + entry.command();
    }

    @Override
    public int version() {
      return version;
    }

    @Override
    public String apply(Entry<String> entry) {
      if (entry.command().startsWith("bad")) {
        throw new IllegalArgumentException("bad");
      }
      lines.add(line(entry));
      return "";
    }

    @Override
    public Capture snapshot() {
      String all = String.join("\n", lines);
      return out -> out.write(all.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void restore(InputStream in) throws IOException {
      lines.clear();
      new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().forEach(lines::add);
    }
  }

  /** A reader that asks another server each time. */
  private static final class Reader {
    private final List<String> lines = new ArrayList<>();
    private long next = 1;

    /** Reads once, and returns whether there was a command. */
    boolean read(TestCluster<String, String, Journal> cluster, NodeId server) {
      Changes<String> changes =
          cluster.await(cluster.node(server).changes(next, Duration.ofMillis(100)));
      changes.entries().forEach(entry -> lines.add(Journal.line(entry)));
      next = changes.next();
      return !changes.entries().isEmpty();
    }
  }

  private static TestCluster<String, String, Journal> start(long seed, long trailingEntries) {
    SnapshotPolicy snapshots = SnapshotPolicy.builder()
        .everyEntries(25)
        .trailingEntries(trailingEntries)
        .build();
    return TestCluster.start(
        3,
        seed,
        RaftConfig.builder().snapshots(snapshots).build(),
        () -> new Journal(1),
        Codec.utf8());
  }

  /** Installs the next release on all servers, one after the other, and raises the version. */
  private static void upgrade(TestCluster<String, String, Journal> cluster) {
    for (NodeId server : cluster.servers()) {
      cluster.install(server, () -> new Journal(2), Codec.utf8());
      cluster.crash(server);
      cluster.restart(server);
    }
    cluster.advance(Duration.ofSeconds(5)); // Meanwhile all servers announce the version.
    cluster.change(change -> change.version(2));
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  @DisplayName("all servers give exactly the applied commands, whatever has happened to them")
  void equalsTheAppliedCommands(long seed) {
    try (TestCluster<String, String, Journal> cluster = start(seed, 1_000_000)) {
      SplittableRandom random = new SplittableRandom(seed);
      List<NodeId> servers = cluster.servers();
      Reader traveller = new Reader();
      for (int round = 0; round < 6; round++) {
        NodeId leader = cluster.leader();
        for (int i = 0; i < 20; i++) {
          NodeId server = servers.get(random.nextInt(servers.size()));
          String command = (i % 9 == 8 ? "bad " : "good ") + round + "." + i;
          var _ = cluster.node(server).propose(command);
          if (i % 5 == 0) {
            cluster.advance(Duration.ofMillis(random.nextInt(10)));
          }
        }
        if (round == 3) {
          upgrade(cluster);
        }
        if (round % 2 == 0) {
          cluster.crash(leader);
          cluster.propose("without " + leader);
          cluster.restart(leader);
        } else {
          cluster.isolate(leader);
          cluster.advance(Duration.ofSeconds(3));
          cluster.heal();
        }
        traveller.read(cluster, servers.get(random.nextInt(servers.size())));
      }
      cluster.propose("last");
      cluster.settle();

      for (NodeId server : servers) {
        Reader reader = new Reader();
        while (reader.read(cluster, server)) {
          traveller.read(cluster, server);
        }
        assertThat(reader.lines)
            .as(server + " of " + cluster)
            .hasSizeGreaterThan(60)
            .isEqualTo(cluster.stateMachine(server).lines);
      }
      assertThat(traveller.lines.get(0)).contains(" v1 ");
      assertThat(traveller.lines).last().asString().contains(" v2 ");
      assertThat(traveller.lines).isEqualTo(cluster.stateMachine(servers.get(0)).lines);
    }
  }

  @Test
  @DisplayName("a reader that is too late learns where the commands begin")
  void compacted() {
    try (TestCluster<String, String, Journal> cluster = start(1, 10)) {
      for (int i = 0; i < 60; i++) {
        cluster.propose("good " + i);
      }
      cluster.settle();
      NodeId server = cluster.leader();
      cluster.runUntil(() -> cluster.node(server).status().firstIndex() > 1);

      CompactedException late = catchThrowableOfType(
          CompactedException.class, () -> cluster.await(cluster.node(server).changes(1)));
      assertThat(late.firstIndex()).isEqualTo(cluster.node(server).status().firstIndex());
      assertThat(late).hasMessageContaining("before index " + late.firstIndex());

      Reader reader = new Reader();
      reader.next = late.firstIndex();
      assertThat(reader.read(cluster, server)).isTrue();
      List<String> all = cluster.stateMachine(server).lines;
      assertThat(reader.lines).isEqualTo(all.subList(all.size() - reader.lines.size(), all.size()));
      assertThat(reader.lines.get(0)).startsWith(late.firstIndex() + " ");
    }
  }

  @Test
  @DisplayName("a reader does not wait for commands that its server receives as a snapshot")
  void snapshotInstalled() {
    try (TestCluster<String, String, Journal> cluster = start(1, 0)) {
      cluster.propose("first");
      cluster.advance(Duration.ofSeconds(5)); // Meanwhile all servers announce the version.
      cluster.settle();
      NodeId leader = cluster.leader();
      NodeId follower = cluster.servers().stream()
          .filter(server -> !server.equals(leader))
          .findFirst()
          .orElseThrow();
      cluster.isolate(follower);
      cluster.propose("second");
      long last = cluster.await(cluster.node(leader).snapshot()).lastIncluded().index();
      cluster.runUntil(() -> cluster.node(leader).status().firstIndex() > last);

      long next = cluster.node(follower).status().lastApplied() + 1;
      CompletableFuture<Changes<String>> changes =
          cluster.node(follower).changes(next, Duration.ofMinutes(1));
      cluster.advance(Duration.ofSeconds(1));
      assertThat(changes).isNotDone();
      cluster.heal();
      cluster.settle();
      assertThat(cluster.node(follower).status().lastIndex()).isEqualTo(last);
      cluster.advance(Duration.ofSeconds(1));
      assertThat(changes)
          .isCompletedExceptionally()
          .failsWithin(Duration.ZERO)
          .withThrowableOfType(ExecutionException.class)
          .withCauseInstanceOf(CompactedException.class);
    }
  }

  @Test
  @DisplayName("a request waits for the next command, and there is no index 0")
  void waits() {
    try (TestCluster<String, String, Journal> cluster = start(1, 10)) {
      cluster.propose("first");
      cluster.settle();
      NodeId server = cluster.servers().get(1);
      long next = cluster.node(server).status().lastApplied() + 1;
      Changes<String> none =
          cluster.node(server).changes(next, Duration.ofSeconds(3)).join();
      assertThat(none.entries()).isEmpty();
      assertThat(none.next()).isGreaterThanOrEqualTo(next);

      CompletableFuture<Changes<String>> changes = cluster.node(server).changes(none.next());
      cluster.advance(Duration.ofSeconds(1));
      assertThat(changes).isNotDone();
      cluster.propose("second");
      assertThat(changes.join().entries()).extracting(Entry::command).containsExactly("second");

      assertThatExceptionOfType(IllegalArgumentException.class)
          .isThrownBy(() -> cluster.node(server).changes(0))
          .withMessageContaining("the first one is 1");
    }
  }
}
