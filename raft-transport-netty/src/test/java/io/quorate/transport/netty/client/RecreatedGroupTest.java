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
  void onlyANewClientUsesTheNewGroup() throws IOException {
    String old = create("old", "abc");
    try (var client = client("abc").build();
        var later = client("abc").build()) {
      client.propose("x").join();
      delete("abc");

      awaitRefusal(client, old, create("new", "abc"), "volumes", "intended restore");
      assertThat(later.propose("x").join().result()).isEqualTo("new");
    }
  }

  @Test
  void aNamedIdentityStays() throws IOException {
    String old = create("old", "a");
    try (var client = client("a").identity(old).build()) {
      client.propose("x").join();
      delete("a");
      awaitRefusal(client, create("new", "a"), old);
    }
  }

  private int port(String id) {
    return ports.computeIfAbsent(id, _ -> LoopbackPorts.reserve());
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

  private RaftClient.Builder<String, String> client(String ids) {
    return RaftClient.builder("cluster", Codec.utf8(), Codec.utf8())
        .servers(each(ids).stream().map(this::address).toList())
        .timeout(Await.LIMIT);
  }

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

  private static void awaitRefusal(RaftClient<String, String> client, String... words) {
    awaitRefusal(() -> client.propose("x", BRIEF), words);
  }

  private static void awaitRefusal(Supplier<CompletableFuture<?>> request, String... words) {
    // The second request avoids the servers that have refused the first one.
    for (int i = 0; i < 2; i++) {
      var _ = Await.value(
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
