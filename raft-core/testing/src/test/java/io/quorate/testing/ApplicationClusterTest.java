// SPDX-License-Identifier: Apache-2.0
package io.quorate.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Codec;
import io.quorate.Entry;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.StateMachine;
import io.quorate.model.NodeId;
import io.quorate.model.RaftRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class ApplicationClusterTest {
  private static final NodeId N1 = NodeId.of("n1");
  private static final NodeId N2 = NodeId.of("n2");
  private static final NodeId N3 = NodeId.of("n3");

  private static final class Total implements StateMachine<Long, Long> {
    volatile long value;

    @Override
    public Long apply(Entry<Long> entry) {
      long next = value + entry.command();
      value = next;
      return next;
    }

    @Override
    public long digest() {
      return 2 * value + 1;
    }
  }

  private record App(TestServer test, Total total, RaftNode<Long, Long> node) {
    /** Starts group 1, and a group 2 that has no digest. */
    static App start(TestServer test) throws IOException {
      RaftServer server = test.builder().start();
      server.node(2, Sum.correct(), Codec.int64()).start();
      Total total = new Total();
      return new App(test, total, server.node(1, total, Codec.int64()).start());
    }
  }

  private static RaftNode<Long, Long> single(TestServer test) throws IOException {
    return test.configure(RaftNode.builder(new Total(), Codec.int64())).start();
  }

  @Test
  void twoGroupsSurviveACrashAWipeAndAPartition() throws IOException {
    Path directory;
    try (var cluster = ApplicationCluster.start(3, App::start)) {
      Files.writeString(cluster.application(N1).test.directory().resolve("file"), "kept");
      cluster.crash(N1);
      cluster.application(N2).node.propose(5L).join();
      cluster.restart(N1);
      assertThat(cluster.awaitEqualStates()).containsExactly(2L);
      assertThat(cluster.application(N1).total.value).isEqualTo(5);
      assertThat(cluster.application(N1).test.directory().resolve("file")).exists();

      cluster.crash(N1);
      cluster.restartWiped(N1);
      cluster.awaitEqualStates();
      directory = cluster.application(N1).test.directory();
      assertThat(directory).isEmptyDirectory();
      assertThat(cluster.application(N1).node.status().configuration().voters()).contains(N1);

      NodeId old = cluster.leader(1);
      cluster.isolate(old);
      cluster.application(cluster.leader(1)).node.propose(2L).join();
      assertThat(cluster.application(old).total.value).isEqualTo(5);
      cluster.heal();
      cluster.awaitEqualStates();
      assertThat(cluster.application(old).total.value).isEqualTo(7);
    }
    assertThat(directory).doesNotExist();
  }

  @Test
  void startUpCodeAndServicesMayBlock() {
    Set<NodeId> served = ConcurrentHashMap.newKeySet();
    try (var cluster = ApplicationCluster.start(3, test -> {
      RaftNode<Long, Long> node = single(test);
      node.propose(1L).join();
      node.whileLeader(leadership -> {
        leadership.propose(0L).join();
        served.add(test.id());
        return () -> served.remove(test.id());
      });
      return node;
    })) {
      cluster.await(() -> served.contains(cluster.leader()));
      cluster.servers().forEach(cluster::crash);
      cluster.await(served::isEmpty);
      cluster.restart(N1, N2);
      assertThat(cluster.application(N1).propose(0L).join().result()).isEqualTo(5);
    }
  }

  @Test
  void aCrashCutsTheStorageBeforeAnythingCloses() {
    CompletableFuture<Object> lastAccess = new CompletableFuture<>();
    AtomicBoolean serves = new AtomicBoolean();
    try (var cluster = ApplicationCluster.start(1, App::start)) {
      App app = cluster.application(N1);
      app.node.whileLeader(leadership -> {
        serves.set(true);
        return () -> lastAccess.completeAsync(() -> app.test.storage().groups(), Runnable::run);
      });
      cluster.await(serves::get);
      app.node.propose(1L).join();
      cluster.crash(N1);
      cluster.await(lastAccess::isDone);
      assertThat(lastAccess).isCompletedExceptionally();
      cluster.restart(N1);
      assertThat(cluster.application(N1).node.propose(0L).join().result()).isOne();
    }
  }

  @Test
  void aFailedWaitShowsAllServers() {
    try (var cluster = ApplicationCluster.start(3, App::start)) {
      cluster.application(N2).total.value = 9;
      assertThatThrownBy(cluster::awaitEqualStates)
          .hasMessageContainingAll("group 1 differ", "n2=19");
      assertThatThrownBy(cluster::leader).hasMessageContaining("call leader(group)");
      assertThatThrownBy(() -> cluster.restartWiped(N1)).hasMessageContaining("crash it first");

      cluster.crash(N3);
      cluster.partition(List.of(N1), List.of(N2));
      assertThatThrownBy(() -> cluster.timeout(Duration.ofMillis(10)).leader(2))
          .isInstanceOf(AssertionError.class)
          .hasMessageContainingAll(
              "group 2 has no leader", "n1 runs, cut off from [n2]", "group 1: n2", "n3 is down");
      cluster.timeout(Duration.ofSeconds(30));
    }
  }

  @Test
  void aCloseThatHangsFailsWithItsStack() {
    CountDownLatch never = new CountDownLatch(1);
    ApplicationCluster<AutoCloseable> cluster = ApplicationCluster.start(1, test -> {
      single(test);
      return never::await;
    });
    assertThatThrownBy(cluster.timeout(Duration.ofMillis(10))::close)
        .hasMessageContaining("quorate-test-n1-close has not ended");
    never.countDown();
  }

  @Test
  void aFailedStartEndsTheServersThatWaitForIt() {
    List<RaftNode<?, ?>> nodes = new CopyOnWriteArrayList<>();
    CountDownLatch waiting = new CountDownLatch(2);
    assertThatThrownBy(() -> ApplicationCluster.start(3, test -> {
          if (test.id().equals(N3)) {
            waiting.await();
            throw new IOException("no licence");
          }
          RaftNode<Long, Long> node = single(test);
          nodes.add(node);
          waiting.countDown();
          return node.propose(1L, Duration.ofHours(1)).join();
        }))
        .hasMessageContainingAll("n3 did not start", "no licence");
    assertThat(nodes).hasSize(2).allMatch(node -> node.status().role() == RaftRole.STOPPED);
    assertThatThrownBy(() -> ApplicationCluster.start(1, test -> "nothing"))
        .hasMessageContaining("has started no server");
  }
}
