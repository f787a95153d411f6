// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Entry;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.StateMachine;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.structures.Servers.Background;
import io.quorate.structures.state.ClaimId;
import io.quorate.structures.state.Command;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.LockName;
import io.quorate.structures.state.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The versions of new and old groups, on real threads and sockets. */
@Tag("slow")
@SuppressWarnings("LockNotBeforeTry") // Closing the structures releases all locks.
class GroupVersionTest {
  private static final NodeId SELF = NodeId.of("n1");
  private static final Map<NodeId, String> SEEDS = Map.of(SELF, "n1");

  @TempDir
  Path directory;

  @ParameterizedTest
  @EnumSource(Site.Place.class)
  void aNewGroupHasHandlesAndPrefixListenersFromItsFirstRequest(Site.Place place) throws Exception {
    try (Site site = new Site(place)) {
      LeasedLock lock = site.subject.leasedLock("a");
      LockHandle first = lock.tryAcquire().orElseThrow();
      var waiter = lock.withLease(Duration.ofMillis(50)).acquireAsync();
      Background<LockHandle> interrupted = Background.start(lock::acquire);
      Await.until(() -> site.other.lock("a").getQueueLength() == 2);
      interrupted.thread().interrupt();
      assertThatThrownBy(interrupted::get).isInstanceOf(InterruptedException.class);
      assertThat(lock.tryAcquire(Duration.ofMillis(1))).isEmpty();
      assertThat(site.other.leasedLock("a").renew(first.getFence())).isTrue();
      assertThat(site.other.leasedLock("a").releaseAsync(first.getFence()).join())
          .isTrue();
      long second = waiter.join().getFence();
      assertThat(site.other.lock("a").lockAndGetFence())
          .as("after the expiry")
          .isGreaterThan(second);

      Map<String, Boolean> heard = new ConcurrentHashMap<>();
      ReplicatedMap<String> map = site.other.map("m");
      map.set("p/old", "v");
      site.subject
          .map("m")
          .addPrefixListener("p/", (key, state) -> heard.put(key, state.isPresent()));
      Await.until(() -> heard.equals(Map.of("p/old", true)));
      map.set("p/new", "v");
      map.put("p/old", "v", Duration.ofMillis(1));
      Await.until(() -> heard.equals(Map.of("p/old", false, "p/new", true)));
    }
  }

  @ParameterizedTest
  @EnumSource(Site.Place.class)
  void aNewGroupHasVersion3FromItsFirstRequest(Site.Place place) throws Exception {
    try (Site site = new Site(place)) {
      ReplicatedMap<String> map = site.subject.map("m").withOwner(site.subject.processLease());
      MapTransaction<String> largest = map.transaction();
      for (int i = 0; i < 128; i++) {
        largest.put(i + "k".repeat(1020), "v".repeat(8192));
      }
      assertThat(largest.commit()).isTrue();
      assertThat(site.other.map("m").getByPrefix("12")).hasSize(9);
      assertThatThrownBy(() -> map.getByPrefix("")).isInstanceOf(LimitExceededException.class);
      if (place == Site.Place.REMOTE) {
        site.subject.close();
        assertThat(site.server.map("m").size()).isZero();
      }
    }
  }

  @Test
  void theFirstCommandAfterABootstrapHasVersion3AlthoughAMemberIsDown() throws Exception {
    MemoryNetwork network = new MemoryNetwork();
    List<NodeId> members = List.of(SELF, NodeId.of("n2"), NodeId.of("n3"));
    try (Structures first = bootstrap(network, members, 0)) {
      var early = first.map("m").transaction().put("k", "v").commitAsync();
      try (Structures second = bootstrap(network, members, 1)) {
        assertThat(early.join()).isTrue();
        assertThat(second.leasedLock("a").tryAcquire().orElseThrow().release()).isTrue();
      }
    }
  }

  private Structures bootstrap(MemoryNetwork network, List<NodeId> members, int number)
      throws Exception {
    NodeId self = members.get(number);
    return Structures.builder()
        .start(node -> node.transport(network.transport(self))
            .dataDirectory(directory.resolve("n" + number))
            .config(RaftConfig.builder().requestTimeout(Await.LIMIT).build())
            .bootstrap(members));
  }

  @Test
  void aGroupOfVersion1RisesByItselfAndKeepsItsLocks() throws Exception {
    try (RaftNode<Command, Result> old = RaftNode.builder(new Version1(), Formats.COMMANDS)
        .transport(new MemoryNetwork().transport(SELF))
        .dataDirectory(directory)
        .config(Steady.ALONE)
        .seeds(SEEDS)
        .start()) {
      LockName lock = new LockName(false, "old");
      old.propose(new Command.Acquire(new ClaimId(1, 1), lock, 3_600_000, false, ""))
          .join();
    }
    long fence;
    try (Structures upgraded = restart(directory)) {
      FencedLock held = upgraded.lock("held");
      held.lock();
      fence = upgraded.leasedLock("a").withLease(Duration.ofHours(1)).acquire().getFence();
      assertThat(upgraded.node().status().configuration().version()).isEqualTo(3);
      held.unlock();
      upgraded.node().snapshot().join();
    }
    try (Structures again = restart(directory)) {
      assertThat(again.leasedLock("a").release(fence))
          .as("a handle outlasts a restart")
          .isTrue();
      assertThat(again.lock("old").isLocked()).isTrue();
    }
  }

  private static Structures restart(Path directory) throws Exception {
    return Structures.builder()
        .lease(Await.LIMIT)
        .start(node -> node.transport(new MemoryNetwork().transport(SELF))
            .dataDirectory(directory)
            .config(Steady.ALONE)
            .seeds(SEEDS));
  }

  /** Writes the log of a group that an earlier release has begun. */
  private static final class Version1 implements StateMachine<Command, Result> {
    @Override
    public Result apply(Entry<Command> entry) {
      return new Result(Result.Status.YES, 0, null);
    }
  }
}
