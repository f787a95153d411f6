// SPDX-License-Identifier: Apache-2.0
package io.quorate.transport.netty.client;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Codec;
import io.quorate.RaftNode;
import io.quorate.RaftServer;
import io.quorate.client.GroupIdentity;
import io.quorate.fixtures.Await;
import io.quorate.fixtures.Steady;
import io.quorate.fixtures.proxy.TcpProxy;
import io.quorate.memory.MemoryLogStorage;
import io.quorate.memory.MemorySnapshotStore;
import io.quorate.model.GroupId;
import io.quorate.model.NodeId;
import io.quorate.transport.netty.NodeAddress;
import io.quorate.transport.netty.RaftClient;
import io.quorate.transport.netty.fixtures.Untimed;
import io.quorate.transport.netty.loopback.LoopbackPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Servers delete a group and create it again. A letter stands for a server, and each group answers
 * with its label.
 */
@Tag("slow")
@Timeout(120)
class RecreatedGroupTest {
  private static final Duration BRIEF = Duration.ofMillis(400);

  private final Map<String, Integer> ports = new TreeMap<>();
  private final Map<String, RaftServer> servers = new TreeMap<>();
  private final Map<String, RaftNode<String, String>> nodes = new TreeMap<>();

  @AfterEach
  void close() {
    Steady.close(nodes.values());
    servers.values().forEach(RaftServer::close);
  }

  @Test
  void followsAtOnceAndRepeatedly() throws IOException {
    create("old", "abc");
    try (UntimedClient client = byName(port("a"))) {
      assertThat(client.propose("x").join().result()).isEqualTo("old");
      for (String label : List.of("second", "third")) {
        awaitIdle(client);
        delete("abc");
        create(label, "abc");
        assertThat(client.propose("x").join().result()).isEqualTo(label);
      }
    }
  }

  @Test
  void needsOnlyOneConnectionAndFollowsAfterTwoCreations() throws IOException {
    create("old", "abc");
    String leader = String.valueOf(node("a").status().leader());
    try (var client = new UntimedClient(List.of(NodeAddress.of(address(leader))));
        UntimedClient named = byName(port("a"))) {
      client.propose("x").join();
      awaitIdle(client);
      assertThat(client.<Long>ask(known -> known.all().stream()
              .filter(address -> known.link(address).isConnected())
              .count()))
          .isOne();

      named.propose("x").join();
      awaitIdle(named);
      delete("abc");
      create("second", "abc");
      delete("abc");
      create("third", "bc");
      assertThat(named.propose("x").join().result()).isEqualTo("third");
    }
  }

  @Test
  void waitsForTheCacheAtAnotherServerThatHasDeletedAGroupOfItsOwn() throws IOException {
    create("old", "a");
    try (UntimedClient client = byName(port("a"))) {
      client.propose("x").join();
      stop("a");
      create("twin", "a");
      delete("a");
      awaitRefusal(client, "adopts the identity " + create("new", "a") + " when");
    }
  }

  @Test
  void aMinorityOfTheVotersDecidesNothingEvenAtTwoAddresses() throws IOException {
    create("old", "abc");
    try (TcpProxy alias = TcpProxy.to(port("a"));
        UntimedClient client = byName(alias.port(), port("a"), port("b"), port("c"))) {
      client.propose("x").join();
      awaitIdle(client);
      delete("abc");
      awaitRefusal(client, create("new", "a"), "no majority");
    }
  }

  @Test
  void staysWithAGroupThatHasMovedAwayFromItsVoters() throws IOException {
    create("old", "a");
    try (UntimedClient client = byName(port("a"), port("b"))) {
      client.propose("x").join();
      awaitIdle(client);
      nodes.put(
          "b", builder("old", "b").seeds(Map.of(NodeId.of("a"), address("a"))).start());
      node("a").change(change -> change.addVoter(NodeId.of("b"), address("b"))).join();
      node("a").transferLeadership(NodeId.of("b")).join();
      node("b").change(change -> change.remove(NodeId.of("a"))).join();
      delete("a");
      create("new", "a");
      for (int i = 0; i < 20; i++) {
        assertThat(client.propose("x").join().result()).isEqualTo("old");
      }
    }
  }

  @Test
  void aNamedIdentityStays() throws IOException {
    String old = create("old", "a");
    try (var client = client("a").identity(old).followSmallerRestore(true).build()) {
      client.propose("x").join();
      delete("a");
      awaitRefusal(client, create("new", "a"), old);
    }
  }

  @Test
  void aServerOfOtherGroupsAbstainsUnlessItIsSilent() throws IOException {
    create("old", "a");
    server("b");
    try (var client = client("abc").build()) {
      client.propose("x").join();
      stop("a");
      awaitRefusal(client, create("new", "a"), "no majority");
      server("c");
      assertThat(client.propose("x").join().result()).isEqualTo("new");
    }
  }

  @Test
  void aVoterWithoutItsGroupDoesNotAbstain() throws IOException {
    create("old", "a");
    try (var client = client("ab").followSmallerRestore(true).build()) {
      client.propose("x").join();
      delete("a");
      awaitRefusal(client, create("twin", "b"), "no majority");
    }
  }

