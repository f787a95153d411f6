// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.nodes;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.Changes;
import io.quorate.Codec;
import io.quorate.RaftConfig;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.ReadConsistency;
import io.quorate.StateMachine;
import io.quorate.UnavailableException;
import io.quorate.client.GroupIdentity;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.memory.MemoryDisk;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.model.Finding;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NettyTransportBuilder;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.Resolving;
import io.quorate.transport.netty.fixtures.Authority;
import io.quorate.transport.netty.fixtures.FreePorts;
import io.quorate.transport.netty.fixtures.Untimed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers whose seeds name one cluster, while their disks hold several. */
@Tag("slow")
class SplitSeedsTest {
  private static final String ALL = "abc";

  private final Map<String, NodeAddress> addresses = new HashMap<>();
  private final Map<String, RaftServer> servers = new HashMap<>();
  private final Map<String, MemoryDisk> disks = new HashMap<>();
  private final Map<RaftNode<Long, Long>, String> nodes = new HashMap<>();
  private UnaryOperator<NettyTransportBuilder> network = transport -> transport;
  private RaftConfig config = Steady.CONFIG;
  private @Nullable Authority authority;

  @TempDir
  private Path home;

  @AfterEach
  void close() {
    List.copyOf(servers.keySet()).forEach(this::stop);
  }

  private NodeAddress address(String id) {
    return addresses.computeIfAbsent(id, _ -> FreePorts.next());
  }

  /** Starts a server with these seeds, whose ids have one letter each. */
  private void start(String id, String seeds) throws Exception {
    Map<NodeId, String> named = new TreeMap<>();
    for (String seed : seeds.chars().mapToObj(Character::toString).toList()) {
      named.put(NodeId.of(seed), address(seed).toString());
    }
    start(id, named);
  }

  private void start(String id, Map<NodeId, String> seeds) throws Exception {
    var transport = Untimed.transport("cluster", NodeId.of(id)).listen(address(id));
    if (authority != null) {
      transport.tls(authority.issue(home.resolve(id), id));
    }
    servers.put(
        id,
        RaftServer.builder()
            .transport(network.apply(transport).build())
            .storage(MemoryLogStorage.open(disks.computeIfAbsent(id, _ -> new MemoryDisk())))
            // A lone empty seed listens for an election timeout.
            .config(seeds.keySet().equals(Set.of(NodeId.of(id))) ? Steady.ALONE : config)
            .seeds(seeds)
            .start());
  }

  private RaftNode<Long, Long> group(String id, long group) throws IOException {
    AtomicLong sum = new AtomicLong();
    StateMachine<Long, Long> counter = entry -> sum.addAndGet(entry.command());
    var node =
        requireNonNull(servers.get(id)).node(group, counter, Codec.int64()).start();
    nodes.put(node, id);
    return node;
  }

  private RaftNode<Long, Long> leader(String id, long group) throws IOException {
    return Steady.elect(List.of(group(id, group)));
  }

  private void stop(String id) {
    // A leader would try for an election timeout to hand its group over to a closed server.
    nodes.keySet().stream().filter(node -> id.equals(nodes.get(node))).forEach(RaftNode::stepDown);
    nodes.values().removeIf(id::equals);
    requireNonNull(servers.remove(id)).close();
  }

  /** Gives a server a cluster of its own with the sum 100, and returns the first identity. */
  private String runAlone(String id, long... groups) throws Exception {
    start(id, id);
    for (long group : groups) {
      assertThat(leader(id, group).propose(100L).join().history()).isNotEmpty();
    }
    stop(id);
    GroupId first = new GroupId(groups[0]);
    try (var log = MemoryLogStorage.open(requireNonNull(disks.get(id)))) {
      return GroupIdentity.of(
              first, log.recover(first).orElseThrow().hardState().cluster())
          .toString();
    }
  }

  private static boolean isRefusing(RaftNode<?, ?> node) {
    return node.health().waitsFor().contains("belongs to another cluster");
  }

  private static void assertRefused(CompletableFuture<?> request, String... words) {
    assertThatThrownBy(request::join)
        .cause()
        .isInstanceOf(UnavailableException.class)
        .hasMessageContainingAll(words);
  }

