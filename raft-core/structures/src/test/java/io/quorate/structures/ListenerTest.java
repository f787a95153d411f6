// SPDX-License-Identifier: Apache-2.0
package io.quorate.structures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemoryNetwork;
import io.quorate.model.NodeId;
import io.quorate.structures.Site.Place;
import io.quorate.structures.request.NodeGroup;
import io.quorate.structures.request.Poller;
import io.quorate.structures.state.Formats;
import io.quorate.structures.state.StructuresMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A listener that was accepted is called, whoever else needs watches or threads. */
@Tag("slow")
@SuppressWarnings("LockNotBeforeTry") // Closing the site releases all locks.
class ListenerTest {
  private final Map<String, String> heard = new ConcurrentHashMap<>();

  @Test
  void aRemoteListenerBeyondTheLimitIsRefusedAndAllOthersAreCalled() throws Exception {
    try (Site site = new Site(Place.REMOTE)) {
      List<Subscription> all = listen(site.subject, RemoteStructures.MAX_LISTENERS);
      assertThatThrownBy(() -> site.subject.election("e").addListener(leader -> {}))
          .isInstanceOf(LimitExceededException.class)
          .hasMessageContaining("2048 listeners");
      Await.until(() -> heard.size() == all.size());

      all.get(0).close();
      all.get(0).close();
      site.subject.map("m").addListener("late", state -> heard.put("late", "" + state.value()));
      assertThatThrownBy(() -> listen(site.subject, 1)).isInstanceOf(LimitExceededException.class);
      site.other.map("m").set("late", "new");
      Await.until(() -> "new".equals(heard.get("late")));
    }
  }

  @Test
  void anEmbeddedListenerBeyondTheLimitIsRefused() {
    VirtualProcess process = new VirtualProcess();
    process.refusesWatches = true;
    listen(process.structures, NodeGroup.MAX_LISTENERS);
    assertThatThrownBy(() -> listen(process.structures, 1))
        .isInstanceOf(LimitExceededException.class);
  }

  @Test
  void aServerWithRoomForMoreWatchesAcceptsMoreListeners() throws Exception {
    RaftConfig config = Steady.ALONE.toBuilder().maxPendingBytes(128 << 20).build();
    NodeId id = NodeId.of("n1");
    StructuresMachine machine = new StructuresMachine(null);
    try (var node = RaftNode.builder(machine, Formats.COMMANDS)
        .transport(new MemoryNetwork().transport(id))
        .storage(MemoryLogStorage.create())
        .config(config)
        .bootstrap(List.of(id))
        .start()) {
      assertThat(new NodeGroup(node, machine, null).maxListeners()).isEqualTo(262_144);
    }
  }

  @Test
  void waitersThatTakeAllPlacesOfAClientSilenceNoListener() throws Exception {
    try (Site site = new Site(Place.REMOTE)) {
      Await.until(site.other.election("e").campaign("leader")::isLeader);
      int waiters = RemoteStructures.MAX_LISTENERS + 10;
      for (int i = 0; i < waiters; i++) {
        site.subject.election("e").campaign("waiter");
      }
      Await.until(() ->
          site.subject.map("m").watch("k", 0, Duration.ofMillis(1)).isCompletedExceptionally());
      requireChangesHeard(site, 3);
    }
  }

  @ParameterizedTest
  @EnumSource(Place.class)
  void watchesThatTakeTheBudgetOfTheServerSilenceNoListenerAndNoWaiter(Place place)
      throws Exception {
    try (Site site = new Site(
        place,
        Steady.ALONE.toBuilder().maxCommandBytes(1024).maxPendingBytes(1 << 16).build())) {
      site.other.lock("a").lock();
      ReplicatedMap<String> hog = site.server.map("hog");
      while (!hog.watch("k", 0, Duration.ofHours(1)).isCompletedExceptionally()) {
        assertThat(hog.get("k")).isNull();
      }
      requireChangesHeard(site, 10);

      var waiter = Servers.Background.start(site.subject.lock("a")::lockAndGetFence);
      Await.until(() -> site.other.lock("a").getQueueLength() == 1);
      site.other.lock("a").unlock();
      assertThat(waiter.get()).isPositive();
      waiter.thread().join();
    }
  }

  @Test
  void listenersWithoutWatchesTakeTurnsWithFewReads() {
    VirtualProcess process = new VirtualProcess();
    process.refusesWatches = true;
    process.readLatency = Duration.ofMillis(50);
    AtomicInteger calls = new AtomicInteger();
    for (int i = 0; i < 1000; i++) {
      process.structures.map("m").addListener("k", state -> calls.incrementAndGet());
    }
    process.advance(Duration.ofSeconds(5));
    assertThat(calls).hasValue(1000);
    var _ = process.structures.map("m").setAsync("k", "v");
    process.advance(Duration.ofSeconds(5));
    assertThat(calls).hasValue(2000);
    assertThat(process.mostOpenReads).isEqualTo(Poller.MAX_IN_FLIGHT);
  }

  @Test
  void listenersThatWaitForALockLeaveThreadsForTheOthers() throws Exception {
    try (Site site = new Site(Place.EMBEDDED)) {
      FencedLock lock = site.subject.lock("a");
      lock.lock();
      for (int i = 0; i < 20; i++) {
        site.subject.map("m").addListener("other", state -> {
          lock.lock();
          lock.unlock();
        });
      }
      Await.until(() -> lock.getQueueLength() == 20);
      requireChangesHeard(site, 1);
    }
  }

  private void requireChangesHeard(Site site, int keys) {
    listen(site.subject, keys);
    Await.until(() -> heard.size() == keys);
    heard.keySet().forEach(key -> site.other.map("m").set(key, "new"));
    Await.until(() -> heard.values().stream().allMatch("new"::equals));
  }

  private List<Subscription> listen(Structures structures, int keys) {
    List<Subscription> all = new ArrayList<>();
    for (int i = 0; i < keys; i++) {
      String key = "k" + i;
      all.add(structures.map("m").addListener(key, state -> heard.put(key, "" + state.value())));
    }
    return all;
  }
}