  @Test
  void followsASmallerRestoreOnlyWithTheSettingAndWithoutARival() throws IOException {
    create("old", "abc");
    try (var plain = client("abc").build();
        var following = client("abc").followSmallerRestore(true).build()) {
      plain.propose("x").join();
      following.propose("x").join();
      Steady.close(nodes.values());
      stop("ab");
      nodes.put("c", builder("old", "c").restart().start());
      String restored = create("new", "a");
      awaitRefusal(following, restored, "no majority");

      create("twin", "b");
      awaitRefusal(following, "no majority");
      stop("c");
      awaitRefusal(following, "no majority");

      stop("b");
      assertThat(following.propose("x").join().result()).isEqualTo("new");
      awaitRefusal(plain, restored, "followSmallerRestore");
    }
  }

  @Test
  void aMinorityDoesNotLeadBackToTheOldCluster() throws IOException {
    String old = create("old", "a");
    try (TcpProxy toOld = new TcpProxy(port("c")).target(port("a"));
        var client =
            client("cb").onlyGivenServers(true).followSmallerRestore(true).build()) {
      client.propose("x").join();
      toOld.stopListening();
      toOld.reset();
      awaitRefusal(client, "UnavailableException");
      create("new", "b");
      assertThat(client.propose("x").join().result()).isEqualTo("new");
      stop("b");
      toOld.resumeListening();
      awaitRefusal(client, old, "no majority");
    }
  }

  private int port(String id) {
    return ports.computeIfAbsent(id, any -> LoopbackPorts.reserve());
  }

  private String address(String id) {
    return "127.0.0.1:" + port(id);
  }

  private static List<String> each(String ids) {
    return ids.chars().mapToObj(Character::toString).toList();
  }

  private RaftNode<String, String> node(String id) {
    return requireNonNull(nodes.get(id));
  }

  private RaftServer server(String id) throws IOException {
    RaftServer server = servers.get(id);
    if (server == null) {
      server = RaftServer.builder()
          .transport(
              Untimed.transport("cluster", NodeId.of(id)).listen(address(id)).build())
          .storage(MemoryLogStorage.create())
          .snapshots(MemorySnapshotStore.create())
          .config(Steady.CONFIG)
          .start();
      servers.put(id, server);
    }
    return server;
  }

  private RaftNode.Builder<String, String> builder(String label, String id) throws IOException {
    return server(id).<String, String>node(0, entry -> label, Codec.utf8()).clients(Codec.utf8());
  }

  private void start(String label, String id, String voters) throws IOException {
    Map<NodeId, String> addresses = new TreeMap<>();
    each(voters).forEach(voter -> addresses.put(NodeId.of(voter), address(voter)));
    nodes.put(id, builder(label, id).bootstrap(addresses).start());
  }

  /** Returns the identity of the new group. */
  private String create(String label, String ids) throws IOException {
    for (String id : each(ids)) {
      start(label, id, ids);
    }
    var leader = Steady.settle(each(ids).stream().map(this::node).toList());
    return GroupIdentity.of(GroupId.FIRST, leader.status().configuration().cluster())
        .toString();
  }

  private void delete(String ids) throws IOException {
    Steady.close(each(ids).stream().map(nodes::remove).toList());
    for (String id : each(ids)) {
      server(id).delete(0);
    }
  }

  private void stop(String ids) throws IOException {
    delete(ids);
    each(ids).forEach(id -> requireNonNull(servers.remove(id)).close());
  }

  /** Returns a client with loopback addresses, which does not wait for the DNS cache. */
  private RaftClient.Builder<String, String> client(String ids) {
    return RaftClient.builder("cluster", Codec.utf8(), Codec.utf8())
        .servers(each(ids).stream().map(this::address).toList())
        .timeout(Await.LIMIT);
  }

  /** Returns a client with names, whose DNS cache outlasts the test. */
  private static UntimedClient byName(Integer... ports) {
    return new UntimedClient(
        List.of(ports).stream()
            .map(port -> new NodeAddress("server.test", port))
            .toList(),
        Untimed.settings(
            "cluster",
            settings -> settings.nameResolver = host -> List.of(InetAddress.getLoopbackAddress())));
  }

  private static void awaitIdle(UntimedClient client) {
    Await.until(() -> client.<Boolean>ask(
        known -> known.all().stream().allMatch(address -> known.link(address).isIdle())));
  }

  private static void awaitRefusal(UntimedClient client, String... words) {
    awaitRefusal(() -> client.propose("x", BRIEF), words);
  }

  private static void awaitRefusal(RaftClient<String, String> client, String... words) {
    awaitRefusal(() -> client.propose("x", BRIEF), words);
  }

  private static void awaitRefusal(Supplier<CompletableFuture<?>> request, String... words) {
    // The second request avoids the servers that have refused the first one.
    for (int i = 0; i < 2; i++) {
      var unused = Await.value(
          () -> failureOf(request.get()),
          failure -> List.of(words).stream().allMatch(failure::contains));
    }
  }

  private static String failureOf(CompletableFuture<?> request) {
    Throwable failure = request.handle((applied, thrown) -> thrown).join();
    assertThat(failure).as("the failure of a request").isNotNull();
    return failure.toString();
  }
}