  private static long add(RaftNode<Long, Long> node) {
    return node.propose(1L).join().result();
  }

  @ParameterizedTest(name = "with TLS: {0}")
  @ValueSource(booleans = {false, true})
  void serversThatRanAloneRefuseUntilOnlyOneHasData(boolean usesTls) throws Exception {
    authority = usesTls ? new Authority() : null;
    String ofA = runAlone("a", 0);
    String ofB = runAlone("b", 0);
    start("b", ALL);
    RaftNode<Long, Long> b = leader("b", 0);
    assertThat(add(b)).as("beside absent seeds").isEqualTo(101);
    var open = b.changes(b.propose(0L).join().cursor(), Await.LIMIT);

    start("a", ALL);
    RaftNode<Long, Long> a = group("a", 0);
    CompletableFuture<?> first = a.propose(1L);
    CompletableFuture<?> feed = a.changes(Changes.START);
    Steady.elect(List.of(a));
    assertRefused(first, ofA + " on a", ofB + " on b", "empty data directories");
    assertRefused(feed, ofA, ofB);
    Await.until(b, () -> isRefusing(b));
    assertRefused(open, ofA, ofB);
    assertRefused(b.read(() -> true), ofA, ofB);
    assertRefused(b.read(() -> true, ReadConsistency.LOCAL), ofA, ofB);
    assertThat(a.health().ready()).isFalse();
    assertThat(a.health().findings()).extracting(Finding::kind).containsExactly("two-clusters");

    stop("b");
    disks.remove("b");
    start("b", ALL);
    Await.until(a, () -> a.health().ready());
    assertThat(add(a)).isEqualTo(101);
  }

  @Test
  void onlyTheGroupsWithAConflictRefuseAndStopTheirServices() throws Exception {
    runAlone("a", 0, 1, 2);
    runAlone("b", 1, 2);
    start("a", ALL);
    List<RaftNode<Long, Long>> groups = List.of(leader("a", 0), leader("a", 1), leader("a", 2));
    AtomicInteger running = new AtomicInteger();
    groups.get(1).whileLeader(_ -> {
      running.incrementAndGet();
      return running::decrementAndGet;
    });
    Await.until(() -> running.get() == 1);

    start("b", "b");
    group("b", 1);
    group("b", 2);
    Await.until(() -> isRefusing(groups.get(1)) && isRefusing(groups.get(2)) && running.get() == 0);
    assertThat(add(groups.get(0))).isEqualTo(101);

    requireNonNull(servers.get("b")).delete(1);
    Await.until(() -> running.get() == 1);
    assertThat(add(groups.get(1))).isEqualTo(101);
    assertRefused(groups.get(2).propose(1L), "group 2");
  }

  @Test
  void theMajorityOfTheSeedsServesAndALoneSeedGrowsIntoOne() throws Exception {
    runAlone("a", 0);
    runAlone("c", 0);
    start("a", ALL);
    start("b", ALL);
    RaftNode<Long, Long> a = leader("a", 0);
    RaftNode<Long, Long> b = group("b", 0);
    assertThat(add(a)).as("beside an empty seed").isEqualTo(101);
    start("c", ALL);
    RaftNode<Long, Long> c = leader("c", 0);
    Await.until(a, () -> isRefusing(a));

    a.change(change -> change.addVoter(b.id(), address("b").toString())).join();
    assertThat(add(a)).isEqualTo(102);
    assertRefused(c.propose(1L), "seed a");
  }

  @Test
  void aLeaderThatRefusesTakesNoRequestOfAFollowerWithOtherSeeds() throws Exception {
    runAlone("a", 0);
    runAlone("b", 0);
    start("a", ALL);
    start("d", "a");
    RaftNode<Long, Long> a = leader("a", 0);
    RaftNode<Long, Long> d = group("d", 0);
    a.change(change -> change.addLearner(d.id(), address("d").toString())).join();
    assertThat(add(d)).isEqualTo(101);
    start("b", "b");
    group("b", 0);
    Await.until(a, () -> isRefusing(a));

    var command = d.propose(1L);
    var read = d.read(() -> true);
    // This request follows the others on their way to the leader and back.
    d.change(change -> change.priority(a.id(), 1)).join();
    d.change(change -> change.priority(a.id(), 2)).join();
    assertThat(List.of(command, read)).noneMatch(CompletableFuture::isDone);

    requireNonNull(servers.get("b")).delete(0);
    assertThat(command.join().result()).isEqualTo(102);
    assertThat(read.join()).isTrue();
  }

  @ParameterizedTest(name = "as {0}")
  @ValueSource(strings = {"a", "d"})
  void aClusterThatHasMovedAwayIgnoresANewOneAtItsOldSeeds(String id) throws Exception {
    runAlone(id, 0);
    MemoryDisk disk = disks.remove(id);
    NodeAddress place = addresses.remove(id);
    List<RaftNode<Long, Long>> fresh = new ArrayList<>();
    Map<NodeId, String> old = new TreeMap<>();
    for (String seed : List.of("a", "b", "c")) {
      old.put(NodeId.of(seed), address(seed).toString());
    }
    config = Steady.ALONE.toBuilder().electionTimeout(Duration.ofSeconds(1)).build();
    for (String seed : List.of("a", "b", "c")) {
      start(seed, old);
      fresh.add(group(seed, 0));
    }
    fresh.forEach(node -> node.read(() -> true).join());

    servers.put("new a", requireNonNull(servers.remove("a")));
    nodes.put(fresh.getFirst(), "new a");
    disks.put(id, disk);
    addresses.put(id, place);
    start(id, old);
    assertThat(add(leader(id, 0))).isEqualTo(101);
  }

  @Test
  void halfOfTheSeedsRefuseOnlyBesideAClusterThatListsThemToo() throws Exception {
    runAlone("a", 0);
    runAlone("d", 0);
    start("d", "abde");
    start("e", "abde");
    RaftNode<Long, Long> d = leader("d", 0);
    RaftNode<Long, Long> e = group("e", 0);
    d.change(change -> change.addVoter(e.id(), address("e").toString())).join();
    stop("d");
    start("a", "a");
    group("a", 0);
    start("d", "abde");
    RaftNode<Long, Long> moved = group("d", 0);
    Steady.elect(List.of(moved, e));
    assertThat(add(moved)).as("beside a new cluster at its old seeds").isEqualTo(101);

    stop("a");
    start("a", "abde");
    group("a", 0);
    Await.until(moved, () -> isRefusing(moved));
  }

  @Test
  void aCallerWithTheNameOfASeedStopsNothing() throws Exception {
    runAlone("a", 0);
    runAlone("b", 0);
    start("a", ALL);
    RaftNode<Long, Long> a = leader("a", 0);
    addresses.remove("b");
    start("b", ALL);
    RaftNode<Long, Long> stranger = leader("b", 0);
    assertRefused(stranger.propose(1L), "seed a");

    // Now the stranger calls as it would call a member, with its own secret.
    var _ = stranger.change(change -> change.addLearner(a.id(), address("a").toString()));
    Await.until(a, () -> !a.health().findings().isEmpty());
    assertThat(add(a)).isEqualTo(101);
  }

  @Test
  void aNameMayHaveSeveralAddressesOrNeverResolve() throws Exception {
    runAlone("a", 0);
    runAlone("b", 0);
    start("b", "b");
    group("b", 0);
    CompletableFuture<Void> end = new CompletableFuture<>();
    network = transport -> Resolving.with(
        host -> {
          if (host.equals("c.test")) {
            end.join();
            throw new UnknownHostException(host);
          }
          return List.of(InetAddress.ofLiteral("::1"), InetAddress.ofLiteral("127.0.0.1"));
        },
        transport);
    try {
      start(
          "a",
          Map.of(
              NodeId.of("a"), address("a").toString(),
              NodeId.of("b"), "b.test:" + address("b").port(),
              NodeId.of("c"), "c.test:" + address("c").port()));
      RaftNode<Long, Long> a = leader("a", 0);
      Await.until(a, () -> isRefusing(a));

      requireNonNull(servers.get("b")).delete(0);
      Await.until(a, () -> a.health().ready());
      assertThat(add(a)).isEqualTo(101);
    } finally {
      end.complete(null);
    }
  }
}
